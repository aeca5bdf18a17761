/** Runs one simulation for the `serialRuns` option, and records the resulting data, responses and outgoing calls. */
import { forward } from '@barksim/authoring/internal';
import {
  MILLISECOND,
  SECOND,
  withWrappedHost,
  type Call,
  type CallFault,
  type Fault,
  type Micros,
  type NodeId,
  type NodeSpec,
  type Plan,
  type RunPlan,
  type RunReport,
  type RuntimeProbe,
  type Scenario,
} from '@barksim/sim-core';
import {
  ScriptProblem,
  SETTLE_MICROS,
  snapshotsOf,
  type Example,
  type Script,
  type ScriptProbe,
  type ScriptResult,
} from './script.ts';
import { learnVarying, type Noise, type Variation } from './snapshots/compare.ts';
import { findOnlySeeded } from './snapshots/seed-data.ts';
import { learnTimes, OTHER_DATE_MILLIS } from './snapshots/times.ts';

export const DOWN_MICROS: Micros = 500 * MILLISECOND;

/** The scenario and settings shared by all the runs that `serialRuns` performs. */
export interface Stage {
  readonly scenario: Scenario;
  /** The scenario's fault-free plan, from which each run copies its settings and ports. */
  readonly base: Plan;
  /** The user's services, as one list of nodes per group. */
  readonly services: readonly (readonly NodeId[])[];
  readonly startDateMillis: number;
  readonly run: RunPlan;
}

export interface SeenCall extends Pick<Call, 'kind' | 'medium'> {
  /** The nodes in the caller's group. */
  readonly nodes: readonly NodeId[];
  readonly atMicros: Micros;
  readonly isRead: boolean;
  readonly isCommit: boolean | undefined;
}

export interface TargetedCall extends SeenCall {
  readonly occurrence: number;
}

/** A call fault without a start or end time. It becomes active when the request under test is sent. */
export type TrialCallFault = Omit<CallFault, 'at' | 'until'>;

/** The fault in a `serialRuns` test case: a disrupted call, or a power loss right after the first response. */
export type TrialFault = TrialCallFault | Pick<Extract<Fault, { kind: 'crash' }>, 'kind' | 'nodes' | 'survives'>;

export interface ScriptRun extends ScriptResult {
  readonly report: RunReport;
  readonly calls: readonly SeenCall[];
}

/**
 * The database fields whose values vary between runs, listed separately for race tests and fault tests. Randomly
 * generated initial data only varies in fault tests, where a restart can regenerate it.
 */
export type Variations = Readonly<Record<'race' | 'fault', Variation>>;

/** Thrown when a `serialRuns` test case produces no data to compare. The message says why. */
export class NoResult extends ScriptProblem {
  readonly report: RunReport;

  constructor(reason: string, report: RunReport, unsent?: Example) {
    super(reason, unsent);
    this.report = report;
  }
}

export function orNoResult<Result>(work: () => Result): Result | NoResult {
  try {
    return work();
  } catch (error) {
    if (error instanceof NoResult) return error;
    throw error;
  }
}

/** Builds the plan that executes a `Script`. The fault is timed using `earlier`, a fault-free run of its requests. */
export function planOf(
  { base, startDateMillis }: Stage,
  script: Script,
  earlier?: ScriptResult,
  fault?: TrialFault,
): Plan {
  const faults: Fault[] = [];
  if (script.variant === 1) faults.push({ kind: 'start-date', at: 0, dateMillis: startDateMillis + OTHER_DATE_MILLIS });
  if (fault !== undefined) faults.push(faultOf(fault, earlier!, script.sending?.leadMicros));
  return {
    settings: base.settings,
    faults,
    workload: { ...base.workload!, steps: [] },
    faultsEndMicros: earlier === undefined ? 0 : earlier.startMicros + 2 * script.sending!.waitMicros,
    sharedSeed: String(script.variant),
    script,
  };
}

function faultOf(fault: TrialFault, { startMicros, firstMicros }: ScriptResult, leadMicros = 0): Fault {
  if (fault.kind === 'call-fault')
    return { ...fault, at: startMicros - 1, until: startMicros + Math.max(SETTLE_MICROS, leadMicros) + SECOND };
  const at = startMicros + firstMicros + 1;
  return { ...fault, at, until: at + DOWN_MICROS };
}

/** Runs a plan from `planOf`. Throws NoResult if the run doesn't finish, or if one of the scenario's checks fails. */
export function runScript({ scenario, services, run }: Stage, plan: Plan): ScriptRun {
  const calls: SeenCall[] = [];
  let result = new ScriptProblem('the steps never finish') as ScriptResult | ScriptProblem;
  const watch = (node: NodeSpec, id: NodeId): NodeSpec => {
    const nodes = services.find((group) => group.includes(id));
    const program = withWrappedHost(node.program, ({ probe, clock }) => {
      const added: Partial<ScriptProbe> = {
        watchScript: (seen) => void (result = seen),
        beginCall(call) {
          const { kind, medium, isCommit, isRead } = call;
          if (nodes !== undefined)
            calls.push({ kind, medium, isCommit, isRead: isRead?.() ?? false, nodes, atMicros: clock.monotonic() });
          return (probe as RuntimeProbe).beginCall(call);
        },
      };
      return { probe: forward(probe as ScriptProbe, (name) => added[name]) };
    });
    return { ...node, program };
  };
  const build: Scenario['build'] = (...args) => {
    const spec = scenario.build(...args);
    return { ...spec, nodes: spec.nodes.map(watch) };
  };
  const report = run({ ...scenario, build }, plan);
  const stopping = report.violations.find(({ title }) => title === undefined);
  if (stopping !== undefined) throw new NoResult(`a run violates '${stopping.property}'`, report);
  if (result instanceof ScriptProblem) throw new NoResult(result.message, report, result.unsent);
  return { ...result, report, calls };
}

/**
 * Finds generated and timestamp fields by repeating a run with a different seed, date and ids, and comparing the data.
 * Returns no fields if a request succeeds in only one of the two runs (because a token expired, say), since everything
 * that it wrote would look generated.
 */
export function findVariations(run: ScriptRun, runVariant: () => ScriptRun): Variations {
  const successesOf = ({ surveyed, replies }: ScriptRun): string =>
    [...surveyed, ...replies].map(({ isAccepted }) => isAccepted).join();
  const other = orNoResult(runVariant);
  const none = { generated: [], times: [] };
  if (other instanceof NoResult || successesOf(other) !== successesOf(run)) return { race: none, fault: none };
  const learnWith = (learn: typeof learnVarying): string[] =>
    snapshotsOf(run).flatMap((snapshot, at) => learn(snapshot, snapshotsOf(other)[at]!));
  const times = learnWith(learnTimes);
  const generated = learnWith(learnVarying).filter((field) => !times.includes(field));
  const seeded = findOnlySeeded(run, other);
  return {
    race: { generated: generated.filter((field) => !seeded.includes(field)), times },
    fault: { generated, times },
  };
}

/** Returns the differences to ignore when comparing with this run. */
export function noiseOf({ startDateMillis }: Stage, { endMicros }: ScriptResult, variation: Variation): Noise {
  const span = { fromMillis: startDateMillis, untilMillis: startDateMillis + Math.ceil(endMicros / MILLISECOND) };
  return { ...variation, span };
}

/** Returns the calls in a time range, each with the `occurrence` that a call fault would need to target it. */
export function callsBetween({ calls }: ScriptRun, fromMicros: Micros, untilMicros: Micros): TargetedCall[] {
  const counts = new Map<string, number>();
  return calls
    .filter(({ atMicros }) => atMicros >= fromMicros && atMicros < untilMicros)
    .map((call) => {
      const key = `${call.nodes[0]} ${call.kind}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
      return { ...call, occurrence: counts.get(key)! };
    });
}

/** Guesses whether a call writes. The guess only affects which calls `serialRuns` delays or disrupts. */
export function mayWrite({ kind, isRead, isCommit }: SeenCall): boolean {
  const isOfSession = isCommit === false && /^(BEGIN|START|COMMIT|ROLLBACK|SET|SHOW)\b/.test(kind);
  return !isRead && !isOfSession && !/^(PREPARE|login)\b/.test(kind);
}

export function faultOn(
  { nodes, kind, occurrence }: TargetedCall,
  action: TrialCallFault['action'],
  durationMicros: Micros,
): TrialCallFault {
  return { kind: 'call-fault', nodes, call: kind, occurrence, action, ...(durationMicros > 0 && { durationMicros }) };
}
