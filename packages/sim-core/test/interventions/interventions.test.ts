import { describe, expect, it } from 'vitest';
import { MILLISECOND, runSeed, SECOND, type Intervention, type Reseed, type TraceLine } from '../../src/index.ts';
import { loadWorld, saveWorld, WorldSource } from '../../src/internal.ts';
import { fired, hostOf, note, notes, received, scenarioOf, worldOf, type Setup } from '../support/inbox-worlds.ts';
import { ringScenario } from '../support/ring.ts';

const QUIET: Setup = { link: { delay: { kind: 'constant', micros: 100 } } };

/** n1 sends the notes `1` to `4` to n2 and to n3, one per millisecond. Returns what arrives. */
function deliver(interventions: readonly Intervention[], setup: Setup = QUIET): Record<'n2' | 'n3', string[]> {
  const world = worldOf(setup, '1', { interventions });
  for (const text of ['1', '2', '3', '4']) {
    hostOf(world, 0).send(1, note(text));
    hostOf(world, 0).send(2, note(text));
    world.runUntil(world.nowMicros + MILLISECOND);
  }
  world.runUntil(SECOND);
  return { n2: notes(world, 1), n3: notes(world, 2) };
}

const ALL = ['1', '2', '3', '4'];

describe('an intervention on a message', () => {
  it('drops only that message', () => {
    expect(deliver([{ on: 'n1>n2 Note #3', action: 'drop' }])).toEqual({ n2: ['1', '2', '4'], n3: ALL });
  });

  it('delays it', () => {
    const delayed: Intervention = { on: 'n1>n2 Note #1', action: 'delay', delayMicros: 2_500 };
    expect(deliver([delayed])).toEqual({ n2: ['2', '3', '1', '4'], n3: ALL });
  });

  it('duplicates it', () => {
    expect(deliver([{ on: 'n1>n3 Note #2', action: 'duplicate' }])).toEqual({ n2: ALL, n3: ['1', '2', '2', '3', '4'] });
  });

  it('counts messages that the network loses', () => {
    const partition = { kind: 'isolation', at: 0, until: 1_500, nodes: [1] } as const;
    const arrived = deliver([{ on: 'n1>n2 Note #3', action: 'drop' }], { ...QUIET, faults: [partition] });
    expect(arrived.n2).toEqual(['4']);
  });

  it('is shown in the trace', () => {
    const lines: TraceLine[] = [];
    const interventions: Intervention[] = [{ on: 'n1>n2 Note #1', action: 'drop' }];
    const world = worldOf(QUIET, '1', { interventions, trace: (line) => lines.push(line) });
    hostOf(world, 0).send(1, note('1'));
    expect(lines.at(-1)).toMatchObject({ kind: 'drop', from: 'n1', to: 'n2', data: { reason: 'intervention' } });
  });
});

describe('the other messages on the link', () => {
  const unreliable: Setup = {
    link: { lossPpm: 100_000, duplicatePpm: 100_000, reorderPpm: 100_000, reorderWindowMicros: 5_000 },
  };

  /** n1 sends 300 notes to n2. Returns the arrival times of all notes except number 20. */
  function otherArrivals(interventions: readonly Intervention[]): unknown {
    const world = worldOf(unreliable, '1', { interventions });
    for (let text = 1; text <= 300; text += 1) {
      hostOf(world, 0).send(1, note(String(text)));
      world.runUntil(world.nowMicros + MILLISECOND);
    }
    return received(world, 1).filter(({ message }) => message.text !== '20');
  }

  it.each<Intervention>([
    { on: 'n1>n2 Note #20', action: 'drop' },
    { on: 'n1>n2 Note #20', action: 'duplicate' },
    { on: 'n1>n2 Note #20', action: 'delay', delayMicros: 50 * MILLISECOND },
  ])('keep their random numbers after "$action"', (intervention) => {
    expect(otherArrivals([intervention])).toEqual(otherArrivals([]));
  });
});

describe('a wildcard intervention', () => {
  it('drops all messages for a type, link or node', () => {
    expect(deliver([{ on: 'n1>n2 Note *', action: 'drop' }])).toEqual({ n2: [], n3: ALL });
    expect(deliver([{ on: 'n1>n2 Ping *', action: 'drop' }])).toEqual({ n2: ALL, n3: ALL });
    expect(deliver([{ on: 'n1>n3 *', action: 'drop' }])).toEqual({ n2: ALL, n3: [] });
    expect(deliver([{ on: 'n1 *', action: 'drop' }])).toEqual({ n2: [], n3: [] });
    expect(deliver([{ on: 'n3 *', action: 'drop' }])).toEqual({ n2: ALL, n3: [] });
  });

  it('does not affect a message that has its own intervention', () => {
    const second: Intervention = { on: 'n1>n2 Note #2', action: 'delay', delayMicros: 0 };
    expect(deliver([{ on: 'n1>n2 *', action: 'drop' }, second]).n2).toEqual(['2']);
  });
});

describe('an intervention on a timer', () => {
  /** Sets a 10 ms alarm three times, 100 ms apart. Returns the firing times in milliseconds. */
  function alarms(intervention: Intervention, setup: Setup = {}): number[] {
    const world = worldOf(setup, '1', { interventions: [intervention] });
    for (const at of [100, 200, 300]) {
      world.runUntil(at * MILLISECOND);
      hostOf(world, 0).after(10 * MILLISECOND, { type: 'Alarm' });
    }
    world.runUntil(SECOND);
    return fired(world, 0).map(({ atMicros }) => atMicros / MILLISECOND);
  }

  it('makes it fire immediately, later or never', () => {
    expect(alarms({ on: 'n1 timer Alarm #2', action: 'now' })).toEqual([110, 200, 310]);
    expect(alarms({ on: 'n1 timer Alarm #2', action: 'delay', delayMicros: 25 * MILLISECOND })).toEqual([
      110, 235, 310,
    ]);
    expect(alarms({ on: 'n1 timer Alarm #2', action: 'never' })).toEqual([110, 310]);
  });

  it("keeps it from firing even if the node's clock rate changes", () => {
    const faults = [
      { kind: 'clock-drift', driftPpm: -1_000_000, at: 220 * MILLISECOND, until: 230 * MILLISECOND, nodes: [0] },
      { kind: 'clock-drift', at: 240 * MILLISECOND, driftPpm: -100_000, nodes: [0] },
    ] as const;
    expect(alarms({ on: 'n1 timer Alarm #2', action: 'never' }, { faults })).toHaveLength(2);
  });

  it('counts each reset as a new occurrence', () => {
    const world = worldOf({}, '1', { interventions: [{ on: 'n1 timer Alarm #3', action: 'now' }] });
    const timer = hostOf(world, 0).after(10_000, { type: 'Alarm' });
    for (const at of [5_000, 8_000]) {
      world.runUntil(at);
      hostOf(world, 0).resetTimer(timer, 10_000);
    }
    world.runUntil(SECOND);
    expect(fired(world, 0).map(({ atMicros }) => atMicros)).toEqual([8_000]);
  });
});

describe('a skipped operation', () => {
  it('sends no messages until it ends', () => {
    const world = worldOf(QUIET, '1', { interventions: [{ on: 'n1 operation #2', action: 'skip' }] });
    const { history, send } = hostOf(world, 0);
    const request = send.bind(hostOf(world, 0), 1);
    for (const text of ['1', '2', '3']) {
      const operation = history.invoke(text);
      request(note(text));
      world.runUntil(world.nowMicros + MILLISECOND);
      request(note(`${text} again`));
      history.unknown(operation, 'no answer');
    }
    world.runUntil(SECOND);
    expect(notes(world, 1)).toEqual(['1', '1 again', '3', '3 again']);
  });

  it('resumes sending messages once the fault-free period begins', () => {
    const setup = { ...QUIET, spec: { quietFromMicros: 500 } };
    const world = worldOf(setup, '1', { interventions: [{ on: 'n1 operation #1', action: 'skip' }] });
    hostOf(world, 0).history.invoke('1');
    hostOf(world, 0).send(1, note('1'));
    world.runUntil(MILLISECOND);
    hostOf(world, 0).send(1, note('1 again'));
    world.runUntil(SECOND);
    expect(notes(world, 1)).toEqual(['1 again']);
  });
});

describe("a plan's interventions", () => {
  const scenario = ringScenario({ link: { lossPpm: 100_000, duplicatePpm: 100_000, reorderPpm: 100_000 } });
  const interventions: readonly Intervention[] = [
    { on: 'n1>n2 Token #40', action: 'drop' },
    { on: 'n2>n3 Token #30', action: 'duplicate' },
    { on: 'n4 timer Tick #12', action: 'now' },
    { on: 'n5>n1 Token #100000', action: 'drop' },
    { on: 'n6>n1 Token #1', action: 'drop' },
  ];
  const plan = { settings: {}, faults: [], interventions };

  it('appear in the report, which lists any that never matched', () => {
    const report = runSeed(scenario, '1', { plan });
    expect(report.plan).toEqual(plan);
    expect(report.unmatchedInterventions).toEqual(['n5>n1 Token #100000', 'n6>n1 Token #1']);
  });

  it('resume identically from a checkpoint', () => {
    const expected = runSeed(scenario, '1', { plan });
    const source = new WorldSource(scenario, '1', { plan });
    const world = source.create();
    world.bootAll();
    for (let until = 0; until < 2 * SECOND; until += 100 * MILLISECOND) {
      world.runUntil(until);
      const restored = source.create();
      loadWorld(restored, saveWorld(world));
      restored.runUntil(2 * SECOND);
      expect(restored.fingerprint.toString()).toBe(expected.fingerprint);
      expect(restored.interventions?.unmatched).toEqual(expected.unmatchedInterventions);
    }
  });

  it('have no effect once the fault-free period begins', () => {
    const quietFromMicros = 1_500;
    const all: Intervention = { on: 'n1>n2 *', action: 'drop' };
    expect(deliver([all], { ...QUIET, spec: { quietFromMicros } }).n2).toEqual(['3', '4']);
  });

  it.each([
    [{ on: 'n1>n2 vote', action: 'drop' }, 'plan.interventions[0].on is "n1>n2 vote"; expected a name such as'],
    [{ on: 'n1>n2 vote #0', action: 'drop' }, '.on is "n1>n2 vote #0"; expected a name such as'],
    [{ on: 'n1 *', action: 'delay', delayMicros: 5 }, '.action is "delay"; expected drop for "n1 *"'],
    [{ on: 'n1>n2 vote #1', action: 'never' }, '.action is "never"; expected drop or delay or at or duplicate for'],
    [
      { on: 'n1>n2 vote #1', action: 'delay' },
      'plan.interventions[0].delayMicros is missing; expected an integer >= 0',
    ],
    [
      { on: 'n1>n2 vote #1', action: 'drop', delayMicros: 5 },
      'plan.interventions[0].delayMicros is not a known field; expected one of on, action',
    ],
    [
      { on: 'n1>n2 vote #1', action: 'drop', at: 5 },
      'plan.interventions[0].at is not a known field; expected one of on, action',
    ],
  ])('are rejected if they are invalid: %j', (intervention, message) => {
    const invalid = { settings: {}, faults: [], interventions: [intervention as Intervention] };
    expect(() => runSeed(scenarioOf(), '1', { plan: invalid })).toThrow(message);
  });
});

describe('reseeding partway through a run', () => {
  const scenario = ringScenario({ tokens: 4 });
  const trace = (reseed?: Reseed): TraceLine[] => {
    const lines: TraceLine[] = [];
    const { plan } = runSeed(scenario, '1', { untilMicros: SECOND });
    const options = { untilMicros: SECOND, plan: { ...plan, ...(reseed && { reseed }) } };
    runSeed(scenario, '1', { ...options, trace: (line) => lines.push(line) });
    return lines;
  };

  it('changes only what happens later', () => {
    const before = ({ atMicros }: TraceLine): boolean => atMicros <= SECOND / 2;
    const original = trace();
    const reseeded = trace({ atMicros: SECOND / 2, seed: 'other' });
    expect(reseeded.filter(before)).toEqual(original.filter(before));
    expect(reseeded).not.toEqual(original);
    expect(trace({ atMicros: SECOND / 2, seed: 'other' })).toEqual(reseeded);
  });
});
