import { describe, expect, it, vi } from 'vitest';
import { ContractError, runSeed, type Host, type Observer, type Scenario, type TraceLine } from '../../src/index.ts';
import { withGuards } from '../../src/internal.ts';
import { withoutGuards } from '../../src/guards/guards.ts';
import { inbox, scenarioOf } from '../support/inbox-worlds.ts';

type Call = [call: string, instead: string, attempt: () => unknown];

/** For globals that older versions of Node.js do not have. */
/** The forbidden calls, with the name and the alternative that the error must contain. */
const CALLS: readonly Call[] = [
  ['Date', 'node.clock.wall()', () => new Date()],
  ['Date', 'node.clock.wall()', () => Date()],
  ['Date.now', 'node.clock.wall()', () => Date.now()],
  ['Date.parse', 'node.clock.wall()', () => Date.parse('2026-01-01')],
  ['performance.now', 'node.clock.monotonic()', () => performance.now()],
  ['process.hrtime', 'node.clock.monotonic()', () => process.hrtime()],
  ['process.hrtime.bigint', 'node.clock.monotonic()', () => process.hrtime.bigint()],
  ['process.uptime', 'node.clock.monotonic()', () => process.uptime()],
  ['Math.random', 'node.random', () => Math.random()],
  ['crypto.getRandomValues', 'node.random', () => crypto.getRandomValues(new Uint8Array(1))],
  ['crypto.randomUUID', 'node.random', () => crypto.randomUUID()],
  ['setTimeout', 'node.after()', () => setTimeout(() => {}, 0)],
  ['setInterval', 'node.after()', () => setInterval(() => {}, 1)],
  ['setImmediate', 'node.after()', () => setImmediate(() => {})],
  ['queueMicrotask', 'before they return', () => queueMicrotask(() => {})],
  ['process.nextTick', 'before they return', () => process.nextTick(() => {})],
  ['Promise.then', 'before they return', () => Promise.resolve().then(() => {})],
  ['Promise.then', 'before they return', () => Promise.resolve().catch(() => {})],
  ['fetch', 'node.send()', () => fetch('http://127.0.0.1:9/')],
  ['BroadcastChannel', 'single-threaded', () => new BroadcastChannel('all')],
  ['WebSocket', 'node.send()', () => new WebSocket('ws://127.0.0.1:9/')],
  ['Temporal.Now.instant', 'node.clock', () => Reflect.get(globalThis, 'Temporal').Now.instant()],
];

/** Returns the original functions. */
function realWorld(): unknown[] {
  const places: readonly [owner: object, names: readonly string[]][] = [
    [globalThis, ['Date', 'setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask']],
    [performance, ['now']],
    [process, ['hrtime', 'uptime', 'nextTick']],
    [Math, ['random']],
    [crypto, ['getRandomValues', 'randomUUID']],
    [Promise.prototype, ['then']],
  ];
  return places.flatMap(([owner, names]) => names.map((name) => Reflect.get(owner, name) as unknown));
}

/** One scenario for each place that a forbidden call can be made from. */
const PLACES: readonly [place: string, scenario: (attempt: () => unknown) => Scenario][] = [
  ['boot', (attempt) => scenarioOf({ programs: [inbox({ start: () => void attempt() })] })],
  [
    'a message handler',
    (attempt) => {
      const boot = (host: Host): void => host.send(0, { type: 'Ping' });
      return scenarioOf({ programs: [inbox({ start: boot, onMessage: () => void attempt() })] });
    },
  ],
  [
    'a timer handler',
    (attempt) => {
      const boot = (host: Host): void => void host.after(10, { type: 'Tick' });
      return scenarioOf({ programs: [inbox({ start: boot, onTimer: () => void attempt() })] });
    },
  ],
  [
    'an observer',
    (attempt) => {
      const boot = (host: Host): void => host.send(0, { type: 'Ping' });
      const observer = (): Observer => ({ afterEvent: () => void attempt(), save: () => null, load() {} });
      return scenarioOf({ programs: [inbox({ start: boot })], spec: { observer } });
    },
  ],
  [
    'the creation of an observer',
    (attempt) => {
      const observer = (): Observer => {
        attempt();
        return { afterEvent() {}, save: () => null, load() {} };
      };
      return scenarioOf({ spec: { observer } });
    },
  ],
  [
    'a deadline',
    (attempt) => {
      const check = (): undefined => void attempt();
      return scenarioOf({ spec: { deadlines: [{ property: 'p', atMicros: 5, expected: '', check }] } });
    },
  ],
  [
    'draw',
    (attempt) => {
      const draw = (): never => attempt() as never;
      return { ...scenarioOf(), draw };
    },
  ],
  [
    'build',
    (attempt) => {
      const build = (): never => attempt() as never;
      return { ...scenarioOf(), build };
    },
  ],
];

describe('during a run', () => {
  it.each(CALLS)('%s throws and recommends %s', (call, instead, attempt) => {
    const run = (): unknown => withGuards(attempt);
    expect(run).toThrow(ContractError);
    expect(run).toThrow(`${call} was called during a run. Instead, use `);
    expect(run).toThrow(instead);
  });

  it.each(PLACES)('%s cannot use the real clock or randomness', (_, scenario) => {
    const before = realWorld();
    for (const [call, attempt] of [
      ['Date.now', () => Date.now()],
      ['Math.random', () => Math.random()],
    ] as const) {
      expect(() => runSeed(scenario(attempt), '1')).toThrow(`${call} was called during a run`);
      expect(() => runSeed(scenario(attempt), '1')).toThrow(ContractError);
    }
    expect(realWorld()).toEqual(before);
  });
});

describe('guards', () => {
  it('are removed after a run', () => {
    const before = realWorld();
    runSeed(scenarioOf(), '1');
    expect(realWorld()).toEqual(before);
    for (const owner of [performance, crypto]) expect(Object.keys(owner)).toEqual([]);
    expect(Date.now()).toBeGreaterThan(0);
  });

  it('are removed after an exception', () => {
    const before = realWorld();
    const thrown = new Error('from within');
    expect(() =>
      withGuards(() => {
        throw thrown;
      }),
    ).toThrow(thrown);
    expect(realWorld()).toEqual(before);
  });

  it('preserve property attributes, since changing them would deoptimize Math', () => {
    const attributesOf = (owner: object, key: string): (boolean | undefined)[] => {
      const { enumerable, configurable, writable } = Object.getOwnPropertyDescriptor(owner, key) as PropertyDescriptor;
      return [enumerable, configurable, writable];
    };
    const owners: readonly [object, string][] = [
      [Math, 'random'],
      [process, 'hrtime'],
      [Promise.prototype, 'then'],
      [globalThis, 'Date'],
    ];
    const before = owners.map(([owner, key]) => attributesOf(owner, key));
    const during = withGuards(() => owners.map(([owner, key]) => attributesOf(owner, key)));
    expect(during).toEqual(before);
  });

  it('remain until the outermost run has ended', () => {
    withGuards(() => {
      withGuards(() => {});
      expect(() => Math.random()).toThrow(ContractError);
    });
    expect(Math.random()).toBeLessThan(1);
  });

  it('do not affect trace sinks', () => {
    const boot = (host: Host): void => host.send(0, { type: 'Ping' });
    const stamps: number[] = [];
    const trace = (_line: TraceLine): void => void stamps.push(Date.now());
    runSeed(scenarioOf({ programs: [inbox({ start: boot })] }), '1', { trace });
    expect(stamps.length).toBeGreaterThan(1);
    const onMessage = (): void => void Date.now();
    expect(() => runSeed(scenarioOf({ programs: [inbox({ start: boot, onMessage })] }), '1', { trace })).toThrow(
      'Date.now',
    );
  });

  it('work in a run that a trace sink starts', () => {
    const inner = inbox({ start: () => void Math.random() });
    withGuards(() => {
      withoutGuards(() => {
        expect(() => runSeed(scenarioOf({ programs: [inner] }), '1')).toThrow('Math.random was called');
        withoutGuards(() => expect(Math.random()).toBeLessThan(1));
        expect(Math.random()).toBeLessThan(1);
      });
      expect(() => Math.random()).toThrow(ContractError);
    });
  });

  it('restore fake timers too', () => {
    const run = (): unknown => runSeed(scenarioOf({ programs: [inbox()] }), '1');
    run();
    vi.useFakeTimers();
    const fake = setTimeout;
    run();
    expect(setTimeout).toBe(fake);
    vi.useRealTimers();
    expect(setTimeout).not.toBe(fake);
  });

  it('can be removed outside of a run', () => {
    const before = realWorld();
    expect(withoutGuards(() => 7)).toBe(7);
    expect(realWorld()).toEqual(before);
  });
});
