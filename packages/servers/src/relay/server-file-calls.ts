/** Applies `call-fault` to a Linux program's file operations. See `native/supervisor/disk/file-calls.h`. */
import os from 'node:os';
import type { DeviceHost } from '@barksim/services/internal';
import type { Exchange } from '../supervised/server-link.ts';
import { FileCallHistory } from './file-call-history.ts';
import { joinReplies, NO_CLOCK, type CallDecision, type ServerReply } from '../supervised/supervisor-messages.ts';

export class ServerFileCalls {
  readonly history = new FileCallHistory();
  readonly #exchange: Exchange;
  readonly #host: DeviceHost;
  /** The faults that will stop the server once a thread's call has finished, by thread id. */
  readonly #stops = new Map<number, () => void>();
  #heldThread: number | undefined = undefined;

  constructor(exchange: Exchange, host: DeviceHost) {
    this.#exchange = exchange;
    this.#host = host;
  }

  /** Whether the server is held right after a call, so that a fault can stop it there. */
  get isHeld(): boolean {
    return this.#heldThread !== undefined;
  }

  /** Sends a request, and decides on each call that the server makes in response. Returns the combined reply. */
  readonly exchange: Exchange = (request) => {
    this.history.advance(request);
    const parts = [this.#exchange({ ...request, reportsFileCalls: true })];
    for (let part = parts[0]!; part.fileCall !== undefined; parts.push(part))
      part = this.#exchange({ operation: 'continue', decision: this.#decide(part.fileCall), ...NO_CLOCK });
    this.#heldThread ??= parts.at(-1)!.heldThread;
    return joinReplies(parts);
  };

  /** Stops a held server by throwing. If its fault has ended meanwhile, the caller must release the server instead. */
  stopIfDue(): void {
    const stop = this.#stops.get(this.#heldThread!);
    this.#heldThread = undefined;
    this.history.isInterrupted = true;
    stop?.();
    this.history.isInterrupted = false;
  }

  #decide({ thread, ...call }: NonNullable<ServerReply['fileCall']>): CallDecision | undefined {
    const { error, stop } = this.#host.beginFileCall(call);
    this.history.add(call, error);
    if (stop !== undefined) {
      this.#stops.set(thread, stop);
      return { holdsAfter: true };
    }
    if (error?.fittingBytes !== undefined) return { maxBytes: error.fittingBytes };
    return error && { errno: os.constants.errno[error.code] };
  }
}
