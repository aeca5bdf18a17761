import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { MINUTE, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes, hasFeature } from '../fault-drawing.ts';

export interface ClockStepFault extends FaultWindow {
  readonly kind: 'clock-step';
  readonly nodes: readonly Target[];
  readonly stepMicros: Micros;
}

/** Keeps clock readings below 2^53, so that they stay exact. */
const CENTURY: Micros = 3_155_760_000_000_000;

export const clockStep: FaultDefinition<ClockStepFault> = {
  kind: 'clock-step',
  family: 'clocks',
  summary: 'wall clocks jump, and jump back at the end',
  source: 'Jepsen: clock bumps; a time server that corrects a clock at once',
  fields: [
    NODES_FIELD,
    {
      name: 'stepMicros',
      type: 'signed-micros',
      min: -CENTURY,
      max: CENTURY,
      description: 'size of the jump',
      details: 'negative: backward',
    },
  ],
  takesEffectImmediately: true,
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const nodes = drawNodes(drawing);
    const isHour = hasFeature(drawing.cluster, 'long-timeouts') && random.chance(300_000);
    const stepMicros = isHour ? -60 * MINUTE : random.int(-30 * SECOND, 30 * SECOND);
    return [{ kind: 'clock-step', nodes, stepMicros, at, until }];
  },
  applyToClock(fault, clock) {
    clock.addWallStep(fault.stepMicros);
  },
};
