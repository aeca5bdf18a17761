/**
 * A node may run a real program outside of the simulation, such as a database server. Its tape has all replies of that
 * program. A failure keeps the tapes in its plan, and so replays where the program is not installed.
 */
import { OutsideError } from '../validation/contract-error.ts';

/** It lasts for the whole run, across crashes of its node. */
export interface Tape {
  /** Whether the run has asked the installed program. */
  readonly hasAskedProgram: boolean;
  /** Returns the text for a failure file. */
  save(): string;
  /** Returns what the program has sent, as plain text. */
  listOutputs(): Iterable<string>;
}

/** The run has left its tape, and the installed program does not give the replies that the tape has up to there. */
export class StaleTapeError extends OutsideError {
  override readonly name = 'StaleTapeError';
  /** The cause is not in the code that has asked the program. */
  override readonly stack = `${this.name}: ${this.message}`;
}

/** The tapes of a run, by the name of the node. */
export class Tapes {
  readonly #saved: Readonly<Record<string, string>>;
  readonly #open = new Map<string, Tape>();

  constructor(saved: Readonly<Record<string, string>> = {}) {
    this.#saved = saved;
  }

  open<T extends Tape>(node: string, create: (saved: string | undefined, run: object) => T): T {
    if (!this.#open.has(node)) this.#open.set(node, create(this.#saved[node], this));
    return this.#open.get(node) as T;
  }

  /** Whether the plan has tapes, and the run has still asked an installed program. */
  get areLeft(): boolean {
    return Object.keys(this.#saved).length > 0 && [...this.#open.values()].some((tape) => tape.hasAskedProgram);
  }

  /** Returns undefined if no node has a tape. */
  save(): Record<string, string> | undefined {
    if (this.#open.size === 0) return undefined;
    return Object.fromEntries([...this.#open].map(([node, tape]) => [node, tape.save()]));
  }

  /** Returns the nodes whose tapes have something that `mask` hides. A masked tape would not replay. */
  findCredentials(mask: (text: string) => string): string[] {
    const hasCredential = (tape: Tape): boolean => [...new Set(tape.listOutputs())].some((text) => mask(text) !== text);
    return this.#nodesWith(hasCredential);
  }

  /** Returns the nodes whose tapes have a value that must not leave this machine. It may span several outputs. */
  findPrivateValues(hasPrivateValue: (text: string) => boolean): string[] {
    return this.#nodesWith((tape) => hasPrivateValue([...tape.listOutputs()].join('')));
  }

  #nodesWith(isWanted: (tape: Tape) => boolean): string[] {
    return [...this.#open].flatMap(([node, tape]) => (isWanted(tape) ? [node] : []));
  }
}
