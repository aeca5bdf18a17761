/**
 * Learns the timeouts of a protocol from a run without faults. Faults that last about as long as a timeout find more
 * bugs than others.
 */
import {
  MILLISECOND,
  runSeed,
  SECOND,
  withWrappedHost,
  type AnyProgram,
  type Host,
  type Micros,
  type Scenario,
  type TimerId,
  type Typed,
} from '@barksim/sim-core';

const SEED = 'timeouts';
const RUN_MICROS: Micros = 2 * SECOND;
const DEFAULT_TIMEOUT: Micros = 100 * MILLISECOND;

/** The delays of one type of timer. */
interface TimerUse {
  readonly delays: Micros[];
  /** Whether the program has moved or cancelled such a timer. A timeout rarely fires, but a periodic timer always does. */
  isTimeout: boolean;
}

/**
 * Returns one duration for each timer that acts as a timeout, or for each timer if there are none. No duration is longer
 * than a run. The plans of the scenario must not have faults.
 */
export function learnTimeouts(scenario: Scenario): readonly Micros[] {
  const uses = new Map<string, TimerUse>();
  const observed: Scenario = {
    ...scenario,
    build(plan, bug) {
      const { nodes, network, disk } = scenario.build(plan, bug);
      const observe = (program: AnyProgram): AnyProgram =>
        withWrappedHost(program, (host) => observeTimers(host, program.kind, uses));
      return { nodes: nodes.map((node) => ({ ...node, program: observe(node.program) })), network, disk };
    },
  };
  runSeed(observed, SEED, { untilMicros: Math.min(RUN_MICROS, scenario.durationMicros) });
  const all = [...uses.values()];
  const timeouts = all.filter(({ isTimeout }) => isTimeout);
  const lengths = (timeouts.length > 0 ? timeouts : all).map(({ delays }) => median(delays)).filter((each) => each > 1);
  return lengths.length > 0 ? lengths.map((each) => Math.min(each, scenario.durationMicros)) : [DEFAULT_TIMEOUT];
}

/** Returns the members of a host that record its timers. */
function observeTimers(host: Host, kind: string, uses: Map<string, TimerUse>): Partial<Host> {
  const pending = new Map<TimerId, TimerUse>();
  const markTimeout = (timer: TimerId): void => {
    const use = pending.get(timer);
    if (use !== undefined) use.isTimeout = true;
  };
  return {
    after(delay, timer: Typed) {
      const name = `${kind} ${timer.type}`;
      let use = uses.get(name);
      if (use === undefined) uses.set(name, (use = { delays: [], isTimeout: false }));
      use.delays.push(delay);
      const timerId = host.after(delay, timer);
      pending.set(timerId, use);
      return timerId;
    },
    resetTimer(timer, delay) {
      const isPending = host.resetTimer(timer, delay);
      if (isPending) markTimeout(timer);
      return isPending;
    },
    cancelTimer(timer) {
      // Ids are not reused. A timer that has fired is cancelled too, which does nothing.
      markTimeout(timer);
      host.cancelTimer(timer);
    },
  };
}

function median(values: readonly number[]): number {
  return values.toSorted((left, right) => left - right)[values.length >> 1] ?? 0;
}
