/** A demonstration runs two or more variants of a scenario with the same seed and compares the results. */
import { defineScenario, eventually, type Scenario, type ScenarioOptions } from '@barksim/authoring';
import { consistencyTable, keyValue, type OperationRecord } from '@barksim/authoring/protocols';

export interface Demonstration<Variant = any> {
  readonly title: string;
  /** Describes the cluster and what happens to it. */
  readonly situation: string;
  /** The start of a sentence that each variant's label completes, such as "the server sends". */
  readonly choice: string;
  /** The variants to compare, by label. */
  readonly variants: Readonly<Record<string, Variant>>;
  /** Describes a variant's scenario. By default, it has no faults. */
  scenario(variant: Variant): Omit<ScenarioOptions<any, unknown>, 'name' | 'checks'>;
  /** The measurements to compare, by row label. */
  readonly rows: Readonly<Record<string, (result: Result) => string>>;
  readonly lesson: string;
}

/** The result of running one variant. */
export interface Result {
  /** The nodes by group, as checks see them. */
  readonly nodes: any;
  readonly operations: readonly OperationRecord[];
}

/** Runs a scenario with a fixed seed. */
type Run = (scenario: Scenario) => { readonly verdict: string; readonly exception: unknown };

/** Runs every variant of a demonstration. */
export function compare({ variants, scenario }: Demonstration, run: Run): Result[] {
  return Object.values(variants).map((variant) => {
    let seen: Result | undefined;
    const observe = eventually('observed', (nodes, { history }) => {
      seen = { nodes, operations: history.operations };
      return true;
    });
    const report = run(defineScenario({ name: 'demonstration', faults: [], ...scenario(variant), checks: [observe] }));
    if (seen === undefined) throw new Error(`the demonstration did not finish: ${report.exception ?? report.verdict}`);
    return seen;
  });
}

/** Returns the strongest consistency model that a key-value history satisfies. */
export function strongestModel({ operations }: Result): string {
  const checked = operations.map(({ id, client, operation, invokedOrder, outcome, result, returnedOrder }) => {
    const { f, key, value } = operation;
    const interval = { invokedOrder, returnedOrder: outcome === 'ok' ? returnedOrder : Infinity };
    return { id, client, f, key, value, result, ...interval };
  });
  return consistencyTable(checked, keyValue()).find(({ holds }) => holds === 'yes')?.model ?? 'no model holds';
}

/** Formats the median latency of the successful operations, in milliseconds. */
export function medianMillis({ operations }: Result): string {
  const durations = operations
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ invokedAtMicros, returnedAtMicros }) => returnedAtMicros - invokedAtMicros)
    .toSorted((left, right) => left - right);
  return `${((durations[durations.length >> 1] ?? 0) / 1_000).toFixed(1)} ms`;
}
