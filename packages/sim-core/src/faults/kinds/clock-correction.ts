import type { FaultWindow, Target } from '../../values/fault-data.ts';
import { formatDuration, MILLISECOND, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { clockStep } from './clock-step.ts';

/** A `clock-step` that swarms draw without an end. */
export interface ClockCorrectionFault extends FaultWindow {
  readonly kind: 'clock-correction';
  readonly nodes: readonly Target[];
  readonly stepMicros: Micros;
}

const LONGEST_STEP: Micros = 30 * SECOND;

export const clockCorrection: FaultDefinition<ClockCorrectionFault> = {
  kind: 'clock-correction',
  family: 'clocks',
  summary: 'wall clocks jump forward or back, and keep the new time',
  source: 'ntpd steps a clock that is off by more than 128 ms (RFC 5905, section 11.3)',
  fields: clockStep.fields,
  needs: 'dates',
  takesEffectImmediately: true,
  frequency: 'often',
  isDrawnOnce: true,
  draw({ random, cluster: { servers, dateReaders = servers, endMicros }, at }) {
    if (dateReaders.length === 0) return [];
    // A correct program waits longer for a stored deadline, by as much as the step. The run must leave it that time.
    const longestMillis = Math.ceil(Math.min(LONGEST_STEP, endMicros / 3) / MILLISECOND);
    // Most bugs that a short step shows, the longest one shows too.
    const millis = random.chance(600_000) ? longestMillis : random.int(Math.ceil(longestMillis / 10), longestMillis);
    const stepMicros = random.pick([-1, 1]) * millis * MILLISECOND;
    return [{ kind: 'clock-correction', nodes: [random.pick(dateReaders)], stepMicros, at }];
  },
  inWords: ({ nodes, stepMicros }, namesOf) =>
    `the wall clock of ${namesOf(nodes)} is set ${stepMicros < 0 ? 'back' : 'forward'} by ${formatDuration(Math.abs(stepMicros))}`,
  applyToClock: (fault, clock) => clock.addWallStep(fault.stepMicros),
};
