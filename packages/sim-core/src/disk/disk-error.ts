/**
 * The error for failed disk operations. Reads and writes throw it, and a failed sync passes it to `onSyncFailed`.
 *
 * An uncaught disk error is not a violation. The program stops and restarts after `DiskOptions.restartMicros`.
 */

/**
 * Why a disk operation failed.
 *
 * - `EIO`: an I/O error. A failed write changes nothing, and a failed read may succeed if retried.
 * - `ENOSPC`: the disk is full. Nothing was written.
 * - `ECORRUPT`: the checksum does not match. Only rewriting the data helps.
 * - `ETORN`: a log record was only partly written, so it was never synced. Logs recognize such a record by its blank
 *   sectors, as etcd does (see `isTornEntry` in its WAL decoder).
 */
export type DiskErrorCode = 'EIO' | 'ENOSPC' | 'ECORRUPT' | 'ETORN';

/** The kind of disk operation that failed. */
export type DiskOperation = 'read' | 'write' | 'sync';

/** Thrown when a disk operation fails. */
export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly code: DiskErrorCode;
  readonly operation: DiskOperation;
  /** The affected data, such as `log 'wal', record 7`. */
  readonly subject: string;
  /** For `ENOSPC`, the space left on the disk. */
  readonly freeBytes: number;

  constructor(code: DiskErrorCode, operation: DiskOperation, subject: string, freeBytes = 0) {
    super(`${code} on ${operation} of ${subject}`);
    this.code = code;
    this.operation = operation;
    this.subject = subject;
    this.freeBytes = freeBytes;
  }
}

/** Returns the DiskError that a program has thrown, either by itself or as the `cause` of another error. */
export function findDiskError(error: unknown): DiskError | undefined {
  const chain = new Set([error]);
  for (const each of chain) {
    if (each instanceof DiskError) return each;
    if (each instanceof Error) chain.add(each.cause);
  }
  return undefined;
}
