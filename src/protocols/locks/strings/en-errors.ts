/** English for what is wrong with a command or a starting disk. */
export const errorsEnglish = {
  notACommand: (word: string, known: readonly string[]) =>
    `${word === '' ? 'a command is missing' : `'${word}' is not a command`}; one of: ${known.join(', ')}`,
  usage: (op: string, usage: string) => `'${op}' needs other words; write ${usage}`,
  notAClient: (word: string, usage: string) => `'${word}' is not a client; write ${usage}`,
  notASession: (word: string) => `'${word}' is not the number of a session; write use-session 1`,
  notATimeout: (word: string) => `'${word}' is not a timeout of 1 to 999999 ms; write new-session 2000ms`,
  notAVersion: (word: string) => `'${word}' is not the version of a node; write evict x 0`,
  notALock: (word: string) => `'${word}' is not the name of a lock; use up to 24 letters, digits, - and _`,
  notContents: (word: string) => `'${word}' cannot be the contents of a file; use up to 24 letters, digits, - and _`,
  notAValue: (word: string) => `'${word}' cannot be the value of a key; use up to 24 letters, digits, - and _`,
  reserved: (word: string) => `'${word}' is a reserved word; choose another name for the lock`,
  forServers: (op: string) =>
    `'${op}' is not for a client; send it to a server: request n1 ${op === 'promote' ? op : `${op} c1`}`,
  noDisks: 'the disks of a lock service cannot be set; start with empty ones and let clients lock',
};
