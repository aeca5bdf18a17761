import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { formatMicros } from '../../values/time.ts';
import { CLOCK_FIELD, type WithClock } from '../families/clocks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** Adds to the node's own drift. The time gained or lost remains after the fault. */
export interface ClockDriftFault extends FaultWindow, WithClock {
  readonly kind: 'clock-drift';
  readonly nodes: readonly Target[];
  readonly driftPpm: number;
}

export const clockDrift: FaultDefinition<ClockDriftFault> = {
  kind: 'clock-drift',
  family: 'clocks',
  summary: 'clocks run fast or slow, and pending timers with them',
  source: 'Jepsen: clock-skew nemesis; quartz drifts by up to 200 parts per million (Spanner, OSDI 2012)',
  fields: [
    NODES_FIELD,
    {
      name: 'driftPpm',
      type: 'signed-ppm',
      min: -500_000,
      max: 500_000,
      description: 'how much faster the clocks run',
      details: 'negative: slower',
    },
    CLOCK_FIELD,
  ],
  inWords({ nodes, driftPpm, clock = 'both', until }, namesOf) {
    const speed = `${Math.abs(driftPpm) / 10_000} % ${driftPpm < 0 ? 'slower' : 'faster'}`;
    const clocks = clock === 'both' ? 'clocks' : `${clock} clock`;
    const end = until === undefined ? 'permanently' : `until ${formatMicros(until)}`;
    return `the ${clocks} of ${namesOf(nodes)} ${clock === 'both' ? 'run' : 'runs'} ${speed}, ${end}`;
  },
  takesEffectImmediately: true,
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const bound = random.pick([20_000, 450_000]);
    return [{ kind: 'clock-drift', nodes: drawNodes(drawing), driftPpm: random.int(-bound, bound), at, until }];
  },
  applyToClock(fault, clock) {
    clock.addDrift(fault.driftPpm, fault.clock ?? 'both');
  },
};
