/**
 * A node may run a real program outside of the simulation, such as a database server. Its recording has all replies of
 * that program. A failure keeps the recordings in its plan, and so replays where the program is not installed.
 */
import { OutsideError } from '../validation/contract-error.ts';

/** It lasts for the whole run, across crashes of its node. */
export interface ServerRecording {
  /** Whether the run has asked the installed program. */
  readonly hasAskedProgram: boolean;
  /** Returns the text for a failure file. */
  save(): string;
  /** Returns what the program has sent, as plain text. */
  listOutputs(): Iterable<string>;
}

/**
 * The run has left its recording, and the installed program does not give the replies that the recording has up to
 * there.
 */
export class StaleRecordingError extends OutsideError {
  override readonly name = 'StaleRecordingError';
  /** The cause is not in the code that has asked the program. */
  override readonly stack = `${this.name}: ${this.message}`;
}

/** The recordings of a run, by the name of the node. */
export class ServerRecordings {
  readonly #saved: Readonly<Record<string, string>>;
  readonly #open = new Map<string, ServerRecording>();

  constructor(saved: Readonly<Record<string, string>> = {}) {
    this.#saved = saved;
  }

  open<T extends ServerRecording>(node: string, create: (saved: string | undefined, run: object) => T): T {
    if (!this.#open.has(node)) this.#open.set(node, create(this.#saved[node], this));
    return this.#open.get(node) as T;
  }

  /** Whether the plan has recordings, and the run has still asked an installed program. */
  get areLeft(): boolean {
    return (
      Object.keys(this.#saved).length > 0 && [...this.#open.values()].some((recording) => recording.hasAskedProgram)
    );
  }

  /** Returns undefined if no node has a recording. */
  save(): Record<string, string> | undefined {
    if (this.#open.size === 0) return undefined;
    return Object.fromEntries([...this.#open].map(([node, recording]) => [node, recording.save()]));
  }

  /** Returns the nodes whose recordings have something that `mask` hides. A masked recording would not replay. */
  findCredentials(mask: (text: string) => string): string[] {
    const hasCredential = (recording: ServerRecording): boolean =>
      [...new Set(recording.listOutputs())].some((text) => mask(text) !== text);
    return this.#nodesWith(hasCredential);
  }

  /** Returns the nodes whose recordings have a value that must not leave this machine. It may span several outputs. */
  findPrivateValues(hasPrivateValue: (text: string) => boolean): string[] {
    return this.#nodesWith((recording) => hasPrivateValue([...recording.listOutputs()].join('')));
  }

  #nodesWith(isWanted: (recording: ServerRecording) => boolean): string[] {
    return [...this.#open].flatMap(([node, recording]) => (isWanted(recording) ? [node] : []));
  }
}
