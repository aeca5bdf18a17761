/** Demonstrations: the same scenario and the same seed, with a switch in two or more positions. */
import { eventually, type Check, type Scenario } from '@barksim/authoring';
import { consistencyTable, keyValue, type OperationRecord } from '@barksim/authoring/protocols';

export interface Demonstration<Position = any> {
  readonly title: string;
  /** The cluster, and what happens to it. */
  readonly situation: string;
  /** What the switch decides. */
  readonly choice: string;
  /** The positions of the switch by their label. */
  readonly positions: Readonly<Record<string, Position>>;
  /** `observe` goes into `checks` of the scenario. */
  scenario(position: Position, observe: Check): Scenario;
  /** What to compare. */
  readonly rows: Readonly<Record<string, (result: Result) => string>>;
  readonly lesson: string;
}

/** The result of a run with one position of the switch. */
export interface Result {
  /** The nodes by group, as checks see them. */
  readonly nodes: any;
  readonly operations: readonly OperationRecord[];
}

/** Runs a scenario with a fixed seed. */
type Run = (scenario: Scenario) => { readonly verdict: string; readonly exception: unknown };

/** Runs the scenario with each position of the switch. */
export function compare({ positions, scenario }: Demonstration, run: Run): Result[] {
  return Object.values(positions).map((position) => {
    let seen: Result | undefined;
    const observe = eventually('observed', (nodes, { history }) => {
      seen = { nodes, operations: history.operations };
      return true;
    });
    const report = run(scenario(position, observe));
    if (seen === undefined) throw new Error(`the demonstration has not ended: ${report.exception ?? report.verdict}`);
    return seen;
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
