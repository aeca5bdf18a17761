/** Saves a shard's progress in its `--out` directory, and finds the progress of earlier attempts there. */
import {
  findChange,
  findFurthestAttempt,
  hasAttempt,
  newShardFile,
  writeShardFile,
  type Checkpoint,
  type CheckpointStore,
  type ShardIdentity,
  type ShardResult,
} from '@barksim/fuzzer';
import { writeOrWarn } from '../../output/out-directory.ts';
import { printProblem, type Terminal } from '../../output/terminal.ts';

interface Destination {
  readonly terminal: Terminal;
  readonly out: string;
  /** Read at each save, because it can drop during the campaign. */
  readonly workers: number;
  readonly args: { readonly time: number | undefined };
}

export class ShardStore implements CheckpointStore {
  readonly earlier: ShardResult | undefined;
  /** Only set if the shard has run before, but none of those attempts can be resumed. */
  readonly reasonToStartOver: string | undefined;
  /** The failure files of all attempts, by `keyOfFailure`. The campaign adds to them. */
  readonly files: Map<string, string>;
  /** False if the latest checkpoint couldn't be written. */
  isSaved = true;
  readonly #destination: Destination;
  readonly #identity: ShardIdentity;
  readonly #file: string;
  readonly #startedAt: string;

  constructor(destination: Destination, identity: ShardIdentity) {
    this.earlier = findFurthestAttempt(destination.out, identity, (problem) =>
      printProblem(destination.terminal, `${problem}. Skipping it, but \`merge\` won't pass until you delete it`),
    );
    this.reasonToStartOver = this.earlier === undefined ? findReasonToStartOver(destination.out, identity) : undefined;
    this.files = new Map(this.earlier?.files);
    this.#destination = destination;
    const loaded = { ...this.earlier?.loaded, ...identity.loaded };
    const used = { ...this.earlier?.variables.used, ...identity.variables.used };
    this.#identity = { ...identity, loaded, variables: { ...identity.variables, used } };
    this.#file = newShardFile(destination.out, identity);
    this.#startedAt = this.earlier?.startedAt ?? new Date().toISOString();
  }

  save(checkpoint: Checkpoint): void {
    // A usage error says nothing about the seeds, so it mustn't end the shard.
    if (checkpoint.result.broken?.isUsageError === true) return;
    const { terminal, out, workers, args } = this.#destination;
    const attempt = { startedAt: this.#startedAt, workers, timeBudgetMillis: Math.ceil(args.time ?? 0) };
    const content = { ...this.#identity, ...attempt, ...checkpoint, files: this.files };
    this.isSaved = writeOrWarn(terminal, `the shard's result to ${out}`, () => writeShardFile(this.#file, content));
  }
}

function findReasonToStartOver(out: string, identity: ShardIdentity): string | undefined {
  if (!hasAttempt(out, identity)) return undefined;
  const change = findChange(out, identity);
  return change === undefined ? 'no attempt there has the same code and options' : `${change.name} has changed`;
}
