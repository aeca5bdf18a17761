/** Demonstrations: the same scenario and the same seed, with a switch in two or more positions. */
import { runSeed } from '@barksim/sim-core';
import { consistencyTable, keyValue } from '../checkers.ts';
import type { Check, OperationRecord, RunReport, Scenario } from '../index.ts';

export interface Demonstration<Position = any> {
  readonly title: string;
  /** The cluster, and what happens to it. */
  readonly situation: string;
  /** What the switch decides. */
  readonly choice: string;
  /** The positions of the switch by their label. */
  readonly positions: Readonly<Record<string, Position>>;
  /** `observe` goes into `atTheEnd` of the scenario. */
  scenario(position: Position, observe: Readonly<Record<string, Check>>): Scenario;
  /** What to compare. */
  readonly rows: Readonly<Record<string, (result: Result) => string>>;
  readonly lesson: string;
}

/** The result of a run with one position of the switch. */
export interface Result {
  readonly report: RunReport;
  /** The nodes by group, as checks see them. */
  readonly nodes: any;
  readonly operations: readonly OperationRecord[];
}

/** Runs the seed with each position of the switch. */
export function compare({ positions, scenario }: Demonstration, seed: string): Result[] {
  return Object.values(positions).map((position) => {
    let seen: Pick<Result, 'nodes' | 'operations'> | undefined;
    const observe: Check = (nodes, { history }) => {
      seen = { nodes, operations: history.operations };
      return undefined;
    };
    const report = runSeed(scenario(position, { observed: observe }), seed);
    if (seen === undefined) throw new Error(`the demonstration has not ended: ${report.exception ?? report.verdict}`);
    return { report, ...seen };
  });
}

/** Returns the strongest consistency model that explains the answers of a key-value store. */
export function strongestModel({ operations }: Result): string {
  const checked = operations.map(({ id, client, operation, invokedOrder, outcome, result, returnedOrder }) => {
    const { f, key, value } = operation;
    return {
      id,
      client,
      f,
      key,
      value,
      result,
      invokedOrder,
      returnedOrder: outcome === 'ok' ? returnedOrder : Infinity,
    };
  });
  return consistencyTable(checked, keyValue()).find(({ holds }) => holds === 'yes')?.model ?? 'no model holds';
}

/** Returns the time in milliseconds within which half of the completed operations were answered. */
export function medianMillis({ operations }: Result): string {
  const durations = operations
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ invokedAtMicros, returnedAtMicros }) => returnedAtMicros - invokedAtMicros)
    .toSorted((left, right) => left - right);
  return `${((durations[durations.length >> 1] ?? 0) / 1_000).toFixed(1)} ms`;
}
