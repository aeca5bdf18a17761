/** The progress display during runs that take long. */
import { PassThrough } from 'node:stream';
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import { announcePreparation } from '@barksim/sim-core/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { defineScenario, eventually, program, runSeed } from '../../../src/index.ts';
import { createProgress, withProgress, withRunProgress } from '../../../src/output/progress.ts';
import { createTerminal, type Terminal } from '../../../src/output/terminal.ts';

/** Is idle for the usual 10 seconds, and then has 2,000 events per second. */
const busy = program({
  start(node) {
    node.after(10 * SECOND, 'tick');
    return { ticks: 0 };
  },
  timers: {
    tick(state, node) {
      state.ticks += 1;
      node.after(MILLISECOND / 2, 'tick');
    },
  },
});

const scenario = defineScenario({
  name: 'busy',
  nodes: { busy },
  faults: [],
  checks: [eventually('never', () => false)],
});

afterEach(() => void vi.restoreAllMocks());

/** Returns a terminal and its standard error so far. From now on, each reading of the clock takes a minute. */
function slowTerminal(isTTY: boolean): [Terminal, () => string] {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 60_000));
  const stream = Object.assign(new PassThrough(), { isTTY, columns: 120 });
  const streams = { stdin: stream, stdout: stream, stderr: stream } as unknown as typeof process;
  return [createTerminal(streams, {}, 'barksim'), () => String(stream.read())];
}

it.each([true, false])('a long run shows its position, with isTTY %s', async (isTTY) => {
  const [terminal, written] = slowTerminal(isTTY);
  await withRunProgress(terminal, 'running', () => runSeed(scenario, '1'));
  expect(written()).toMatch(/running,? +event 65,536 at 42\.\d+s, waiting for never/);
});

it.each([true, false])('a slow preparation is shown once, before it blocks, with isTTY %s', async (isTTY) => {
  const [terminal, written] = slowTerminal(isTTY);
  await withRunProgress(terminal, 'running', async () => {
    announcePreparation(`building ${isTTY}`);
    announcePreparation(`building ${isTTY}`);
    expect(written()).toBe(`building ${isTTY}\n`);
  });
});

it('a campaign shows that it is alive before its first seed has ended', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const [terminal, written] = slowTerminal(false);
  const display = createProgress(terminal, { seeds: 10, timeBudgetMillis: undefined, hasFirstRun: true });
  await withProgress(display, async () => void vi.advanceTimersByTime(1_000)).finally(() => vi.useRealTimers());
  expect(written()).toBe('running without faults, 60s\n');
});

it('a campaign estimates the rest of its trials from the time of trials alone', async () => {
  const [terminal, written] = slowTerminal(false);
  const counts = { namedRun: 2, namedCount: 20, seedsRun: 0, failures: 0 };
  await withProgress(createProgress(terminal, { seeds: 10, timeBudgetMillis: undefined }), async (show) =>
    show({ ...counts, stage: 'named', stageMillis: 20_000, wallMillis: 60_000 }),
  );
  expect(written()).toBe('2 of 20 trials before the seeds, 0 failures, 60s, about 3 min left\n');
});
