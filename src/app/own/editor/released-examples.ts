/** The SHA-256 digests of the examples' earlier texts, which links still contain. Add one before you change an example. */
export const RELEASED_EXAMPLES: readonly string[] = [
  'e6d316033aa4ab59b0489d5c6a9555eaf7f01af93171fb76ffdcbeaac74bbd19', // broadcast
  '06e8abce34e0cd3e86b1044f56570592b3e45971f0a3718e12eb60dbe6581d52', // primary-backup
  'd766caa376f6aae2e6c556c9f5ced9d601cf2ef1ff677b62a3d8591abbb9d59c', // chain
  '3813e106a443ef4aed675f66e5a150ca2f58cd0e4da4faf8e6b90df803ad0da4', // paxos
  '06eb1cb31e7de377de00c50e2fbc5dc9824187d82ce213c2c603b57b37b1b5cd', // raft
  '010c3533b72ca8b48e3f7eff9c027a7a33c6ee259e3b18fe0683c17aba6e9e84', // viewstamped
  '7a52bcc5982a92419c14261a7fb0fa805473f76d06d43871025f309183a5d823', // pbft
  'c77a12df80940886203a1c7596eff0ef4aedda4c7f5fb9ad00b0b8c4e948b3d4', // kafka
  '41c3f3d77dbefdd97e5305f51aa8b49b9ca174baf6782b49e372679426b852e9', // broadcast
  '3e0638eaf4ecdf509fdb4963000c8d968d80a408ab9d67dc0bafb97bcd674697', // primary-backup
  'ce43f3e18f93baa0ddc0ceea7e217572ea7a750651248a4aa5580294a409fe6f', // chain
  '22825fac0f01218e04d078d4264e3a353827a6f07d80ab9ae0da92fc6e505a85', // paxos
  'e4f53293115044d2977cdb09551ca1914ea124f4715d2da1bd38efde435ae826', // raft
  'c72e0cb7f88f294e9006beeae5a6e9f0e2fbce86bc060f8d961f450b1c4ecefd', // viewstamped
  '3d1402c522e1fceea1034c7fbd320cb766c00b25947923a5bec2d7d3b3a52709', // pbft
  '1251d497165245729dcd447f08544a066308f2b25c0a7c00eaee525d8712b73e', // kafka
  '7268e4a09f6dccd665aa1186e07683ee51e3628063a449676e9121a5b3f5f1ad', // pbft
  '5668cacde74bfbfc39c0eac0d186a912fc12fb66b1e841efbbd0946620622ef5', // kafka
  '5608d23b16867169a05e060043a290f104ec2022656ff015ac593582a06e8a78', // bully
];
