/**
 * The file client's protocol decisions, as functions that can be replaced to inject a known bug. All times are on the
 * client's monotonic clock.
 */
import type { Micros } from '@barksim/authoring';
import { LAST_CHUNK } from '../messages.ts';
import type { BarkfsOptions } from '../options.ts';
import type { ClientOperation } from './client-operations.ts';
import type { ActiveOperation, CachedChunk, PlannedPiece } from './file-client-state.ts';

export type FileClientRules = typeof correctFileClientRules;

/** Number of failures before the client requests a new lease. A single failure is often just a lost message. */
const FAILURES_PER_LEASE = 2;

export const correctFileClientRules = {
  /** Whether a cached location is recent enough to use. */
  cacheIsFresh(cached: CachedChunk, now: Micros, options: BarkfsOptions): boolean {
    return now - cached.askedAt < options.cacheTimeoutMicros;
  },

  /**
   * Whether an operation may use a cached chunk location. In strict mode, the client must not have requested the
   * location before the operation began. The same goes for a location with lost blocks, which may have come back.
   */
  mayUseLocation(cached: CachedChunk, operation: ActiveOperation, options: BarkfsOptions): boolean {
    const mayBeOlder = options.consistency === 'paper' && cached.lostBlocks.length === 0;
    return mayBeOlder || cached.call >= operation.firstCall;
  },

  /** Splits an operation into one piece per chunk (GFS §3.1). */
  planPieces(operation: ClientOperation, options: BarkfsOptions): PlannedPiece[] {
    if (operation.f === 'append') {
      return [{ index: LAST_CHUNK, offset: 0, length: operation.record.length, data: operation.record, after: 0 }];
    }
    if (operation.f !== 'read' && operation.f !== 'write') return [];
    const length = operation.f === 'read' ? operation.length : operation.data.length;
    const pieces: PlannedPiece[] = [];
    for (let done = 0; done < length;) {
      const position = operation.offset + done;
      const index = Math.floor(position / options.chunkBytes);
      const offset = position % options.chunkBytes;
      const size = Math.min(length - done, options.chunkBytes - offset);
      const data = operation.f === 'write' ? operation.data.slice(done, done + size) : '';
      pieces.push({ index, offset, length: size, data, after: 0 });
      done += size;
    }
    return pieces;
  },

  /** Whether the operation appends a record that is longer than `appendMaxBytes` (GFS §3.3). */
  recordIsTooLong(operation: ClientOperation, options: BarkfsOptions): boolean {
    return operation.f === 'append' && operation.record.length > options.appendMaxBytes;
  },

  /** Whether to request a lease at a higher version, because one of the current lease's replicas may have failed. */
  needsNewLease(operation: ActiveOperation): boolean {
    return operation.failures >= FAILURES_PER_LEASE;
  },
};
