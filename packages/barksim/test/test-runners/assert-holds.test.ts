import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ScenarioError, type Host, type Scenario } from '@barksim/sim-core';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { assertHolds, type SimulationOptions } from '../../src/test-runners/assert-holds.ts';
import { dice } from '../support/dice.ts';

let failures: string;

beforeEach(() => {
  failures = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-failures-'));
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  fs.rmSync(failures, { recursive: true });
});

/** Returns the error of a test that must fail. */
function errorOf(scenario: Scenario, options: SimulationOptions = {}): Promise<Error> {
  return assertHolds(scenario, { failures, shrink: { maxEvents: 200 }, ...options }).then(
    () => Promise.reject(new Error('the test passed')),
    (error: Error) => error,
  );
}

/** Returns the number of seeds that a test runs, not counting the run without faults. */
async function seedsRun(options: SimulationOptions = {}): Promise<number> {
  const seeds = new Set<number>();
  const scenario = dice();
  const counting: Scenario = {
    ...scenario,
    draw(streams) {
      seeds.add(streams.stream('identity').next());
      return scenario.draw(streams);
    },
  };
  await assertHolds(counting, options);
  return seeds.size - 1;
}

/** Returns a scenario that calls `onRoll` in seed 3, and in no other. */
function onlyInSeed3(onRoll: (roll: number, host: Host) => void): Scenario {
  return {
    ...dice(),
    draw: ({ seed }) => ({ settings: { isChosen: seed === '3' }, faults: [] }),
    build: (plan) => dice(plan.settings.isChosen ? { onRoll } : {}).build(plan),
  };
}

describe('a simulation test', () => {
  it('passes if all seeds pass and reach the required coverage', async () => {
    expect(await seedsRun({ seeds: 30, mustCover: ['dice/six'] })).toBe(30);
    expect(await seedsRun()).toBe(100);
  });

  it('fails if a seed violates a property; the message explains it and names the failure file', async () => {
    const { message, stack } = await errorOf(dice(), { bug: 'loaded' });
    const file = path.join(failures, 'dice.seed-0.bug-loaded.small.json');
    expect(message.replace(/fingerprint \w+/, 'fingerprint F')).toBe(
      `
dice fails with seed 0, the first of 100

Violated: dice/fair
  expected  a roll from 1 to 6
  seen      a roll of 7
  at        event 1, at 0.001000s of virtual time
  look at   event 1 on player, in its handler for the roll timer
  nodes     player
  run       dice, seed 0, bug loaded planted, fingerprint F
  size      1 event, 0 faults; not shortened by shrinking, which stopped at its event limit

What happened
> #1  0.001000s  player handles its roll timer: rolls 0 → 1

Nodes at that point
  player  rolls is 1

Replay: run this test again with BARKSIM_SEED=0
Shrink further: npx barksim shrink ${file.replace('.small', '')} --max-events 800
Debug:  npx barksim debug ${file}`.trim(),
    );
    expect(stack).toBe(`SimulationError: ${message}`);
    expect(fs.existsSync(file)).toBe(true);
  });

  it('stops at the first failing seed and reports how many passed', async () => {
    const scenario = onlyInSeed3((_roll, { probe }) => probe.always(false, 'dice/on-the-table', 'a die', 'none'));
    expect((await errorOf(scenario)).message).toMatch(/^dice fails with seed 3, after 3 of 100 seeds passed\n/);
  });

  it('shows the line of a handler that throws', async () => {
    const rollOffTheTable = (): never => {
      throw new TypeError('no die');
    };
    const { message, stack } = await errorOf(dice({ onRoll: rollOffTheTable }));
    expect(message).toContain('seen      TypeError: no die');
    expect(stack).toMatch(/\n\s+at \S*rollOffTheTable \(.*assert-holds\.test\.ts:\d+:\d+\)/);
  });

  it('fails if a seed cannot run', async () => {
    const build = (): never => {
      throw new RangeError('a cluster of size 0');
    };
    const { message } = await errorOf({ ...dice(), build });
    expect(message).toMatch(/^RangeError: a cluster of size 0 \(at assert-holds\.test\.ts:\d+\)$/);
  });

  it('reports the seed in which the scenario turns out to be invalid', async () => {
    const scenario = onlyInSeed3(() => {
      throw new ScenarioError('the view has no term', undefined);
    });
    expect((await errorOf(scenario)).message).toBe(
      'dice cannot run seed 3: the view has no term\n\nReplay: run this test again with BARKSIM_SEED=3',
    );
  });

  it('fails if a seed hangs, and shows the last event', SLOW, async () => {
    const waitForTwo = (_roll: number, { clock }: Host): void => {
      while (clock.monotonic() === 2_000);
    };
    const { message } = await errorOf(dice({ onRoll: waitForTwo }), { seedLimitMillis: 500 });
    expect(message).toContain('dice did not finish with seed no-faults: no result after 0.5 s of CPU time');
    expect(message).toContain('\n  #2  0.002000s  player  timer roll\n\nReplay: ');
  });

  it('fails if two runs of a seed differ', async () => {
    let rolls = 0;
    const leaky = dice({ onRoll: (_roll, host) => void host.after((rolls += 1), { type: 'roll' }) });
    expect((await errorOf(leaky)).message).toMatch(/^Nondeterminism: two runs of seed no-faults diverge at event 1/);
  });

  it('fails if no seed reached a mustCover entry', async () => {
    expect((await errorOf(dice(), { seeds: 20, mustCover: ['dice/six', 'dice/sixx', 'fault/crash'] })).message).toBe(
      `
dice ran 20 seeds, but none reached these mustCover entries:
  dice/sixx; did you mean dice/six?
  fault/crash`.trim(),
    );
  });

  it('fails if a check could not be decided, unless that is allowed', async () => {
    const undecided = dice({
      observer: (_view, report) => ({
        afterEvent() {},
        atTheEnd: () => report.inconclusive('dice/fair', 'the search ran out of its budget'),
        save: () => null,
        load() {},
      }),
    });
    const { message } = await errorOf(undecided, { seeds: 7 });
    expect(message).toMatch(
      /^dice ran 7 seeds without a violation, but the checks were inconclusive for 7 of them:\n {2}seed 0: /,
    );
    expect(message).toContain('the search ran out of its budget');
    await assertHolds(undecided, { seeds: 7, allowsUndecided: true });
  });

  it('can expect a violation, to show that a planted bug is found', async () => {
    await assertHolds(dice(), { bug: 'loaded', violates: 'dice/fair', failures });
    expect(fs.readdirSync(failures)).toEqual([]);
    expect((await errorOf(dice(), { seeds: 20, violates: 'dice/fair' })).message).toBe(
      'dice ran 20 seeds without a violation of dice/fair; expected at least one',
    );
    expect((await errorOf(dice(), { bug: 'loaded', violates: 'dice/other' })).message).toMatch(
      /^dice fails with seed 0\nThe test expects a violation of dice\/other\.\n\nViolated: dice\/fair/,
    );
  });

  it.each([
    [{ seed: 5 }, "unknown option 'seed' in the test; did you mean seeds or seedLimitMillis?"],
    [
      { mustCover: 'dice/six' },
      '`mustCover` in the test is "dice/six"; expected a list of names, such as [\'fault/crash\']',
    ],
    [{ violates: true }, '`violates` in the test is true; expected the name of a property'],
    [{ violates: 'dice/fair', mustCover: ['dice/six'] }, 'before `mustCover` is checked: write two tests'],
  ])('refuses the options %j', async (options, message) => {
    expect((await errorOf(dice(), options as SimulationOptions)).message).toContain(message);
  });

  it('refuses invalid arguments in one line', async () => {
    expect((await errorOf(undefined as unknown as Scenario)).stack).toBe(
      'SimulationError: the scenario is undefined; expected a scenario, such as the result of defineScenario()',
    );
    expect((await errorOf(dice(), { seeds: 0 })).stack).toBe(
      'SimulationError: `seeds` in the test is 0; expected an integer >= 1',
    );
    expect((await errorOf(dice(), { bug: 'laoded' })).stack).toBe(
      'SimulationError: unknown bug "laoded" for dice; did you mean loaded?',
    );
  });
});

describe('environment variables', () => {
  it('BARKSIM_SEED runs one seed, and says that mustCover was not checked', async () => {
    vi.stubEnv('BARKSIM_SEED', '17');
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    expect(await seedsRun({ mustCover: ['fault/crash'] })).toBe(1);
    expect(write.mock.calls).toEqual([
      ['barksim: dice ran only 1 of 100 seeds (BARKSIM_SEED is set); mustCover was not checked\n'],
    ]);
    expect((await errorOf(dice(), { bug: 'loaded' })).message).toMatch(/^dice fails with seed 17\n/);
  });

  it('BARKSIM_SEEDS sets the number or the range of seeds', async () => {
    vi.stubEnv('BARKSIM_SEEDS', '15');
    expect(await seedsRun()).toBe(15);
    vi.stubEnv('BARKSIM_SEEDS', '100..119');
    expect(await seedsRun()).toBe(20);
    expect((await errorOf(dice(), { bug: 'loaded' })).message).toMatch(/^dice fails with seed 100, the first of 20\n/);
  });

  it('BARKSIM_TIME limits the time instead of the number of seeds', async () => {
    vi.stubEnv('BARKSIM_TIME', '1us');
    expect(await seedsRun()).toBe(1);
  });

  it('fewer seeds do not excuse a missing violation or missing coverage', async () => {
    vi.stubEnv('BARKSIM_SEEDS', '2');
    expect((await errorOf(dice(), { violates: 'dice/fair' })).message).toBe(
      'dice ran only 2 of 100 seeds (BARKSIM_SEEDS is set) without a violation of dice/fair; expected at least one',
    );
    expect((await errorOf(dice(), { mustCover: ['fault/crash'] })).message).toContain('but none reached');
  });

  it('invalid values produce a single clear error', async () => {
    vi.stubEnv('BARKSIM_SEEDS', 'many');
    expect((await errorOf(dice())).message).toBe(
      'invalid BARKSIM_SEEDS "many": expected a number of seeds such as 2000, or a range such as 100..199',
    );
    vi.stubEnv('BARKSIM_SEED', '3');
    expect((await errorOf(dice())).message).toBe('BARKSIM_SEED and BARKSIM_SEEDS are both set; unset one of them');
    vi.stubEnv('BARKSIM_TIME', 'soon');
    expect((await errorOf(dice())).message).toMatch(/^invalid BARKSIM_TIME "soon": expected a duration/);
  });
});
