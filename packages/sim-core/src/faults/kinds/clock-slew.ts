import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** A time daemon corrects clocks in this way where a step would do harm. At the end, the clocks jump back. */
export interface ClockSlewFault extends FaultWindow {
  readonly kind: 'clock-slew';
  readonly nodes: readonly Target[];
  readonly slewMicros: Micros;
  /** Default: 500. */
  readonly ratePpm?: number;
}

/** The limit of adjtime and ntpd. */
const DEFAULT_RATE_PPM = 500;

export const clockSlew: FaultDefinition<ClockSlewFault> = {
  kind: 'clock-slew',
  family: 'clocks',
  summary: 'wall clocks gain or lose time gradually, up to a total',
  source: 'ntpd, adjtime(3): 500 parts per million; chronyd: up to 100,000 (maxslewrate)',
  fields: [
    NODES_FIELD,
    {
      name: 'slewMicros',
      type: 'signed-micros',
      min: -3_600_000_000,
      max: 3_600_000_000,
      description: 'total time that the wall clocks gain',
      details: 'negative: lose',
    },
    { name: 'ratePpm', type: 'ppm', min: 1, max: 500_000, default: DEFAULT_RATE_PPM, description: 'rate of the slew' },
  ],
  takesEffectImmediately: true,
  draw(drawing) {
    const { random, at, until } = drawing;
    return [{ kind: 'clock-slew', nodes: drawNodes(drawing), slewMicros: random.int(-SECOND, SECOND), at, until }];
  },
  applyToClock(fault, clock) {
    clock.addWallSlew(fault.at, fault.slewMicros, fault.ratePpm ?? DEFAULT_RATE_PPM);
  },
};
