/** English for what is wrong with a transaction. `op`: the operation that is meant; `names`: what it takes. */
type Words = readonly string[];

const usage = (op: string, names: Words) => `write ${op} ${names.join(' ')}`;

export const transactionComplaintsEnglish = {
  noOperation: (known: Words) =>
    `an operation is missing; a transaction is one or more of ${known.join(', ')}, with ';' between them`,
  notAnOperation: (word: string, known: Words) => `'${word}' is not an operation; one of: ${known.join(', ')}`,
  lacks: (op: string, name: string, names: Words) => `'${op}' lacks its ${name}; ${usage(op, names)}`,
  tooMuch: (word: string, op: string, names: Words) =>
    `'${word}' is not expected after '${op}'; ${usage(op, names)}, with ';' before the next operation`,
  notAnAmount: (word: string) => `'${word}' is not an amount; write a whole number`,
  tooLong: (most: number) => `a transaction has at most ${most} operations`,
};
