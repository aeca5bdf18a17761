/** Makes a Linux program's file operations fail, or stops it right after one. See `disk/file-calls.h` in `native`. */
import os from 'node:os';
import type { FileCallFault } from '@barksim/processes';
import type { PastFileCall } from '@barksim/sim-core';
import { describeFileCall, type ExternalDiskFaults } from '@barksim/sim-core/internal';
import type { DeviceHost } from '@barksim/services/internal';
import type { Exchange } from '../supervised/server-link.ts';
import { isSync, isSyncOfAll, type FileCallHistory } from './file-call-history.ts';
import {
  joinReplies,
  NO_CLOCK,
  type CallDecision,
  type ServerFileCall,
  type ServerReply,
} from '../supervised/supervisor-messages.ts';

export class ServerFileCalls {
  readonly #exchange: Exchange;
  readonly #host: DeviceHost;
  readonly #disk: ExternalDiskFaults;
  readonly #history: FileCallHistory;
  /** The faults that will stop the server once a thread's call has finished, by thread id. */
  readonly #stops = new Map<number, () => void>();
  #heldThread: number | undefined = undefined;

  constructor(exchange: Exchange, host: DeviceHost, disk: ExternalDiskFaults, history: FileCallHistory) {
    this.#exchange = exchange;
    this.#host = host;
    this.#disk = disk;
    this.#history = history;
  }

  /** Whether the server is held right after a call, so that a fault can stop it there. */
  get isHeld(): boolean {
    return this.#heldThread !== undefined;
  }

  /** Sends a request, and decides on each call that the server makes in response. Returns the combined reply. */
  readonly exchange: Exchange = (request) => {
    this.#history.advance(request);
    const fileReports = { reads: this.#disk.mayFailReads, usage: this.#disk.capacityBytes !== Infinity };
    const parts = [this.#exchange({ ...request, fileReports })];
    for (let part = parts[0]!; part.fileCall !== undefined; parts.push(part))
      part = this.#exchange({ operation: 'continue', decision: this.#decide(part.fileCall), ...NO_CLOCK });
    this.#heldThread ??= parts.at(-1)!.heldThread;
    return joinReplies(parts);
  };

  /** Stops a held server by throwing. If its fault has ended meanwhile, the caller must release the server instead. */
  stopIfDue(): void {
    const stop = this.#stops.get(this.#heldThread!);
    this.#heldThread = undefined;
    this.#history.isInterrupted = true;
    stop?.();
    this.#history.isInterrupted = false;
  }

  #decide({ thread, ...call }: NonNullable<ServerReply['fileCall']>): CallDecision | undefined {
    const isRead = call.syscall === 'read';
    // A `call-fault` has one name for all syncs of a file, as in a Node.js process.
    const fate =
      isRead || isSyncOfAll(call) ? {} : this.#host.beginFileCall(isSync(call) ? { ...call, syscall: 'fsync' } : call);
    const error = fate.error ?? this.#drawDiskError(call);
    if (isRead && error === undefined) return undefined;
    if (!isRead) this.#host.probe.countAction();
    const past = toPastCall(call, error);
    const durationMicros = this.#history.add(past);
    this.#host.probe.noteFact(
      () => ({ type: 'file-call', call: past, durationMicros }),
      () => describeFileCall(past),
      true,
    );
    const decision = error && toDecision(error);
    if (fate.stop === undefined) return decision;
    this.#stops.set(thread, fate.stop);
    return { ...decision, holdsAfter: true };
  }

  /** Returns what `disk-errors` or `disk-full` does to a call. */
  #drawDiskError(call: ServerFileCall): FileCallFault | undefined {
    const { syscall, path } = call;
    if (!isSync(call) && this.#disk.drawError(syscall === 'read' ? 'read' : 'write', path)) return { code: 'EIO' };
    const shortage = findShortage(call, this.#disk.capacityBytes);
    if (shortage !== undefined) this.#disk.noteFull();
    return shortage;
  }
}

function toPastCall(call: ServerFileCall, fault: FileCallFault | undefined): PastFileCall {
  const { place, usedBytes: _usedBytes, ...fields } = call;
  return {
    ...fields,
    ...(place && { offset: place.offset }),
    ...(fault && { error: fault.fittingBytes === undefined ? fault.code : 'short' }),
  };
}

function toDecision({ code, fittingBytes }: FileCallFault): CallDecision {
  return fittingBytes === undefined ? { errno: os.constants.errno[code] } : { maxBytes: fittingBytes };
}

/** Returns what a full disk does to a call. A write stores as many bytes as there is room for. */
function findShortage(call: ServerFileCall, capacityBytes: number): FileCallFault | undefined {
  const { bytes = 0, place, usedBytes = 0 } = call;
  if (place === undefined) return undefined;
  const maxLength = place.fileBytes + Math.max(0, capacityBytes - usedBytes);
  const fittingBytes = maxLength - place.offset;
  if (fittingBytes >= bytes) return undefined;
  return fittingBytes > 0 ? { code: 'ENOSPC', fittingBytes } : { code: 'ENOSPC' };
}
