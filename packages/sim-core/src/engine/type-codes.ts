/**
 * Numbers the message and timer types, in the order in which the programs declare them. Numbering them at first use
 * would give other numbers in a world that is restored from a checkpoint.
 */
import type { Typed } from '../ids.ts';
import type { AnyProgram } from '../node-contract.ts';
import { ContractError } from '../validation/contract-error.ts';

const NO_TYPE: string = '\0';

export class TypeCodes {
  readonly messageNames: readonly string[];
  readonly timerNames: readonly string[];
  readonly #messageCodes: ReadonlyMap<string, number>;
  readonly #timerCodes: ReadonlyMap<string, number>;
  /** The last two lookups, which are often a request and its reply. V8 compares faster if both are always strings. */
  #recentType = NO_TYPE;
  #recentCode = 0;
  #earlierType = NO_TYPE;
  #earlierCode = 0;

  constructor(programs: readonly AnyProgram[]) {
    const kinds = [...new Set(programs)];
    this.messageNames = [...new Set(kinds.flatMap((program) => program.messageTypes))];
    this.timerNames = [...new Set(kinds.flatMap((program) => program.timerTypes))];
    this.#messageCodes = new Map(this.messageNames.map((name, code) => [name, code]));
    this.#timerCodes = new Map(this.timerNames.map((name, code) => [name, code]));
  }

  /** Throws ContractError if no program declares the type. */
  message(message: Typed): number {
    const { type } = message;
    if (type === this.#recentType) return this.#recentCode;
    return type === this.#earlierType ? this.#earlierCode : this.#lookUp(message, type);
  }

  #lookUp(message: Typed, type: string): number {
    const code = this.#messageCodes.get(type) ?? undeclared('message', message, this.messageNames);
    this.#earlierType = this.#recentType;
    this.#earlierCode = this.#recentCode;
    this.#recentType = type;
    this.#recentCode = code;
    return code;
  }

  /** Throws ContractError if no program declares the type. */
  timer(timer: Typed): number {
    const code = this.#timerCodes.get(timer.type);
    return code === undefined ? undeclared('timer', timer, this.timerNames) : code;
  }
}

function undeclared(what: string, value: Typed, declared: readonly string[]): never {
  throw new ContractError(
    `unknown ${what} type '${value.type}': expected one of ${declared.join(', ')}; add new types to ${what}Types of the program`,
  );
}
