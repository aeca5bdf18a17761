/** The `console` of a simulated process. Its output goes to the trace. */
import { Console } from 'node:console';
import { format } from 'node:util';
import { currentStack, locateCaller } from '../source-positions.ts';
import type { Guest } from './guest.ts';

export function createConsole(guest: Guest): Console {
  const { stdout, stderr } = guest.process;
  const console = new Console({ stdout, stderr });
  // Node's own timers of the console read a real clock.
  const startedAt = new Map<string, number>();
  const elapsed = (label: string): string =>
    `${label}: ${(guest.clock.monotonicMicros() - startedAt.get(label)!) / 1_000}ms`;
  const timeLog = (label = 'default', ...details: unknown[]): void => {
    if (startedAt.has(label)) stdout.write(format(elapsed(label), ...details));
  };
  const printAssertion = console.assert;
  return Object.assign(console, {
    assert(condition?: boolean, ...details: unknown[]) {
      printAssertion(condition, ...details);
      if (!condition)
        guest.listener.onAssertionFailed?.(
          `${format('Assertion failed', ...details)} (${locateCaller(currentStack())})`,
        );
    },
    time(label = 'default') {
      startedAt.set(label, guest.clock.monotonicMicros());
    },
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      startedAt.delete(label);
    },
  });
}
