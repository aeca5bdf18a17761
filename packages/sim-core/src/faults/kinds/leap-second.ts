import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { SECOND } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** At the end, the wall clocks return to the time without the leap second. */
export interface LeapSecondFault extends FaultWindow {
  readonly kind: 'leap-second';
  readonly nodes: readonly Target[];
  /** Default: repeated. */
  readonly style?: 'repeated' | 'smeared';
  /** Default: inserted. */
  readonly second?: 'inserted' | 'deleted';
  /** Default: 12. */
  readonly smearPpm?: number;
}

/** Google's smear takes 24 hours: 11.6 parts per million. */
const DEFAULT_SMEAR_PPM = 12;

export const leapSecond: FaultDefinition<LeapSecondFault> = {
  kind: 'leap-second',
  family: 'clocks',
  summary: 'wall clocks repeat or skip a second, in one step or smeared',
  source:
    'leap seconds of June 2012 (Linux timers) and January 2017 (Cloudflare DNS: time ran backwards); Google: leap smear',
  fields: [
    NODES_FIELD,
    {
      name: 'style',
      type: 'choice',
      choices: ['repeated', 'smeared'],
      default: 'repeated',
      description: 'whether the clocks change in one step or gradually',
    },
    {
      name: 'second',
      type: 'choice',
      choices: ['inserted', 'deleted'],
      default: 'inserted',
      description: 'whether the clocks repeat a second or skip it',
    },
    {
      name: 'smearPpm',
      type: 'ppm',
      min: 1,
      max: 500_000,
      default: DEFAULT_SMEAR_PPM,
      description: 'how much slower smeared clocks run',
      details: 'faster for a deleted second',
    },
  ],
  takesEffectImmediately: true,
  draw(drawing) {
    const { random, at, until } = drawing;
    const style = random.pick(['repeated', 'smeared'] as const);
    const second = random.pick(['inserted', 'inserted', 'deleted'] as const);
    return [{ kind: 'leap-second', nodes: drawNodes(drawing), style, second, at, until }];
  },
  applyToClock(fault, clock) {
    const micros = fault.second === 'deleted' ? SECOND : -SECOND;
    if (fault.style === 'smeared') clock.addWallSlew(fault.at, micros, fault.smearPpm ?? DEFAULT_SMEAR_PPM);
    else clock.addWallStep(micros);
  },
};
