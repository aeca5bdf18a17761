/** Saves a shard's progress in its `--out` directory, and finds the progress of earlier attempts there. */
import {
  findFurthestAttempt,
  newShardFile,
  writeShardFile,
  type Checkpoint,
  type CheckpointStore,
  type ShardIdentity,
  type ShardResult,
} from '@barksim/fuzzer';
import { writeOrWarn } from '../../output/out-directory.ts';
import type { Terminal } from '../../output/terminal.ts';

interface Destination {
  readonly terminal: Terminal;
  readonly out: string;
  /** Read at each save, because it can drop during the campaign. */
  readonly workers: number;
}

export class ShardStore implements CheckpointStore {
  readonly earlier: ShardResult | undefined;
  /** The failure files of all attempts, by `keyOfFailure`. The campaign adds to them. */
  readonly files: Map<string, string>;
  /** False if the latest checkpoint couldn't be written. */
  isSaved = true;
  readonly #destination: Destination;
  readonly #identity: ShardIdentity;
  readonly #file: string;
  readonly #startedAt: string;

  constructor(destination: Destination, identity: ShardIdentity) {
    this.earlier = findFurthestAttempt(destination.out, identity);
    this.files = new Map(this.earlier?.files);
    this.#destination = destination;
    this.#identity = identity;
    this.#file = newShardFile(destination.out, identity);
    this.#startedAt = this.earlier?.startedAt ?? new Date().toISOString();
  }

  save(checkpoint: Checkpoint): void {
    // A usage error says nothing about the seeds, so it mustn't end the shard.
    if (checkpoint.result.broken?.isUsageError === true) return;
    const { terminal, out, workers } = this.#destination;
    const content = { ...this.#identity, startedAt: this.#startedAt, workers, ...checkpoint, files: this.files };
    this.isSaved = writeOrWarn(terminal, `the shard's result to ${out}`, () => writeShardFile(this.#file, content));
  }
}
