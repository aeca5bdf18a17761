import { describe, expect, it } from 'vitest';
import { runSeed, SECOND, type Scenario } from '@barksim/sim-core';
import { raftKit } from '../src/entries/raft.ts';
import {
  always,
  at,
  defineScenario,
  eventually,
  linearizable,
  liveness,
  program,
  type ScenarioOptions,
} from '../src/index.ts';

const clock = program({
  start(node) {
    node.after(SECOND, 'tick');
    return { seconds: 0 };
  },
  timers: {
    tick(state, node) {
      state.seconds += 1;
      node.after(SECOND, 'tick');
    },
  },
});

function define(options: Partial<ScenarioOptions<any, any>>): Scenario {
  return defineScenario({ name: 'clock', nodes: { clock }, faults: [], ...options });
}

describe('the list of checks', () => {
  it('runs in order', () => {
    const checks = [always('first', () => false), always('second', () => false)];
    expect(runSeed(define({ checks }), '1').violations[0]!.property).toBe('first');
    expect(runSeed(define({ checks: checks.toReversed() }), '1').violations[0]!.property).toBe('second');
  });

  it("can depend on a run's settings", () => {
    const scenario = define({
      settings: (random) => random.int(1, 9),
      checks: (second) => [at(second * SECOND + 1, 'late', () => false)],
    });
    for (const { plan, violations } of ['1', '2', '3'].map((seed) => runSeed(scenario, seed)))
      expect(violations).toMatchObject([{ property: 'late', atMicros: plan.settings * SECOND + 1 }]);
  });

  it("can't include eventually() for only some settings, because that changes how runs end", () => {
    const scenario = define({
      settings: () => true,
      checks: (waits) => (waits ? [eventually('done', () => true)] : []),
    });
    expect(() => runSeed(scenario, '1', { plan: { settings: false, faults: [] } })).toThrow('in only some runs');
  });

  it('counts checks separately even if they share a property', () => {
    const scenario = define({
      checks: [always('same', () => true), always({ name: 'same', expected: 'too' }, () => true)],
    });
    const alone = define({ checks: [always('same', () => true)] });
    const { same } = runSeed(alone, '1').tested.checks;
    expect(runSeed(scenario, '1').tested.checks).toEqual({ same, 'same #2': same });
  });
});

describe('a condition', () => {
  it('passed to at() sees the nodes at the given time, which can depend on when the faults end', () => {
    const count = (nodes: any): string => `${nodes.clock.state.seconds} ticks`;
    const seenAt = (time: Parameters<typeof at>[0]) => runSeed(define({ checks: [at(time, 'a', count)] }), '1');
    expect(seenAt('2500ms').violations).toMatchObject([{ seen: '2 ticks' }]);
    expect(seenAt(({ faultsEndMicros }) => faultsEndMicros + 1.5 * SECOND).violations).toMatchObject([
      { seen: '7 ticks' },
    ]);
  });

  it('can specify what was expected and when it applies', () => {
    const name = { name: 'a', expected: 'no tick' };
    expect(runSeed(define({ checks: [always(name, () => false)] }), '1').violations).toMatchObject([
      { property: 'a', expected: 'no tick' },
    ]);
    const never = define({ checks: [always({ ...name, applies: () => false }, () => false)] });
    expect(runSeed(never, '1')).toMatchObject({ verdict: 'pass', tested: { checks: { a: 0 } } });
  });
});

it('`faults.draw` receives the settings and can replace them', () => {
  const pause = { kind: 'pause', nodes: [0], at: 1, until: 2 } as const;
  const planOf = (draw: (streams: unknown, settings: number) => any) =>
    runSeed(define({ settings: () => 7, faults: { draw } }), '1').plan;
  expect(planOf((_streams, until) => [{ ...pause, until }])).toMatchObject({ settings: 7, faults: [{ until: 7 }] });
  expect(planOf((_streams, settings) => ({ settings: settings + 1, faults: [] })).settings).toBe(8);
});

it("the first line of the description is the scenario's summary", () => {
  expect(define({ description: 'a clock\nIt ticks.' }).summary).toBe('a clock');
});

const kit = raftKit({ group: 'clock', view: (state) => state });

it.each<[object, string]>([
  [{ always: {} }, "unknown option 'always' in defineScenario(); expected it in `checks`, such as checks: [always("],
  [{ properties: [] }, 'expected `checks`, such as checks: [linearizable()]'],
  [{ startDate: null }, '`startDate` in defineScenario() is null; expected a date from 1970'],
  [{ bugs: true }, '`bugs` in defineScenario() is true; expected programs by bug name'],
  [{ bugs: [{ id: 'a' }] }, '`bugs[0].programs` in defineScenario() is missing; expected a function'],
  [{ nodes: { notes: './notes.ts' }, workload: {} }, "invalid group notes: expected nodeProcess('./file.js')"],
  [{ until: '6s' }, 'did you mean faults.until?'],
  [{ clients: 2 }, "unknown option 'clients' in defineScenario(); expected a group in `nodes`"],
  [{ accept: {} }, "unknown option 'accept' in defineScenario(); did you mean rules.accept?"],
  [{ rules: { accept: { 'is small': '' } } }, 'expected a reason'],
  [{ rules: { disabled: [] } }, 'did you mean disable?'],
  [{ checks: { a: () => true } }, '`checks` is {"a":"[function]"}; expected a list'],
  [{ checks: linearizable() }, '`checks` in defineScenario() is a function; expected a list'],
  [{ checks: [() => true] }, '`checks[0]` is a function: expected a call'],
  [
    { checks: [kit, undefined] },
    "`checks[1]` is undefined: expected a check; import always() for `checks` from 'barksim'",
  ],
  [{ checks: [[kit]] }, 'is a list'],
  [{ checks: [always(true as never, 'a' as never)] }, 'invalid arguments to always(): expected a name and a function'],
  [{ checks: [kit, kit] }, 'more than one kit'],
  [{ checks: [liveness({ within: '1s' }), liveness({ within: '2s' })] }, 'more than one liveness()'],
])('the error for an invalid option shows the correct form: %#', (options, message) => {
  expect(() => define(options)).toThrow(message);
});
