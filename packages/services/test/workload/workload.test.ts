/** Tests the `setup`, `workload` and `finalCheck` options, and runs that end automatically. */
import { describe, expect, it, vi } from 'vitest';
import { always, defineScenario, eventually, program } from '@barksim/authoring';
import { withStory } from '@barksim/debugger';
import { findRunGaps, replayFailure, shrinkFailure } from '@barksim/fuzzer';
import { nodeProcess } from '@barksim/services';
import {
  callFromEventLoop,
  failureOf,
  learnAndDraw,
  MINUTE,
  NO_FAULTS,
  runSeed,
  SECOND,
  Timeline,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { MAX_WAITING_WORK } from '@barksim/sim-core/internal';
import { searchSeeds, SLOW } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { runScript } from '../../../debugger/test/support/debug-script.ts';
import * as scenarios from '../fixtures/workload/store.sim.ts';

const run = (scenario: Scenario, seed = '1', options: RunOptions = {}): Promise<RunReport> =>
  callFromEventLoop(() => runSeed(scenario, seed, options));

const violationOf = async (scenario: Scenario, seed?: string) => (await run(scenario, seed)).violations[0];

async function gapsOf(scenario: Scenario): Promise<string[]> {
  const report = await run(scenario, NO_FAULTS);
  const runAgain = (options: RunOptions) => runSeed(scenario, NO_FAULTS, options);
  return callFromEventLoop(() => findRunGaps(scenario, report, runAgain).map(({ text }) => text));
}

const nodes = { store: nodeProcess('test/fixtures/workload/store.mjs') };

describe('a workload', () => {
  it('starts after the setup, which waits for the servers and runs without faults', SLOW, async () => {
    for (const seed of ['1', '2', '3', '4']) {
      const { verdict, tested, plan } = await run(scenarios.healthy, seed);
      expect([verdict, tested.checks['setup'], tested.checks['finalCheck']]).toEqual(['pass', 1, 1]);
      expect(plan.faults.filter(({ at }) => at < 1.5 * SECOND)).toEqual([]);
    }
  });

  it('waits for a fault in the first boot, and fails if the setup then fails', async () => {
    const { violations } = await run(scenarios.brokenAtBoot);
    expect(violations).toMatchObject([{ property: 'setup', atMicros: expect.toSatisfy((at) => at > 5 * SECOND) }]);
  });

  it('finds no dead connections after a power loss in the first boot', async () => {
    const { verdict, remarks, affectedCalls } = await run(scenarios.withWorker);
    expect([verdict, remarks, affectedCalls.length]).toEqual(['pass', [], 1]);
  });

  it('delays listed faults that would start before it', async () => {
    const { plan, faultsFired } = await run(scenarios.earlyFaults);
    const { at } = plan.faults[0]!;
    expect(faultsFired).toHaveLength(2);
    expect(plan.faults).toMatchObject([{ until: at + SECOND }, { at: at + 2 * SECOND }]);
  });

  it('runs in a process that faults never stop', SLOW, async () => {
    const { plan } = await run(scenarios.healthy, NO_FAULTS);
    const faults = [{ kind: 'crash', nodes: [1], at: 4 * SECOND, until: 5 * SECOND }] as const;
    expect(await run(scenarios.healthy, '1', { plan: { ...plan, faults } })).toMatchObject({
      verdict: 'pass',
      faultsFired: [],
    });
  });

  it('finds a race, and shrinks it to two steps', SLOW, async () => {
    const report = await searchSeeds(
      (seed) => run(scenarios.racy, seed),
      ({ verdict }) => verdict === 'violation',
    );
    expect(report.violations[0]!.seen).toMatch(/^AssertionError: \d+ is given twice \(.*store\.sim\.ts:\d+\)$/);
    const shrunk = await shrinkFailure(scenarios.racy, failureOf(scenarios.racy, report)!, { maxEvents: 60_000 });
    expect(shrunk!.plan.workload!.steps.map(({ name }) => name)).toEqual(['count', 'count']);
  });

  it('continues past a hanging step, and reports it at the end', async () => {
    const { violations, tested } = await run(scenarios.hanging);
    expect(violations).toMatchObject([{ title: 'steps/end: the step maybeHang never ends' }]);
    expect(tested.steps!['maybeHang']!.outcomes!['ok']).toBeGreaterThan(0);
  });

  it('reaches the final check despite a hanging step, and reports the wrong data', SLOW, async () => {
    expect(await violationOf(scenarios.hangingAndWrong)).toMatchObject({ property: 'finalCheck' });
  });

  it('shrinks a hang to its step', SLOW, async () => {
    const shrunk = await shrinkFailure(scenarios.hanging, failureOf(scenarios.hanging, await run(scenarios.hanging))!);
    expect([shrunk!.violation.property, shrunk!.plan.workload!.steps.length]).toEqual(['steps/end', 1]);
  });

  it('shows the line where a hanging step is waiting', SLOW, async () => {
    const failure = failureOf(scenarios.hanging, await run(scenarios.hanging))!;
    const { story } = await callFromEventLoop(() => withStory(scenarios.hanging, failure));
    expect(story!.lines.at(-1)!.text).toMatch(/the step maybeHang \(id\d+\) is still waiting at .*store\.sim\.ts:\d+$/);
  });

  it('does not pass if a step never succeeds without faults', SLOW, async () => {
    expect(await gapsOf(scenarios.unavailable)).toEqual(
      expect.arrayContaining([
        expect.stringMatching(
          /^The step 'wrongPort' fails without any fault: TypeError: fetch failed: .* 10\.0\.0\.1:81\b/,
        ),
        expect.stringContaining("'wrongPath' requests POST store/unknown, which never succeeds (status 503)."),
        "The step 'nothing' never succeeds (skipped: 2).",
      ]),
    );
  });

  it('waits until a node says that it is ready', SLOW, async () => {
    expect((await run(scenarios.warming)).verdict).toBe('pass');
  });

  it.each([
    ['address', scenarios.notReady, 'which returns status 503'],
    [
      'port',
      scenarios.readyElsewhere,
      'is set to port 8080, which never accepts connections, even without faults. store listens on 80.',
    ],
  ])('rejects a `ready` option with the wrong %s', SLOW, async (_, scenario, message) => {
    await expect(run(scenario)).rejects.toMatchObject({
      name: 'ScenarioError',
      message: expect.stringContaining(message),
    });
  });

  it('rejects a plan with an unknown step', async () => {
    const steps = [{ name: 'insert', number: 1, client: 1, atMicros: 0, seed: 1 }];
    const plan = { settings: null, faults: [], workload: { ports: {}, stepLimitMicros: SECOND, steps } };
    await expect(run(scenarios.wrapped, '1', { plan })).rejects.toThrow(
      "unknown step 'insert' in the plan: expected one of add; if you renamed the step, rename it in the file too",
    );
  });

  it('sees only the environment that the scenario gives it', SLOW, async () => {
    expect((await run(scenarios.withEnvironment)).verdict).toBe('pass');
  });

  it('does not pass if a server exits without faults, even after most of the steps', SLOW, async () => {
    expect(await gapsOf(scenarios.quitting)).toEqual([
      expect.stringMatching(/^store stops serving during the run \(2xx: 14, .*store has exited\.$/),
    ]);
  });

  it('repeats a failed step to show that the service does not recover', SLOW, async () => {
    const { plan } = await run(scenarios.fragile);
    const faults = [{ kind: 'kill', nodes: [0], at: 3.2 * SECOND, until: 3.3 * SECOND }] as const;
    expect((await run(scenarios.fragile, '1', { plan: { ...plan, faults } })).violations[0]).toMatchObject({
      property: 'process/recovers',
      seen: expect.stringContaining('store answers every POST /add request with status 500'),
    });
  });

  it.each([
    [
      'a programming error',
      scenarios.misspelled,
      'step read',
      /^TypeError: Cannot read properties of undefined .*store\.sim\.ts:\d+\)$/,
    ],
    ['a body that fetch cannot decode', scenarios.undecodable, 'step add', /^TypeError: terminated/],
    ['an unawaited promise', scenarios.rejecting, 'workload', /^Error: nobody waits/],
    ['a final check that returns false', scenarios.falseCheck, 'finalCheck', /^it returns false/],
    ['false among the results of a final check', scenarios.listOfResults, 'finalCheck', /list that contains false/],
    ['an assertion that fails inside attempt', scenarios.assertingInAttempt, 'step add', /^AssertionError/],
    ['an error in the setup', scenarios.badSetup, 'setup', /^TypeError: fetch failed: .*ECONNREFUSED/],
  ] as const)('reports %s', SLOW, async (_what, scenario, property, seen) => {
    expect(await violationOf(scenario)).toMatchObject({ property, seen: expect.stringMatching(seen) });
  });
});

describe('a step', () => {
  /** Runs one step while the store is down. */
  async function runInOutage(scenario: Scenario, kind: 'kill' | 'pause' = 'kill'): Promise<RunReport> {
    const { drawsNoFaults: _drawsNoFaults, ...plan } = (await run(scenario, NO_FAULTS)).plan;
    const steps = [{ name: 'add', number: 1, client: 1, atMicros: 4 * SECOND, seed: 0 }];
    const faults = [{ kind, nodes: [0], at: 3.5 * SECOND, until: 4.5 * SECOND }];
    const { isSelfPaced: _isSelfPaced, ...workload } = { ...plan.workload!, steps };
    return run(scenario, '1', { plan: { ...plan, workload, faults, faultsEndMicros: 8 * SECOND }, trace() {} });
  }

  it('that returns is ok, but false gets a warning', SLOW, async () => {
    const { verdict, tested } = await run(scenarios.nullStep);
    expect([verdict, Object.keys(tested.steps!['add']!.outcomes!)]).toEqual(['pass', ['ok']]);
    expect(await run(scenarios.falseStep)).toMatchObject({
      verdict: 'pass',
      remarks: [{ title: 'steps/succeed: the step add returns false' }],
    });
  });

  it('that hangs is reported, even if an earlier hang is accepted', SLOW, async () => {
    const { violations } = await run(scenarios.twoHangs);
    expect(violations.map(({ title }) => title)).toEqual(['steps/end: the step second never ends']);
  });

  it.each([
    ['a fetch network error', scenarios.fetching, 'TypeError: fetch failed, from Error: connect ECONNREFUSED *'],
    ['a rejection inside attempt', scenarios.wrapped, 'Error: connect ECONNREFUSED *'],
  ])('that ends with %s is unknown, and the run lists the error', async (_what, scenario, error) => {
    const { verdict, tested } = await runInOutage(scenario);
    expect([verdict, tested.steps!['add']]).toEqual(['pass', { outcomes: { unknown: 1 }, errors: { [error]: 1 } }]);
  });

  it('gets a warning if attempt() hides a 4xx status', SLOW, async () => {
    const { remarks } = await runInOutage(scenarios.excusing, 'pause');
    expect(remarks).toMatchObject([{ kind: 'warning', title: expect.stringContaining('an error after status 404') }]);
  });

  it('whose signal times out is unknown', SLOW, async () => {
    const { verdict, tested } = await runInOutage(scenarios.impatientFetch, 'pause');
    expect([verdict, tested.steps!['add']!.outcomes]).toEqual(['pass', { unknown: 1 }]);
  });

  it.each([
    ['a forgotten attempt', scenarios.unwrapped, 'wrap it: attempt(() =>'],
    [
      'an error that wraps a network error',
      scenarios.rewrapped,
      'This error wraps another that is expected under faults',
    ],
  ])('fails with %s, and the violation suggests the fix', SLOW, async (_what, scenario, fix) => {
    expect((await runInOutage(scenario)).violations).toMatchObject([
      { property: 'step add', expected: expect.stringContaining(fix) },
    ]);
  });
});

describe('a final check', () => {
  it('can return an object, but not a number', SLOW, async () => {
    expect((await run(scenarios.lastResponse)).verdict).toBe('pass');
    await expect(run(scenarios.counting)).rejects.toThrow("the check 'finalCheck' returned 0");
  });

  it('passes if the system is only slow, and the run says how slow', SLOW, async () => {
    const { verdict, coverage, simulatedMicros, fingerprint } = await run(scenarios.slow);
    expect(verdict).toBe('pass');
    expect(Object.keys(coverage)).toContainEqual(expect.stringMatching(/^recovered\/[345]\ds\/finalCheck$/));
    const timeline = await callFromEventLoop(() => new Timeline(scenarios.slow, '1'));
    expect([timeline.endMicros, timeline.fingerprint]).toEqual([simulatedMicros, fingerprint]);
  });

  it('fails if the system is slower than `recoversWithin`', async () => {
    expect((await violationOf(scenarios.tooSlow))!.seen).toMatch(
      /is not ready .*too slow or stuck: still failing after 20s/,
    );
  });

  it('fails as of its first failed attempt if the system is stuck, and fails again on replay', SLOW, async () => {
    const report = await run(scenarios.stuck);
    expect(report.violations[0]!.seen).toMatch(/id1 is not ready \(.*store\.sim\.ts:\d+\) \(still failing after 6m/);
    expect(report.simulatedMicros - report.violations[0]!.atMicros).toBeGreaterThan(5 * MINUTE);
    const replay = await callFromEventLoop(() => replayFailure(scenarios.stuck, failureOf(scenarios.stuck, report)!));
    expect([replay.outcome, replay.isSameRun]).toEqual(['reproduced', true]);
  });

  it('has a story that shows the step mentioned in the assertion', SLOW, async () => {
    const failure = failureOf(scenarios.tooSlow, await run(scenarios.tooSlow))!;
    const { story } = await callFromEventLoop(() => withStory(scenarios.tooSlow, failure));
    expect(story!.lines.map(({ text }) => text).join('\n')).toMatch(
      /test calls store: POST \/add id1 \(.*store\.sim\.ts:\d+\) -> 200 OK/,
    );
  });

  it('is explained in the debugger without its retries', SLOW, async () => {
    const { transcript } = await runScript({ scenario: scenarios.stuck, seed: '1' }, ['violation', 'why', 'calls']);
    expect(transcript).toMatch(
      /deadline finalCheck\nthe events that led to it\n.* test <- store [^]*\nWhat happened\n/,
    );
    expect(transcript).toMatch(/\n> c\d+ .*\n {2}and \d\d+ after the violation/);
  });

  it('must return', SLOW, async () => {
    expect(await violationOf(scenarios.endless)).toMatchObject({
      title: 'steps/end: the final check never ends',
      seen: expect.stringMatching(/^the final check has not returned \(still/),
    });
  });

  it('that hangs is reported after its cause, and both can be accepted', SLOW, async () => {
    const { violations } = await run(scenarios.unanswered);
    expect(violations.map(({ property }) => property)).toEqual(['process/answers', 'steps/end']);
    expect((await run(scenarios.knownUnanswered)).verdict).toBe('pass');
  });

  it('is skipped if the run is cut short before it passes', SLOW, async () => {
    const { verdict, simulatedMicros, tested } = await run(scenarios.slow, '1', { untilMicros: 20 * SECOND });
    expect([verdict, simulatedMicros, tested.skipped]).toEqual(['inconclusive', 20 * SECOND, { finalCheck: 1 }]);
  });
});

describe("a test's file", () => {
  it('is a *.sim.* module', async () => {
    const inline = async () => run(defineScenario({ name: 'inline', nodes, workload: { read() {} } }));
    await expect(inline()).rejects.toThrow('needs its own module');
  });

  it('must define the same scenario when reloaded', SLOW, async () => {
    await expect(run(scenarios.renamed)).rejects.toThrow(/runs again inside the simulation.*does not define 'renamed/);
  });
});

describe('defineScenario', () => {
  const seen: string[] = [];
  const workload = { add: () => seen.push('x') };

  it.each([
    [{ workload: async () => {} }, '`workload` in defineScenario() is a function; expected steps by name'],
    [{ workload, duration: '5s' }, 'ends automatically, so it cannot use `duration`'],
    [
      { workload: { ...workload, finalCheck: () => false } },
      '`workload` in defineScenario() has the key "finalCheck"; ' +
        'expected a step name: `setup` and `finalCheck` go outside `workload`',
    ],
    [{ rules: { disable: ['steps/succeed:ad'] } }, "unknown step 'ad' in the `rules.disable` entry 'steps/succeed:ad'"],
    [{ faults: { on: ['test'] } }, "unknown group 'test' in `faults.on`"],
    [{ workload, test: { clients: 0 } }, '`test.clients` in defineScenario() is 0; expected an integer >= 1'],
    [
      { workload, checks: [eventually('few', () => seen.length < 5)] },
      'eventually() in `checks` runs outside of the simulation',
    ],
    [{ workload, clients: 2 }, 'did you mean test.clients?'],
    [{ workload, nodes: { test: nodes.store } }, "the group name 'test' is reserved"],
    [
      { workload, nodes: { idle: program({ start: () => ({}) }) } },
      'Options for services, such as `workload` and `test`, need a nodeProcess()',
    ],
  ])('rejects mistake %#', (options, message) => {
    expect(() => scenarios.store('mistake', options as never)).toThrow(message);
  });

  it('rejects a condition combined with a workload, even if only later runs have it', () => {
    let isDefined = false;
    const scenario = scenarios.store('mistake', {
      settings: () => ({ isChecked: isDefined }),
      workload,
      checks: ({ isChecked }) => (isChecked ? [always('few', () => seen.length < 5)] : []),
    });
    isDefined = true;
    expect(() => learnAndDraw(scenario, '1')).toThrow('always() in `checks` runs outside of the simulation');
  });
});

it('the profile waits for an expensive setup to finish if `recoversWithin` allows it', SLOW, async () => {
  vi.spyOn(MAX_WAITING_WORK, 'inRealms', 'get').mockReturnValue(100);
  expect((await run(scenarios.busySetup)).verdict).toBe('pass');
  const { pace } = scenarios.busySetup.learning!.profile as { pace?: { readyMicros: number } };
  expect(pace!.readyMicros).toBeGreaterThanOrEqual(MINUTE);
});
