import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { CLOCK_FIELD, drawClock, type WithClock } from '../families/clocks.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** Programs keep running and handle messages. After the fault, the clocks stay behind. */
export interface ClockFreezeFault extends FaultWindow, WithClock {
  readonly kind: 'clock-freeze';
  readonly nodes: readonly Target[];
}

export const clockFreeze: FaultDefinition<ClockFreezeFault> = {
  kind: 'clock-freeze',
  family: 'clocks',
  summary: 'clocks stand still; timers do not fire while the monotonic clock is frozen',
  source:
    'virtual machines whose clock source stops under a busy or migrated host (VMware, Timekeeping in Virtual Machines)',
  fields: [NODES_FIELD, CLOCK_FIELD],
  takesEffectImmediately: true,
  draw(drawing) {
    const { at, until } = drawing;
    return [{ kind: 'clock-freeze', nodes: drawNodes(drawing), clock: drawClock(drawing), at, until }];
  },
  // Without timers, a node sends no heartbeats and retries nothing.
  impairs: ({ nodes, clock }) => (clock === 'wall' ? [] : nodes),
  applyToClock(fault, clock) {
    clock.addFreeze(fault.clock ?? 'both');
  },
};
