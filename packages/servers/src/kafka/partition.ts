/** The log of one partition. */
import { CORRUPT_MESSAGE, INVALID_PRODUCER_EPOCH, NONE, OUT_OF_ORDER_SEQUENCE_NUMBER } from './messages.ts';

/** Where the fields of a record batch are: https://kafka.apache.org/documentation/#recordbatch. */
const LENGTH_AT = 8;
const MAGIC_AT = 16;
const LAST_OFFSET_DELTA_AT = 23;
const MAX_TIMESTAMP_AT = 35;
const PRODUCER_ID_AT = 43;
const PRODUCER_EPOCH_AT = 51;
const FIRST_SEQUENCE_AT = 53;
const HEADER_BYTES = 61;

/** Bytes before the part that the length counts. */
const PREFIX_BYTES = 12;

/** A producer may send this number of batches before it gets a response. */
const REMEMBERED_BATCHES = 5;
const SEQUENCE_COUNT = 2 ** 31;

interface Batch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly maxTimestamp: number;
  readonly bytes: Buffer;
}

/** What an idempotent producer has sent. */
interface ProducerState {
  readonly epoch: number;
  readonly batches: readonly { readonly firstSequence: number; readonly firstOffset: number }[];
  readonly nextSequence: number;
}

export interface AppendResult {
  readonly error: number;
  readonly baseOffset: number;
  /** False for a batch that the log had already. */
  readonly isNew: boolean;
}

const refuse = (error: number): AppendResult => ({ error, baseOffset: -1, isNew: false });

export class Partition {
  readonly #batches: Batch[] = [];
  readonly #producers = new Map<bigint, ProducerState>();

  get nextOffset(): number {
    return (this.#batches.at(-1)?.lastOffset ?? -1) + 1;
  }

  /** Adds a record batch. A batch that an idempotent producer has sent again gets the offset that it has. */
  append(sent: Buffer): AppendResult {
    const isWhole = sent.length >= HEADER_BYTES && sent.readInt32BE(LENGTH_AT) + PREFIX_BYTES === sent.length;
    if (!isWhole || sent[MAGIC_AT] !== 2) return refuse(CORRUPT_MESSAGE);
    const firstOffset = this.nextOffset;
    const delta = sent.readInt32BE(LAST_OFFSET_DELTA_AT);
    const producerId = sent.readBigInt64BE(PRODUCER_ID_AT);
    if (producerId >= 0n) {
      const known = this.#checkSequence(producerId, sent, firstOffset, delta + 1);
      if (known !== undefined) return known;
    }
    const bytes = Buffer.from(sent);
    bytes.writeBigInt64BE(BigInt(firstOffset));
    const maxTimestamp = Number(bytes.readBigInt64BE(MAX_TIMESTAMP_AT));
    this.#batches.push({ firstOffset, lastOffset: firstOffset + delta, maxTimestamp, bytes });
    return { error: NONE, baseOffset: firstOffset, isNew: true };
  }

  /** Returns undefined if the batch is the next one of its producer. */
  #checkSequence(id: bigint, sent: Buffer, firstOffset: number, count: number): AppendResult | undefined {
    const epoch = sent.readInt16BE(PRODUCER_EPOCH_AT);
    const firstSequence = sent.readInt32BE(FIRST_SEQUENCE_AT);
    const state = this.#producers.get(id);
    if (state !== undefined && epoch < state.epoch) return refuse(INVALID_PRODUCER_EPOCH);
    const batches = state?.epoch === epoch ? state.batches : [];
    const duplicate = batches.find((batch) => batch.firstSequence === firstSequence);
    if (duplicate !== undefined) return { error: NONE, baseOffset: duplicate.firstOffset, isNew: false };
    const expected = state?.epoch === epoch ? state.nextSequence : 0;
    if (state !== undefined && firstSequence !== expected) return refuse(OUT_OF_ORDER_SEQUENCE_NUMBER);
    this.#producers.set(id, {
      epoch,
      batches: [...batches, { firstSequence, firstOffset }].slice(-REMEMBERED_BATCHES),
      nextSequence: (firstSequence + count) % SEQUENCE_COUNT,
    });
    return undefined;
  }

  /**
   * Returns the batches from `offset` on, of at most `maxBytes`, but at least one. The first one can start before the
   * offset. Returns undefined if the offset is out of range.
   */
  read(offset: number, maxBytes: number): Buffer | undefined {
    if (offset < 0 || offset > this.nextOffset) return undefined;
    const batches: Buffer[] = [];
    let length = 0;
    for (const { lastOffset, bytes } of this.#batches) {
      if (lastOffset < offset) continue;
      length += bytes.length;
      if (batches.length > 0 && length > maxBytes) break;
      batches.push(bytes);
    }
    return Buffer.concat(batches);
  }

  /** Returns the first batch with records that are not older. */
  findTime(timestamp: number): Batch | undefined {
    return this.#batches.find(({ maxTimestamp }) => maxTimestamp >= timestamp);
  }
}

/** Splits the records of a request, which can contain several batches. */
export function splitBatches(records: Buffer): readonly Buffer[] {
  if (records.length < HEADER_BYTES) return [records];
  const length = Math.max(records.readInt32BE(LENGTH_AT), 0) + PREFIX_BYTES;
  const rest = records.subarray(length);
  return [records.subarray(0, length), ...(rest.length > 0 ? splitBatches(rest) : [])];
}
