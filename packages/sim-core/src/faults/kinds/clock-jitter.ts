import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { MILLISECOND, type Micros } from '../../values/time.ts';
import { CLOCK_FIELD, drawClock, type WithClock } from '../families/clocks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** See `ClockJitter` for the model. A monotonic clock never runs backward, and timers are not affected. */
export interface ClockJitterFault extends FaultWindow, WithClock {
  readonly kind: 'clock-jitter';
  readonly nodes: readonly Target[];
  readonly amplitudeMicros: Micros;
  /** Default: 1,000. */
  readonly intervalMicros?: Micros;
}

const DEFAULT_INTERVAL: Micros = 1_000;

export const clockJitter: FaultDefinition<ClockJitterFault> = {
  kind: 'clock-jitter',
  family: 'clocks',
  summary: 'clock readings have a bounded error that varies over time',
  source: 'time stamp counters that differ between processors, and noisy time servers (RFC 5905, section 4: jitter)',
  fields: [
    NODES_FIELD,
    { name: 'amplitudeMicros', type: 'micros', max: 10_000_000, description: 'maximum error' },
    {
      name: 'intervalMicros',
      type: 'micros',
      min: 1,
      max: 100_000_000,
      default: DEFAULT_INTERVAL,
      description: 'time from one random error to the next',
      details: 'at least twice the amplitude for a monotonic clock',
    },
    CLOCK_FIELD,
  ],
  takesEffectImmediately: true,
  draw(drawing) {
    const { random, at, until } = drawing;
    const clock = drawClock(drawing);
    // An error of a whole timeout would make the monotonic clock useless.
    const amplitudeMicros = random.pick(clock === 'wall' ? [1, 20, 200] : [1, 5, 20]) * MILLISECOND;
    const nodes = drawNodes(drawing);
    const intervalMicros = random.pick([1, 50]) * MILLISECOND;
    return [{ kind: 'clock-jitter', nodes, amplitudeMicros, intervalMicros, clock, at, until }];
  },
  applyToClock(fault, clock, node, world) {
    const key = (): number => world.streams.stream(`clock-jitter/${node.name}`).next();
    clock.addJitter(fault.amplitudeMicros, fault.intervalMicros ?? DEFAULT_INTERVAL, fault.clock ?? 'both', key);
  },
};
