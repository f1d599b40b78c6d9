/**
 * Parses transactions: operations separated by `;`, as in `put x 1; add y 5; get z`. The shorthand `transfer x y 5`
 * subtracts 5 from x and adds it to y.
 */
import type { CommandLanguage } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import { operationsText } from '#protocols/shared/transactions/node/operation-text.ts';
import {
  add,
  isTransaction,
  type Operation,
  type Transaction,
} from '#protocols/shared/transactions/node/operations.ts';
import { transactionError } from '#protocols/shared/transactions/strings/errors.ts';

type Strings = readonly string[];

/** The parameter names of each operation, as used in error messages. */
const ARGUMENTS: { readonly [op in Operation['op'] | 'transfer']: Strings } = {
  get: ['key'],
  put: ['key', 'value'],
  add: ['key', 'amount'],
  check: ['key', 'value'],
  transfer: ['from', 'to', 'amount'],
};

/** The operation names. */
export const TRANSACTION_OPS: Strings = Object.keys(ARGUMENTS);

function parseOperation(op: keyof typeof ARGUMENTS, strings: Strings): readonly Operation[] {
  const names = ARGUMENTS[op];
  if (strings.length < names.length) throw transactionError((says) => says.lacks(op, names[strings.length]!, names));
  if (strings.length > names.length) throw transactionError((says) => says.tooMuch(strings.at(-1)!, op, names));
  const [key = '', second = '', third = ''] = strings;
  if (op === 'get') return [{ op, key }];
  if (op === 'add') return [add(key, wholeNumber(second, /^-?\d{1,9}$/))];
  if (op !== 'transfer') return [{ op, key, value: second }];
  const moved = wholeNumber(third, /^[1-9]\d{0,8}$/);
  return [add(key, -moved), add(second, moved)];
}

function wholeNumber(word: string, form: RegExp): number {
  if (!form.test(word)) throw transactionError((says) => says.notAnAmount(word));
  return Number(word);
}

export const MOST_OPERATIONS = 12;

export function parseTransaction(text: string): Transaction {
  const parts = text.trim().split(/\s*;\s*/);
  if (parts.at(-1) === '') parts.pop();
  if (parts.length === 0) throw transactionError((says) => says.noOperation(TRANSACTION_OPS));
  const ops = parts.flatMap((part) => {
    const [op = '', ...words] = part.split(/\s+/);
    if (op === '') throw transactionError((says) => says.noOperation(TRANSACTION_OPS));
    if (!TRANSACTION_OPS.includes(op)) throw transactionError((says) => says.notAnOperation(op, TRANSACTION_OPS));
    return parseOperation(op as Operation['op'], words);
  });
  if (ops.length > MOST_OPERATIONS) throw transactionError((says) => says.tooLong(MOST_OPERATIONS));
  return { op: 'txn', ops };
}

/** The command language for transactions only. A plugin may extend it with operator commands. */
export const transactionCommands: CommandLanguage = {
  parse: parseTransaction,
  print: (command: Plain) => (isTransaction(command) ? operationsText(command.ops) : JSON.stringify(command)),
  examples: [
    'put x 1; put y 2',
    'transfer x y 1',
    'get x; get y; get z',
    'add x 5; add z 5',
    'check x 1; put y 3',
    'put x 7',
    'get y',
  ],
};
