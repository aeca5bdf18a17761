import { performance } from 'node:perf_hooks';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { defineScenario, eventually, program } from '@barksim/authoring';
import { MILLISECOND, runSeed } from '@barksim/sim-core';
import { announcePreparation } from '@barksim/sim-core/internal';
import {
  createHarmProgress,
  createPageProgress,
  createProgress,
  createSearchProgress,
  createShrinkProgress,
  withProgress,
  withRunProgress,
  type ProgressDisplay,
} from '../../src/output/progress.ts';
import type { Terminal } from '../../src/output/terminal.ts';
import { take, terminalWith } from '../support/made-up-results.ts';

const GOAL = { seeds: 100, timeBudgetMillis: undefined };
const PROGRESS = {
  stage: 'numbered',
  stageMillis: 3_000,
  wallMillis: 4_000,
  seedsRun: 25,
  failures: 1,
};

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'], now: 1_000_000 });
  vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
});
afterEach(() => void vi.useRealTimers());

/** Returns what one update prints after four seconds. */
function show(terminal: Terminal, display: ProgressDisplay<never>, progress: object): string {
  vi.setSystemTime(Date.now() + 4_000);
  display.update(progress as never);
  display.end();
  expect(take(terminal.output)).toBe('');
  return take(terminal.errors);
}

it.each([
  ['25 of 100 seeds, 1 failure, 4s, about 9s left', {}, {}],
  ['25 of 10,000 seeds, 1 failure, 4s, about 20 min left', { seeds: 10_000 }, {}],
  ['25 seeds, 1 failure, 4s, about 6s left', { seeds: undefined, timeBudgetMillis: 10_000 }, {}],
  ['0 of 100 seeds, 1 failure, 4s', {}, { seedsRun: 0 }],
  ['1 of 100 seeds, 1 failure, 4s', {}, { seedsRun: 1 }],
  ['25 of 100 seeds, 1 failure, 4s', { mayEndEarly: true }, {}],
  ['100 of 100 seeds, 1 failure, 4s', {}, { seedsRun: 100 }],
  ['3 of 5 trials before the seeds, 1 failure, 4s, about 2s left', {}, { stage: 'named', namedRun: 3, namedCount: 5 }],
  ['0 of 8 trials after the seeds, 1 failure, 4s', { seeds: 25 }, { stage: 'named', namedRun: 0, namedCount: 8 }],
  ['finding out what each request writes, 4s', {}, { stage: 'listing' }],
])('logs the line "%s"', (line, goal, progress) => {
  const terminal = terminalWith();
  expect(show(terminal, createProgress(terminal, { ...GOAL, ...goal }), { ...PROGRESS, ...progress })).toBe(
    `${line}\n`,
  );
});

it.each<[string, (terminal: Terminal) => ProgressDisplay<never>, object]>([
  ['25%  25 of 100 seeds  1 failure  9s left', (terminal) => createProgress(terminal, GOAL), PROGRESS],
  ['\u001B[1G  looking for harm  5 runs  4s\u001B', createHarmProgress, { runs: 5 }],
  [
    '\u001B[1G  shrinking: down to 9 events  2 runs tried',
    createShrinkProgress,
    { smallestEvents: 9, runs: 2, events: 5, maxEvents: 10 },
  ],
  ['50%  10 states  event 3', (terminal) => createSearchProgress(terminal, 100), { states: 10, searched: 5, depth: 3 }],
  [
    ' 0%  building the HTML page (seed 1)  loading  4s',
    (terminal) => createPageProgress(terminal, 4),
    { run: 'Seed 1', step: 'loading' },
  ],
])('shows a bar with %j in a terminal', (text, create, progress) => {
  const terminal = terminalWith({ isTTY: true, columns: 120 });
  expect(show(terminal, create(terminal), progress)).toContain(text);
});

it('logs the first line after 2 seconds, then one every 10 seconds', async () => {
  const terminal = terminalWith();
  await withProgress(createHarmProgress(terminal), async (update) => {
    for (let runs = 1; runs < 25; runs += 1) {
      vi.advanceTimersByTime(1_000);
      update({ runs });
    }
  });
  expect(take(terminal.errors).match(/\d+s$/gm)).toEqual(['2s', '12s', '22s']);
});

it('a stage without updates is shown after 30 seconds, until it ends', async () => {
  const terminal = terminalWith();
  await withProgress(createProgress(terminal, { ...GOAL, hasFirstRun: true }), async () =>
    vi.advanceTimersByTime(35_000),
  );
  vi.advanceTimersByTime(60_000);
  expect(take(terminal.errors)).toBe('running without faults, 30s\n');
});

it.each([true, false])('each command announces a setup step once before blocking, with isTTY %s', async (isTTY) => {
  for (const terminal of [terminalWith({ isTTY }), terminalWith({ isTTY })]) {
    await withRunProgress(terminal, 'running', async () => {
      announcePreparation('building');
      announcePreparation('building');
      expect(take(terminal.errors)).toBe('building\n');
    });
  }
});

it.each([true, false])('a long run shows its position, with isTTY %s', async (isTTY) => {
  // This program idles for the default 10 seconds, then produces 2,000 events per second.
  const busy = program({
    start: (node) => node.after('10s', 'tick'),
    timers: { tick: (_state, node) => node.after(MILLISECOND / 2, 'tick') },
  });
  const checks = [eventually('never', () => false)];
  const terminal = terminalWith({ isTTY, columns: 120 });
  await withRunProgress(terminal, 'running', async () => {
    vi.setSystemTime(Date.now() + 60_000);
    runSeed(defineScenario({ name: 'busy', nodes: { busy }, faults: [], checks }), '1');
  });
  expect(take(terminal.errors)).toMatch(/running,? +event 65,536 at 42\.\d+s, waiting for never/);
});
