/**
 * The error of a failed disk operation. Reads and writes throw it, and a failed sync passes it to `onSyncFailed`.
 *
 * A program that does not catch it stops, and restarts after `DiskOptions.restartMicros`. This is not a violation.
 */

/**
 * The reason of a failed operation.
 *
 * - `EIO`: the operation failed. A failed write changed nothing. A retry of a read may succeed.
 * - `ENOSPC`: the disk is full. Nothing was written.
 * - `ECORRUPT`: the checksum does not match. Only rewriting the data helps.
 * - `ETORN`: a log record was written only in part, so no sync has covered it. Logs recognize such a record by its
 *   blank sectors, as etcd does (`isTornEntry` in the decoder of its write-ahead log).
 */
export type DiskErrorCode = 'EIO' | 'ENOSPC' | 'ECORRUPT' | 'ETORN';

/** The operation of a disk that failed. */
export type DiskOperation = 'read' | 'write' | 'sync';

/** Thrown by an operation of a disk that fails. */
export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly code: DiskErrorCode;
  readonly operation: DiskOperation;
  /** The affected data, such as `log 'wal', record 7`. */
  readonly subject: string;
  /** Space that is left if the disk is too full for a write. */
  readonly freeBytes: number;

  constructor(code: DiskErrorCode, operation: DiskOperation, subject: string, freeBytes = 0) {
    super(`${code} on ${operation} of ${subject}`);
    this.code = code;
    this.operation = operation;
    this.subject = subject;
    this.freeBytes = freeBytes;
  }
}
