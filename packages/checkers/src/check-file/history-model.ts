/** Lists the models that a history file can be checked against, and detects which one a file uses. */
import { describeValue } from '../history/describe-operation.ts';
import { isNumber } from '../history/exact-number.ts';
import { MalformedHistory } from '../history/malformed-history.ts';
import { checkBank, type BankOptions } from '../jepsen/bank-check.ts';
import { checkCounterBounds } from '../jepsen/counter-check.ts';
import type { JepsenVerdict } from '../jepsen/jepsen-verdict.ts';
import { checkComments, checkLongFork } from '../jepsen/order-checks.ts';
import { checkSet, checkSetFull, checkUniqueIds } from '../jepsen/set-checks.ts';
import { queue, setModel, stack } from '../models/collections.ts';
import { counter, mutex } from '../models/counter-and-mutex.ts';
import { multiRegister } from '../models/multi-register.ts';
import { casRegister, keyValue, register } from '../models/registers.ts';
import type { Specification } from '../models/specification.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import type { HistoryFormat } from './history-format.ts';

/** Factories for linearizable objects, keyed by model name. Each takes the initial value. */
export const OBJECT_MODELS = {
  register,
  'cas-register': casRegister,
  'multi-register': multiRegister,
  'key-value': keyValue,
  'linearizable-set': () => setModel(),
  queue: () => queue(),
  stack: () => stack(),
  mutex: () => mutex(),
  'linearizable-counter': (initial: unknown) => counter(initialCount(initial)),
} satisfies Record<string, (initial: unknown) => Specification>;

type JepsenCheck = (operations: readonly ParsedOperation[], options: BankOptions) => JepsenVerdict;

/** The checks modeled on Jepsen's, keyed by model name. */
export const JEPSEN_MODELS = {
  set: checkSet,
  'set-full': checkSetFull,
  counter: checkCounterBounds,
  bank: checkBank,
  'unique-ids': checkUniqueIds,
  'long-fork': checkLongFork,
  comments: checkComments,
} satisfies Record<string, JepsenCheck>;

const TRANSACTION_MODELS = ['list-append', 'rw-register', 'isolation'] as const;

export type ObjectModelName = keyof typeof OBJECT_MODELS;
export type JepsenModel = keyof typeof JEPSEN_MODELS;
export type TransactionModel = (typeof TRANSACTION_MODELS)[number];
/** A data type that `checkFile` supports. */
export type HistoryModel = ObjectModelName | JepsenModel | TransactionModel;

/** The data types that `checkFile` supports. */
export const HISTORY_MODELS: readonly HistoryModel[] = [
  ...(Object.keys(OBJECT_MODELS) as ObjectModelName[]),
  ...(Object.keys(JEPSEN_MODELS) as JepsenModel[]),
  ...TRANSACTION_MODELS,
];

export function modelNamed(name: string): HistoryModel | undefined {
  const model = name.replace(/^:/, '').replace(/ /g, '-');
  return HISTORY_MODELS.find((known) => known === model);
}

export function isObjectModel(model: HistoryModel): model is ObjectModelName {
  return Object.hasOwn(OBJECT_MODELS, model);
}

export function isJepsenModel(model: HistoryModel): model is JepsenModel {
  return Object.hasOwn(JEPSEN_MODELS, model);
}

function initialCount(initial: unknown): number | bigint {
  if (initial === null || initial === undefined) return 0;
  if (isNumber(initial)) return initial;
  throw new MalformedHistory(0, `the initial value of the counter is ${describeValue(initial)}`, 'a number');
}

/** Infers the model from the operations' names and values. Throws MalformedHistory if no model fits. */
export function recognizeModel(operations: readonly ParsedOperation[], format: HistoryFormat): HistoryModel {
  if (format === 'porcupine-etcd') return 'cas-register';
  if (format === 'porcupine-kv') return 'key-value';
  if (format === 'sessions' || format === 'hist') return 'isolation';
  const functions = new Set(operations.map(({ f }) => f));
  const has = (...names: string[]): boolean => names.some((name) => functions.has(name));
  const steps = new Set(operations.flatMap(({ argument, result }) => stepNames(argument ?? result)));
  if (steps.has('append')) return 'list-append';
  if (steps.has('read') || steps.has('write')) return 'multi-register';
  if (steps.size > 0) return has('read', 'write') ? 'long-fork' : 'rw-register';
  const reads = operations.filter(
    ({ f, outcome, result }) => f === 'read' && outcome === 'ok' && (result ?? null) !== null,
  );
  const returnsList = reads.some(({ result }) => Array.isArray(result) || result instanceof Set);
  if (has('transfer') || reads.some(({ result }) => result instanceof Map)) return 'bank';
  if (has('generate')) return 'unique-ids';
  if (has('acquire', 'release')) return 'mutex';
  if (has('enqueue', 'dequeue')) return 'queue';
  if (has('push', 'pop')) return 'stack';
  if (has('get', 'put')) return 'key-value';
  if (has('contains', 'remove')) return 'linearizable-set';
  const returnsNumber = reads.some(({ result }) => typeof result === 'number');
  const addsAmounts = has('add') && (returnsNumber || hasRepeatedAmounts(operations));
  if (has('increment', 'decrement') || addsAmounts) return 'counter';
  if (has('add')) return reads.length > 1 && format !== 'jsonl' ? 'set-full' : 'set';
  if (has('cas')) return 'cas-register';
  if (has('write') && returnsList) return 'comments';
  if (has('read', 'write')) return 'register';
  const problem = `cannot infer the model from the operations ${[...functions].join(', ')}`;
  throw new MalformedHistory(0, problem, `an explicit model, one of ${HISTORY_MODELS.join(', ')}`);
}

/** Whether the same number is added more than once, which suggests a counter rather than a set. */
function hasRepeatedAmounts(operations: readonly ParsedOperation[]): boolean {
  const amounts = operations.filter(({ f }) => f === 'add').map(({ argument, result }) => argument ?? result);
  return amounts.every((amount) => typeof amount === 'number') && new Set(amounts).size < amounts.length;
}

/** Returns the names of a transaction's steps, or an empty array if the value isn't a transaction. */
function stepNames(value: unknown): string[] {
  if (!Array.isArray(value) || value.length === 0 || !value.every((step) => Array.isArray(step) && step.length >= 2))
    return [];
  const names = value.map(([f]: unknown[]) => (typeof f === 'string' ? f.replace(/^:/, '') : ''));
  return names.every((name) => ['r', 'w', 'read', 'write', 'append'].includes(name)) ? names : [];
}
