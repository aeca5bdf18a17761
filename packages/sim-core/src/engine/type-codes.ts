/**
 * Numbers message and timer types in declaration order. Numbering them on first use would produce different codes in a
 * world restored from a checkpoint.
 */
import type { Typed } from '../values/ids.ts';
import type { AnyProgram } from '../contract/node-contract.ts';
import { UnknownNameError } from '../validation/contract-error.ts';
import { similarNames } from '../validation/did-you-mean.ts';

export class TypeCodes {
  readonly messageNames: readonly string[];
  readonly timerNames: readonly string[];
  readonly #messages: CodeTable;
  readonly #timers: CodeTable;

  constructor(programs: readonly AnyProgram[]) {
    const kinds = [...new Set(programs)];
    this.messageNames = [...new Set(kinds.flatMap((program) => program.messageTypes))];
    this.timerNames = [...new Set(kinds.flatMap((program) => program.timerTypes))];
    this.#messages = tableOf(this.messageNames);
    this.#timers = tableOf(this.timerNames);
  }

  /** Returns the numeric code for a message's type. Throws ContractError if no program declares it. */
  message(message: Typed): number {
    return codeOf(this.#messages, message.type) ?? undeclared('message', message, this.messageNames);
  }

  /** Returns the numeric code for a timer's type. Throws ContractError if no program declares it. */
  timer(timer: Typed): number {
    return codeOf(this.#timers, timer.type) ?? undeclared('timer', timer, this.timerNames);
  }
}

/** A hash table that hashes names by their length. V8 inlines this lookup, unlike a Map lookup. */
type CodeTable = readonly (Entry | null)[];

interface Entry {
  readonly name: string;
  readonly code: number;
  readonly next: Entry | null;
}

const BUCKETS = 32;

function tableOf(names: readonly string[]): CodeTable {
  const table = Array<Entry | null>(BUCKETS).fill(null);
  for (const [code, name] of names.entries()) {
    const bucket = name.length % BUCKETS;
    table[bucket] = { name, code, next: table[bucket] ?? null };
  }
  return table;
}

function codeOf(table: CodeTable, name: unknown): number | undefined {
  if (typeof name !== 'string') return undefined;
  let entry = table[name.length % BUCKETS] ?? null;
  while (entry !== null && entry.name !== name) entry = entry.next;
  return entry?.code;
}

function undeclared(what: string, value: Typed, declared: readonly string[]): never {
  const [similar] = similarNames(String(value.type), declared);
  const hint =
    similar === undefined
      ? `: expected one of ${declared.join(', ')}`
      : `; there is a handler for '${similar}', so check the spelling of both`;
  throw new UnknownNameError(`unknown ${what} type '${value.type}', which no program accepts${hint}`);
}
