import { applyPatches, enablePatches } from 'immer';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { ImmerRunner } from '../../src/engine/handlers/immer-runner.ts';
import { World } from '../../src/engine/world.ts';
import {
  DivergenceError,
  runSeed,
  Timeline,
  type Fault,
  type Host,
  type Observer,
  type Scenario,
  type TraceLine,
} from '../../src/index.ts';
import { loadWorld, saveWorld, WorldSource } from '../../src/internal.ts';
import { inbox, scenarioOf } from '../support/inbox-worlds.ts';
import { ringProgram, ringScenario } from '../support/ring.ts';

const faults: readonly Fault[] = [
  {
    kind: 'partition',
    at: 200_000,
    until: 400_000,
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
  },
  { kind: 'crash', at: 500_000, until: 700_000, nodes: [2, 3] },
  { kind: 'pause', at: 800_000, until: 1_000_000, nodes: [1] },
  { kind: 'duplication', at: 0, until: 1_500_000, ppm: 20_000, spreadMicros: 5_000 },
];
const scenario = ringScenario({ tokens: 16, faults });
const UNTIL = 2_000_000;

describe('a checkpoint', () => {
  it('restores a world that behaves like the original', SLOW, () => {
    const expected = runSeed(scenario, '7', { strict: true });
    for (const stop of [1, 100, 999, 2500, 5000]) {
      const source = new WorldSource(scenario, '7', {});
      const first = source.create({ strict: true });
      first.bootAll();
      while (first.eventCount < stop) first.step(UNTIL);
      const checkpoint = saveWorld(first);
      const restored = source.create({ strict: true });
      loadWorld(restored, checkpoint);
      restored.runUntil(UNTIL);
      expect(restored.fingerprint.toString()).toBe(expected.fingerprint);
      // The second run didn't change the first world.
      first.runUntil(UNTIL);
      expect(first.fingerprint.toString()).toBe(expected.fingerprint);
      expect(saveWorld(first)).toEqual(saveWorld(restored));
    }
  });

  it('can be loaded any number of times', () => {
    const source = new WorldSource(scenario, '8', {});
    const first = source.create();
    first.bootAll();
    while (first.eventCount < 2000) first.step(UNTIL);
    const checkpoint = saveWorld(first);
    const fingerprints = [1, 2, 3].map(() => {
      const world = source.create();
      loadWorld(world, checkpoint);
      world.runUntil(UNTIL);
      return world.fingerprint.toString();
    });
    expect(new Set(fingerprints).size).toBe(1);
  });
});

describe('a checkpoint also', () => {
  /** Counts events in an observer. The links are FIFO. */
  function counting(): Scenario {
    const observer = (): Observer => {
      let events = 0;
      return {
        afterEvent: () => void events++,
        save: () => events,
        load: (saved: number) => void (events = saved),
      };
    };
    const delay = { kind: 'heavy-tailed', minMicros: 200, maxMicros: 100_000 } as const;
    return ringScenario({ tokens: 16, faults, link: { fifo: true, delay, lossPpm: 10_000 }, spec: { observer } });
  }

  it('restores the observer and the order of FIFO links', () => {
    const source = new WorldSource(counting(), '4', {});
    const world = source.create();
    world.bootAll();
    for (let until = 50_000; until <= 500_000; until += 50_000) {
      world.runUntil(until);
      const restored = source.create();
      loadWorld(restored, saveWorld(world));
      expect(restored.observer!.save()).toBe(world.eventCount);
      expect(saveWorld(restored)).toEqual(saveWorld(world));
    }
  });
});

describe('a timeline', () => {
  const timeline = new Timeline(scenario, '9', { checkpointEvery: 700, windowSize: 64 });
  const trace: TraceLine[] = [];
  runSeed(scenario, '9', { trace: (line) => trace.push(line) });
  const linesOf = (index: number): TraceLine[] => trace.filter((line) => line.i === index);

  it('has the same result as the run', () => {
    const report = runSeed(scenario, '9');
    expect(timeline.totalEvents).toBe(report.events);
    expect(timeline.fingerprint).toBe(report.fingerprint);
    expect(timeline.endMicros).toBe(report.simulatedMicros);
    expect(timeline.plan).toEqual(report.plan);
  });

  it("shows the same lines as the run's trace", SLOW, () => {
    const byIndex: TraceLine[][] = [];
    for (const line of trace) (byIndex[line.i] ??= []).push(line);
    expect(trace.some(({ kind }) => kind === 'drop')).toBe(true);
    for (let index = 1; index <= timeline.totalEvents; index += 1) {
      const event = timeline.eventAt(index);
      expect(event.index).toBe(index);
      expect(event.atMicros).toBe(event.header.atMicros);
      expect([event.header, ...event.lines]).toEqual(byIndex[index]);
    }
  });

  it('starts with event 0, in which all nodes boot', () => {
    const start = timeline.eventAt(0);
    expect(start).toMatchObject({ index: 0, atMicros: 0, header: { i: 0, kind: 'start' }, change: undefined });
    expect(start.lines).toEqual(linesOf(0));
    expect(start.lines.filter((line) => line.kind === 'boot')).toHaveLength(5);
    expect(timeline.worldAt(0).nodes.map((node) => node.bootCount)).toEqual([1, 1, 1, 1, 1]);
    expect(timeline.worldAt(0).eventCount).toBe(0);
  });

  it('shows the same states as a direct run', () => {
    for (const index of [1, 5, 63, 64, 65, 700, 701, 2222]) {
      const { change, header } = timeline.eventAt(index);
      if (change === undefined) continue;
      const id = Number((header.node as string).slice(1)) - 1;
      expect(change.before).toEqual(timeline.worldAt(index - 1).nodes[id]?.state);
      expect(change.after).toEqual(timeline.worldAt(index).nodes[id]?.state);
    }
    expect(timeline.eventAt(2222).change).toBeDefined();
  });

  it('has patches that turn each state into the next', () => {
    enablePatches();
    for (let index = 1_000; index < 1_200; index += 1) {
      const { change } = timeline.eventAt(index);
      if (change === undefined) continue;
      expect(applyPatches(change.before as object, [...change.patches])).toEqual(change.after);
    }
  });

  it('shows no state change for events without a handler', () => {
    const fault = timeline.findNext(0, ({ kind }) => kind === 'fault') as number;
    expect(timeline.eventAt(fault).change).toBeUndefined();
  });

  it('returns worlds that continue exactly as the run did', () => {
    const expected = runSeed(scenario, '9').fingerprint;
    for (const index of [1, 699, 700, 701, 1_400, 3_333, timeline.totalEvents]) {
      const world = timeline.worldAt(index);
      expect(world.eventCount).toBe(index);
      world.runUntil(UNTIL);
      expect(world.fingerprint.toString()).toBe(expected);
    }
  });

  it('is not affected by changes to a returned world', () => {
    const world = timeline.worldAt(1_000);
    world.view.stateOf(0).bytes.push(-1);
    world.runUntil(UNTIL);
    expect(timeline.worldAt(1_000).view.stateOf(0).bytes).not.toContain(-1);
    expect([timeline.eventAt(1_001).header, ...timeline.eventAt(1_001).lines]).toEqual(linesOf(1_001));
  });

  it('lists the headers of any range', () => {
    const { totalEvents } = timeline;
    for (const [first, last] of [
      [1, 3],
      [699, 702],
      [2, 1_500],
      [1_234, 1_234],
      [totalEvents - 3, totalEvents + 9],
      [1, totalEvents],
    ] as const) {
      const events = [...timeline.headers(first, last)];
      expect(events.map(({ header }) => header.i)).toEqual(
        Array.from({ length: Math.min(last, totalEvents) - first + 1 }, (_, i) => first + i),
      );
      expect(events.flatMap(({ header, lines }) => [header, ...lines])).toEqual(
        trace.filter(({ i }) => i >= first && i <= last),
      );
    }
    expect([...timeline.headers(5, 4)]).toEqual([]);
  });

  it('finds the nearest event in both directions', () => {
    const accepts = ({ kind, node }: TraceLine): boolean => kind === 'timer' && node === 'n3';
    const isHeader = new Set(trace.filter(accepts).map(({ i }) => i));
    for (const from of [0, 1, 350, 700, 701, 1_399, 2_222, timeline.totalEvents, timeline.totalEvents + 1]) {
      expect(timeline.findNext(from, accepts)).toBe([...isHeader].find((i) => i > from));
      expect(timeline.findPrevious(from, accepts)).toBe([...isHeader].findLast((i) => i < from));
    }
  });

  it('finds nothing beyond the last match', () => {
    const isCrash = (line: TraceLine): boolean => line.kind === 'fault' && line.type === 'crash';
    const crash = timeline.findNext(0, isCrash) as number;
    expect(timeline.eventAt(crash).atMicros).toBe(500_000);
    expect(timeline.findPrevious(timeline.totalEvents, isCrash)).toBe(crash);
    expect(timeline.findNext(crash, isCrash)).toBeUndefined();
    expect(timeline.findPrevious(crash, isCrash)).toBeUndefined();
  });

  it('attaches messages dropped at the very end to the last event', () => {
    const boot = (host: Host): void => host.send(1, { type: 'Ping' });
    const crash: Fault = { kind: 'crash', at: 0, nodes: [1] };
    const short = new Timeline(scenarioOf({ programs: [inbox({ start: boot }), inbox()], faults: [crash] }), '1');
    expect(short.totalEvents).toBe(1);
    expect(short.eventAt(1).lines.map(({ kind }) => kind)).toEqual(['drop']);
    expect([...short.headers(1, 1)].map(({ lines }) => lines.map(({ kind }) => kind))).toEqual([['drop']]);
  });

  it('rejects an index outside the run', () => {
    expect(() => timeline.eventAt(timeline.totalEvents + 1)).toThrow(
      `expected an index from 0 to ${timeline.totalEvents}`,
    );
    expect(() => timeline.worldAt(-1)).toThrow('event -1 does not exist');
    expect(() => timeline.worldAt(0.5)).toThrow('event 0.5 does not exist');
  });

  it('does not depend on the window size or the number of checkpoints', () => {
    const other = new Timeline(scenario, '9', { checkpointEvery: 123, windowSize: 1 });
    for (const index of [0, 1, 2, 123, 124, 700, 2_222, timeline.totalEvents]) {
      expect(other.eventAt(index)).toEqual(timeline.eventAt(index));
    }
  });

  it('limits the number of checkpoints in a long run', () => {
    const long = new Timeline(scenario, '9', { checkpointEvery: 1 });
    expect(long.totalEvents).toBeGreaterThan(10 * 256);
    for (const index of [1, 255, 256, 257, 1_023, long.totalEvents - 1, long.totalEvents]) {
      expect(saveWorld(long.worldAt(index))).toEqual(saveWorld(timeline.worldAt(index)));
    }
    const accepts = ({ kind }: TraceLine): boolean => kind === 'heal';
    expect(long.findPrevious(long.totalEvents, accepts)).toBe(timeline.findPrevious(timeline.totalEvents, accepts));
  });
});

describe('the timeline of a run that ends early', () => {
  /** A ring whose third node throws at its hundredth token. */
  function failing(fail: (host: Host) => void): Scenario {
    const program: typeof ringProgram = {
      ...ringProgram,
      onMessage(state, message, from, host) {
        ringProgram.onMessage(state, message, from, host);
        if (host.id === 2 && state.passed === 100) fail(host as Host);
      },
    };
    const nodes = [1, 2, 3, 4, 5].map((n) => ({ name: `n${n}`, program, options: { size: 5, tokens: 16 } }));
    return ringScenario({ faults, spec: { nodes } });
  }

  const throwing = failing(() => {
    throw new RangeError('out of range');
  });
  const violating = failing(({ probe }) => probe.always(false, 'test/hundred', 'fewer', '100'));

  it.each([
    ['an exception', throwing],
    ['a violation', violating],
  ])('ends at the event with %s', (_, scenarioThatFails) => {
    const lines: TraceLine[] = [];
    const report = runSeed(scenarioThatFails, '9', { trace: (line) => lines.push(line) });
    const timeline = new Timeline(scenarioThatFails, '9', { checkpointEvery: 50, windowSize: 32 });
    expect(timeline.violation).toEqual(report.violations[0]);
    expect([timeline.totalEvents, timeline.endMicros, timeline.fingerprint]).toEqual([
      report.events,
      report.simulatedMicros,
      report.fingerprint,
    ]);
    const last = timeline.eventAt(timeline.totalEvents);
    expect([last.header, ...last.lines]).toEqual(lines.filter(({ i }) => i === report.events));
    expect(last.lines.at(-1)?.kind).toBe('violation');
    expect(timeline.worldAt(timeline.totalEvents).results.findings.firstViolation?.property).toBe(
      report.violations[0]?.property,
    );
    expect(timeline.worldAt(timeline.totalEvents - 1).results.findings.firstViolation).toBeNull();
    expect([...timeline.headers(1, timeline.totalEvents)]).toHaveLength(timeline.totalEvents);
  });

  it('has only event 0 if the boot fails', () => {
    const boot = (): never => {
      throw new Error('cannot boot');
    };
    const timeline = new Timeline(scenarioOf({ programs: [inbox({ start: boot })] }), '1');
    expect(timeline.totalEvents).toBe(0);
    expect(timeline.violation).toMatchObject({ eventIndex: 0, nodes: ['n1'] });
    expect(timeline.eventAt(0).lines.map(({ kind }) => kind)).toEqual(['boot', 'violation']);
  });

  it('cannot be created after a harness error', () => {
    const broken = failing((host) => host.send(0, { type: 'Undeclared' }));
    expect(() => new Timeline(broken, '9')).toThrow('Undeclared');
  });
});

describe('a re-executed event', () => {
  function timelineOf(first: () => object, onTimer: (state: any) => void): Timeline {
    const start = (host: Host): object => {
      host.after(10, { type: 'Tick' });
      return first();
    };
    return new Timeline(scenarioOf({ programs: [{ ...inbox(), start, onTimer }] }), '1');
  }

  it('may change 0 to -0', () => {
    const timeline = timelineOf(
      () => ({ offset: 0 }),
      (state) => void (state.offset = -0),
    );
    expect(() => timeline.eventAt(1)).not.toThrow();
  });

  it('finds no inherited keys in an object without a prototype', () => {
    const timeline = timelineOf(
      () => ({ counts: new Map([['words', Object.create(null)]]) }),
      (state) => void (state.counts.get('words').constructor ??= 1),
    );
    expect((timeline.worldAt(1).nodes[0]!.state as any).counts.get('words').constructor).toBe(1);
  });
});

describe('the timeline of a nondeterministic run', () => {
  /** Ticks 20 times in the first run and once in later runs, because the count is kept between runs. */
  function ticking(): Scenario {
    let ticks = 0;
    const tick = (host: Host): void => void host.after(10, { type: 'Tick' });
    return scenarioOf({
      programs: [inbox({ start: tick, onTimer: (_state, _timer, host) => (++ticks < 20 ? tick(host) : undefined) })],
    });
  }

  it.each([
    ['an event', (timeline: Timeline) => timeline.eventAt(10)],
    ['a world', (timeline: Timeline) => timeline.worldAt(10)],
    ['headers', (timeline: Timeline) => [...timeline.headers(5, 10)]],
  ])('reports the first event that differs when asked for %s', (_, look) => {
    const timeline = new Timeline(ticking(), '1');
    expect(timeline.totalEvents).toBe(20);
    expect(() => look(timeline)).toThrow(DivergenceError);
    expect(() => look(timeline)).toThrow('event 2 differs when the run is repeated');
  });
});

describe('executing a timeline', () => {
  const fail = (): never => {
    throw new Error('broken listener');
  };
  const listener = { trace: ({ i }: TraceLine) => void (i === 3 && fail()) };
  const options = { untilMicros: 20_000 };

  it.each([
    ['the initial execution', () => new Timeline(scenario, '7', { ...options, listener })],
    ['in worldAt', (timeline: Timeline) => timeline.worldAt(5, () => listener.trace)],
    ['in eventsBetween', (timeline: Timeline) => timeline.eventsBetween(1, 5, false, { onWorld: fail })],
  ])('disposes of its world after an exception: %s', (_, look) => {
    const timeline = new Timeline(scenario, '7', options);
    const dispose = vi.spyOn(World.prototype, 'dispose');
    onTestFinished(() => dispose.mockRestore());
    expect(() => look(timeline)).toThrow('broken listener');
    expect(dispose).toHaveBeenCalledTimes(1);
  });

  it('stops recording after the last requested event, and leaves recorded states untouched', () => {
    const timeline = new Timeline(scenario, '7', options);
    let runner: unknown;
    const onWorld = (world: World): void => void (runner = world.runner);
    const events = timeline.eventsBetween(1, 5, false, { onWorld, listener: { trace() {} } });
    expect(timeline.totalEvents).toBeGreaterThan(10);
    expect(runner instanceof ImmerRunner && runner.lastChange).toBeFalsy();
    expect(events).toEqual(timeline.eventsBetween(1, 5, false));
  });
});
