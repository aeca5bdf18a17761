/**
 * A node may run a real program outside the simulation, such as a database server. All of that program's replies are
 * recorded and saved in a failure's plan, so the failure can be replayed on machines without the program.
 */
import { OutsideError } from '../validation/contract-error.ts';

/** One node's recorded replies. A recording covers the whole run, including restarts. */
export interface ServerRecording {
  /** Whether the run had to query the real server, because no saved reply was available. */
  readonly hasAskedProgram: boolean;
  /** Serializes the recording for a failure file. */
  save(): string;
  /** Returns the program's outputs as plain text. */
  listOutputs(): Iterable<string>;
}

/**
 * Thrown when a replay needs a reply that wasn't recorded and falls back to the locally installed server, but that
 * server's replies don't match the recording.
 */
export class StaleRecordingError extends OutsideError {
  override readonly name = 'StaleRecordingError';
  /** Omits the stack frames, because the calling code is not at fault. */
  override readonly stack = `${this.name}: ${this.message}`;
}

/** A run's server recordings, by node name. */
export class ServerRecordings {
  readonly #saved: Readonly<Record<string, string>>;
  readonly #open = new Map<string, ServerRecording>();

  constructor(saved: Readonly<Record<string, string>> = {}) {
    this.#saved = saved;
  }

  open<T extends ServerRecording>(node: string, create: (saved: string | undefined, run: object) => T): T {
    return this.#open.getOrInsertComputed(node, () => create(this.#saved[node], this)) as T;
  }

  /** Whether the saved replies didn't cover the run, so that it had to query a real server. */
  get hasDiverged(): boolean {
    return (
      Object.keys(this.#saved).length > 0 && [...this.#open.values()].some((recording) => recording.hasAskedProgram)
    );
  }

  /** Serializes the recordings by node name. Returns undefined if there are none. */
  save(): Record<string, string> | undefined {
    if (this.#open.size === 0) return undefined;
    return Object.fromEntries([...this.#open].map(([node, recording]) => [node, recording.save()]));
  }

  /** Returns the nodes whose recordings contain credentials. These can't be redacted without breaking the replay. */
  findCredentials(mask: (text: string) => string): string[] {
    const hasCredential = (recording: ServerRecording): boolean =>
      [...new Set(recording.listOutputs())].some((text) => mask(text) !== text);
    return this.#nodesWith(hasCredential);
  }

  /** Returns the nodes whose recordings contain a secret, such as a `.env` value, even if split across outputs. */
  findPrivateValues(hasPrivateValue: (text: string) => boolean): string[] {
    return this.#nodesWith((recording) => hasPrivateValue([...recording.listOutputs()].join('')));
  }

  #nodesWith(isWanted: (recording: ServerRecording) => boolean): string[] {
    return [...this.#open].flatMap(([node, recording]) => (isWanted(recording) ? [node] : []));
  }
}
