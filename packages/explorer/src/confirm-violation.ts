/** Reproduces a counterexample from the search as an ordinary run, by pinning each message and timer to a time. */
import {
  MILLISECOND,
  precedesBoot,
  runSeed,
  type Fault,
  type Intervention,
  type Micros,
  type NodeId,
  type Plan,
  type RunReport,
  type Scenario,
  type ExploreScope,
} from '@barksim/sim-core';
import { BOOT, timerEvent, type Effect, type StepFaults } from './node-states.ts';
import type { FoundViolation } from './search.ts';

/** Virtual time between a counterexample's events. It is long enough for a disk sync to finish. */
const STEP_MICROS: Micros = 10 * MILLISECOND;
const CRASH_MICROS: Micros = MILLISECOND;
/** How many seeds to try. Programs may use random numbers, so not every seed reproduces the counterexample. */
const MAX_SEEDS = 20_000;
/** Like `MAX_SEEDS`, for a liveness violation. It's lower because each run lasts the scenario's full duration. */
const MAX_STUCK_SEEDS = 300;

/** Tries to reproduce the search's counterexample in the regular simulator. Returns undefined if no seed does. */
export function confirmViolation(
  scenario: Scenario,
  { plan, losesMessages }: ExploreScope,
  violation: FoundViolation,
  bug?: string,
): RunReport | undefined {
  const nodeNames = scenario.build(plan, bug).nodes.map(({ name }) => name);
  const options = {
    plan: new PathSchedule(violation, nodeNames).apply(plan, losesMessages),
    ...(bug !== undefined && { bug }),
    ...(!violation.isStuck && { untilMicros: timeOf(violation.path.length) }),
  };
  // An ordinary run can only disrupt one node's first boot.
  if (options.plan.faults.filter(precedesBoot).length > 1) return undefined;
  for (let seed = 0; seed < (violation.isStuck ? MAX_STUCK_SEEDS : MAX_SEEDS); seed += 1) {
    const report = runSeed(scenario, String(seed), options);
    if (report.violations[0]?.property === violation.property) return report;
  }
  return undefined;
}

function timeOf(step: number): Micros {
  return (step + 1) * STEP_MICROS;
}

function faultsOf({ survives, error }: StepFaults, nodes: readonly NodeId[], atMicros: Micros): Fault[] {
  const faults: Fault[] = [];
  if (survives !== undefined) {
    // Crash after the handler has run, but before its writes are durable.
    const at = atMicros + 1;
    faults.push({ kind: 'crash', nodes, ...(survives !== 'nothing' && { survives }), at, until: at + CRASH_MICROS });
  }
  if (error !== undefined) {
    const { isRestarted, cause, ...call } = error;
    const action = cause === 'disk-full' ? 'cut-write' : 'fail';
    const restart = isRestarted && { restartAfterMicros: CRASH_MICROS };
    const start = atMicros === 0 ? { at: 0, fromBoot: true } : { at: atMicros - 1 };
    faults.push({
      kind: 'call-fault',
      nodes,
      action,
      ...call,
      ...restart,
      ...start,
      until: atMicros + STEP_MICROS - 1,
    });
  }
  return faults;
}

/** A message or timer that has been sent or set, but not yet handled. */
interface Pending {
  /** Identifies the message or timer in a plan, such as `n1>n2 vote #2` for the second vote from n1 to n2. */
  readonly on: string;
  /** Identifies the node and the event (see `keyOf`). */
  readonly key: string;
  readonly isTimer: boolean;
}

class PathSchedule {
  readonly #violation: FoundViolation;
  readonly #nodeNames: readonly string[];
  readonly #counts = new Map<string, number>();
  readonly #interventions: Intervention[] = [];
  readonly #faults: Fault[] = [];
  #pending: Pending[] = [];

  constructor(violation: FoundViolation, nodeNames: readonly string[]) {
    this.#violation = violation;
    this.#nodeNames = nodeNames;
  }

  apply(plan: Plan, losesMessages: boolean): Plan {
    const { path, isStuck } = this.#violation;
    for (const [step, { node, event, outcome, isDuplicated }] of path.entries()) {
      const handled = this.#pending.find(({ key }) => key === keyOf(node, event));
      if (handled !== undefined) {
        if (!isDuplicated) this.#pending = this.#pending.filter((other) => other !== handled);
        this.#interventions.push({ on: handled.on, action: 'at', atMicros: timeOf(step) });
      }
      // In an ordinary run, all nodes boot at time 0.
      this.#faults.push(...faultsOf(outcome, [node], event === BOOT ? 0 : timeOf(step)));
      for (const effect of outcome.effects) this.#add(node, effect);
    }
    for (const [place, { on, isTimer }] of this.#pending.entries()) {
      // To confirm a stuck state, run the remaining events after the path. Other runs end before those events are due.
      const isLeft = isTimer ? isStuck : !losesMessages;
      if (isLeft) this.#interventions.push({ on, action: 'at', atMicros: timeOf(path.length) + 1 + place });
      else this.#interventions.push({ on, action: isTimer ? 'never' : 'drop' });
    }
    return { ...plan, faults: this.#faults, interventions: this.#interventions };
  }

  #add(node: number, effect: Effect): void {
    const name = this.#nodeNames[node]!;
    if (effect.kind === 'send') {
      const { to, type } = this.#violation.messages[effect.message]!;
      this.#pending.push({
        on: this.#next(`${name}>${this.#nodeNames[to]!} ${type}`),
        key: keyOf(to, effect.message),
        isTimer: false,
      });
      return;
    }
    const key = keyOf(node, timerEvent(effect.id));
    const replaced = this.#pending.find((other) => other.key === key);
    if (replaced !== undefined) {
      this.#interventions.push({ on: replaced.on, action: 'never' });
      this.#pending = this.#pending.filter((other) => other !== replaced);
    }
    this.#pending.push({ on: this.#next(`${name} timer ${effect.type}`), key, isTimer: true });
  }

  /** Appends the next occurrence number to a name. */
  #next(name: string): string {
    const count = (this.#counts.get(name) ?? 0) + 1;
    this.#counts.set(name, count);
    return `${name} #${count}`;
  }
}

function keyOf(node: number, event: number): string {
  return `${node} ${event}`;
}
