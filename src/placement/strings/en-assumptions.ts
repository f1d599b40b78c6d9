/** Each text completes a sentence that starts with “Assumes”. */
export const assumptionsEnglish = {
  textKeys: 'text keys in one data centre',
  randomTokens: 'random tokens, without Cassandra’s balancing allocator',
  respacedTokens: 'that all tokens are moved to be evenly spaced again',
  joinerTokens:
    'that a new server takes the next list of tokens, or else those of the server it replaces, or else random ones',
  zonesAreNotDataCentres: 'one replication factor for all zones, not one per data centre',
  fullReassignment: 'a complete reassignment, without which Kafka moves nothing',
  javaProducer: 'the Java client’s murmur2 (librdkafka defaults to CRC-32) and pre-KRaft assignment',
  racksIgnored: 'leaders assigned without racks, because some brokers have none',
  oneCopy: 'a replication factor of 1',
  mastersOnly: 'masters without replicas, set up by redis-cli',
  redisRebalance: 'a rebalance in which redis-cli lists the masters in this order',
  partialCoverage: '“cluster-require-full-coverage no” (by default, one failed master stops the whole cluster)',
  weightedKetama: 'libmemcached’s KETAMA_WEIGHTED, not its plain KETAMA',
  bracketsHashed: 'that IPv6 brackets are hashed (leave them out if the client is given the host and port separately)',
  ejection: 'that the client ejects failed servers and rebuilds its ring',
  compatibilityMode: 'libmemcached’s SPY mode (for spymemcached itself, use ketama-original)',
  addressNames: 'that servers are named by IP address and port',
  noPanic: 'that Envoy rebuilds without unhealthy hosts and is not in panic mode',
  upstreamNames: 'that servers are named exactly as in the upstream block',
  jumpKeys:
    'unsigned 64-bit keys or hashes (Guava differs for negative numbers, 32-bit hashes and digests such as MD5)',
  rehash: 'that a failed server’s keys are hashed again',
  sameModulus:
    'that N stays the same and the next server stands in for a failed one (nginx rehashes instead, and removing the server moves most keys)',
  nextServer: 'that the next server stands in for a failed one',
  ownCopies: 'the lab’s own rule for further copies',
  equalWeights: 'equal servers, because the scheme ignores weights',
};

export type Assumption = keyof typeof assumptionsEnglish;
