import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import { IdleSample, measureElectionTimeout } from '../../src/profile/election-timeout.ts';

const MEMBERS = [0, 1, 2];

/** Node 1 leads, and the others probe each other. Node 0 takes over once the leader has been down for this long. */
function profilingRunOf(timeoutMicros: number): any {
  let crashMicros = Infinity;
  const run = {
    nowMicros: 0,
    eventNode: 0,
    view: { handledFrom: 0 },
    crash: (node: number) => (crashMicros = node === 1 ? run.nowMicros : Infinity),
    runUntil(untilMicros: number, isDone: () => boolean) {
      while (run.nowMicros < untilMicros) {
        run.nowMicros += 50 * MILLISECOND;
        const isProbe = run.nowMicros % SECOND === 0;
        run.view.handledFrom = isProbe || run.nowMicros >= crashMicros + timeoutMicros ? 0 : 1;
        run.eventNode = run.nowMicros % (100 * MILLISECOND) === 0 ? 2 : 0;
        if (isDone()) return;
      }
    },
  };
  return run;
}

it('measures the election timeout up to the takeover, ignoring probes between followers', () => {
  expect(measureElectionTimeout(profilingRunOf(2.7 * SECOND), MEMBERS, new IdleSample())).toBe(2.7 * SECOND);
  expect(measureElectionTimeout(profilingRunOf(Infinity), MEMBERS, new IdleSample())).toBeUndefined();
});
