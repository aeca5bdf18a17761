/** The `console` of a simulated process. Its output goes to the trace. */
import { Console as RealConsole } from 'node:console';
import { format } from 'node:util';
import { currentStack, locateCaller } from '../source-positions.ts';
import type { Guest } from './guest.ts';

export function createConsole(guest: Guest): globalThis.Console {
  /** Overrides the timing methods, because Node's versions read the real clock. */
  class Console extends RealConsole {
    readonly #startMicros = new Map<string, number>();

    override time(label = 'default'): void {
      this.#startMicros.set(label, guest.clock.monotonicMicros());
    }

    override timeLog(label = 'default', ...details: unknown[]): void {
      const startMicros = this.#startMicros.get(label);
      if (startMicros === undefined) return;
      this.log(`${label}: ${(guest.clock.monotonicMicros() - startMicros) / 1_000}ms`, ...details);
    }

    override timeEnd(label = 'default'): void {
      this.timeLog(label);
      this.#startMicros.delete(label);
    }
  }

  const { stdout, stderr } = guest.process;
  const console = new Console({ stdout, stderr });
  const printAssertion = console.assert;
  return Object.assign(console, {
    assert(condition?: boolean, ...details: unknown[]) {
      printAssertion(condition, ...details);
      if (!condition)
        guest.listener.onAssertionFailed?.(
          `${format('Assertion failed', ...details)} (${locateCaller(currentStack())})`,
        );
    },
    Console,
    // As in Node.js without an inspector.
    createTask: (_name: string) => ({ run: (task: () => unknown) => task() }),
    profile() {},
    profileEnd() {},
    timeStamp() {},
  });
}
