/** English for what is wrong with a command or a starting disk. */
export const errorsEnglish = {
  usage: (op: string, usage: string) => `'${op}' needs other words; write ${usage}`,
  notAGroup: (word: string, usage: string) => `'${word}' is not a group of the store (g1, g2, …); write ${usage}`,
  notAShard: (word: string, usage: string) => `'${word}' is not the number of a shard; write ${usage}`,
  notACommand: (word: string, known: readonly string[]) => `'${word}' is not a command; one of: ${known.join(', ')}`,
  noDisks: 'the disks of this store cannot be set; start with empty ones and let clients write',
};
