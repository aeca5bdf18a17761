import { describe, expect, it } from 'vitest';
import { runSeed, type AnyProgram, type Fault, type Observer, type TraceLine } from '../../../src/index.ts';
import type { World } from '../../../src/internal.ts';
import { ImmerRunner } from '../../../src/engine/handlers/immer-runner.ts';
import { hostOf, note, notes, inbox, scenarioOf, worldOf } from '../../support/inbox-worlds.ts';

const link = { delay: { kind: 'constant', micros: 1_000 } } as const;

/** On a `Ping`, writes, syncs, sends two messages, sets a timer, writes again and changes its state. */
function worker(onPing?: (host: any, state: any) => void): AnyProgram {
  return inbox({
    onMessage(state, message, _from, host) {
      if (message.type !== 'Ping') return;
      onPing?.(host, state);
      host.disk.cell('step').write(1);
      host.disk.sync();
      host.send(2, note('first'));
      host.send(0, note('second'));
      host.after(10_000, { type: 'Alarm' });
      host.disk.log('wal').append('late');
      state.finished = true;
    },
  });
}

const fault = { kind: 'crash-at', at: 5_000, until: 50_000, nodes: [1] } as const;

/** The worker receives two pings, at 6,000 and 61,000 us. */
function run(extra: Partial<Fault>, options: { immer?: boolean; program?: AnyProgram; before?: Fault[] } = {}): World {
  const world = worldOf({
    link,
    programs: [inbox(), options.program ?? worker(), inbox()],
    faults: [{ ...fault, ...extra } as Fault],
  });
  if (options.immer === true) world.runThroughImmer(new ImmerRunner(false));
  world.runUntil(5_000);
  hostOf(world, 0).send(1, { type: 'Ping' });
  world.runUntil(49_000);
  return world;
}

const disk = (world: World): unknown => {
  const { disk: image } = hostOf(world, 1);
  return [image.cell('step').read(), image.log('wal').lastIndex];
};

describe.each([
  ['directly', false],
  ['through Immer', true],
])('a crash point in a handler, run %s', (_, immer) => {
  it.each([
    ['before-send', 1, [0, 0]],
    ['after-send', 1, [0, 1]],
    ['before-send', 2, [0, 1]],
    ['after-send', 2, [1, 1]],
  ] as const)('%s, occurrence %i, keeps only the earlier sends', (point, occurrence, [second, first]) => {
    const world = run({ point, occurrence } as Partial<Fault>, { immer });
    expect([notes(world, 0), notes(world, 2)]).toEqual([second === 1 ? ['second'] : [], first === 1 ? ['first'] : []]);
    expect([world.view.isUp(1), world.results.tally.coverage.get('effect/crash-at')]).toEqual([false, 1]);
  });

  it.each([
    ['before-write', 1, [undefined, 0]],
    ['after-write', 1, [1, 0]],
    ['before-write', 2, [1, 0]],
    ['after-write', 2, [1, 1]],
  ] as const)('%s, occurrence %i, keeps only the earlier writes', (point, occurrence, expected) => {
    const world = run({ point, occurrence, loss: 'process' } as Partial<Fault>, { immer });
    expect(disk(world)).toEqual(expected);
    expect(notes(world, 0)).toEqual(occurrence === 2 ? ['second'] : []);
    // The requested sync had no time to complete.
    expect(disk(run({ point, occurrence } as Partial<Fault>, { immer }))).toEqual([undefined, 0]);
  });

  it('counts rewriting a log record as a write', () => {
    const program = worker((host) => host.disk.log('wal').rewrite(host.disk.log('wal').append('early')));
    const world = run({ point: 'after-write', occurrence: 2, loss: 'process' } as Partial<Fault>, { immer, program });
    expect(disk(world)).toEqual([undefined, 1]);
  });

  it('can hit between a write and its sync, including a sync started by sendWhenDurable', () => {
    for (const point of ['before-sync', 'after-sync'] as const) {
      const plain = run({ point, loss: 'process' } as Partial<Fault>, { immer });
      expect([disk(plain), notes(plain, 2)]).toEqual([[1, 0], []]);
      const program = worker((host) => {
        host.disk.cell('vote').write('n1');
        host.sendWhenDurable(2, note('held'));
      });
      const held = run({ point, loss: 'process' } as Partial<Fault>, { immer, program });
      expect([hostOf(held, 1).disk.cell('vote').read(), disk(held), notes(held, 2)]).toEqual([
        'n1',
        [undefined, 0],
        [],
      ]);
    }
  });

  it('counts a sendWhenDurable message when it is actually sent', () => {
    const program = inbox({
      onMessage(_state, _message, _from, host) {
        host.disk.cell('vote').write('n1');
        for (const text of ['a', 'b', 'c']) host.sendWhenDurable(2, note(text));
      },
    });
    const world = run({ point: 'after-send', occurrence: 2 } as Partial<Fault>, { immer, program });
    expect(notes(world, 2).toSorted()).toEqual(['a', 'b']);
    expect(world.view.durableDiskOf(1).readCell('vote')).toBe('n1');
  });

  it('keeps earlier state changes and cancels the timers', () => {
    const program = worker((_host, state) => (state.begun = true));
    const world = run({ point: 'after-write', occurrence: 2 } as Partial<Fault>, { immer, program });
    expect(world.view.stateOf(1)).toMatchObject({ received: [{ from: 0, message: { type: 'Ping' } }], begun: true });
    expect(world.view.stateOf(1).finished).toBeUndefined();
    world.runUntil(60_000);
    expect([world.view.isUp(1), world.view.bootCountOf(1), world.view.stateOf(1)]).toEqual([
      true,
      2,
      { received: [], fired: [] },
    ]);
  });

  it('happens only once', () => {
    const world = run({ point: 'after-send' } as Partial<Fault>, { immer });
    world.runUntil(60_000);
    hostOf(world, 0).send(1, { type: 'Ping' });
    world.runUntil(65_000);
    expect([world.view.stateOf(1).finished, notes(world, 0), world.view.bootCountOf(1)]).toEqual([true, ['second'], 2]);
    expect(world.watchesHandlers).toBe(false);
  });

  it('can be limited to one message type', () => {
    for (const [handling, sent] of [
      ['Ping', []],
      ['Note', ['first']],
      [undefined, []],
    ] as const) {
      const world = run({ point: 'before-send', ...(handling === undefined ? {} : { handling }) } as Partial<Fault>, {
        immer,
      });
      expect(notes(world, 2)).toEqual(sent);
    }
    expect(() => run({ point: 'before-send', handling: 'Pang' } as Partial<Fault>)).toThrow(
      "handling is 'Pang'; expected one of this scenario's message or timer types",
    );
  });

  it('does not happen if the node reaches the point after the fault ends', () => {
    const world = run({ point: 'after-send', occurrence: 3 } as Partial<Fault>, { immer });
    world.runUntil(60_000);
    expect([world.view.stateOf(1).finished, world.view.bootCountOf(1), world.watchesHandlers]).toEqual([
      true,
      1,
      false,
    ]);
    hostOf(world, 0).send(1, { type: 'Ping' });
    world.runUntil(70_000);
    expect([world.view.bootCountOf(1), notes(world, 0)]).toEqual([1, ['second', 'second']]);
  });

  it('also stops a program that catches all exceptions', () => {
    const program = worker((host, state) => {
      try {
        host.send(2, note('last words'));
      } catch {
        state.caught = true;
      }
    });
    const world = run({ point: 'after-send' } as Partial<Fault>, { immer, program });
    expect([world.view.isUp(1), notes(world, 2), notes(world, 0), disk(world)]).toEqual([
      false,
      ['last words'],
      [],
      [undefined, 0],
    ]);
  });

  it('can interrupt a boot', () => {
    const program = inbox({
      start: (host) => host.disk.cell('boots').write((host.disk.cell<number>('boots').read() ?? 0) + 1),
    });
    const restart: Fault = { kind: 'restart', at: 6_000, nodes: [0], loss: 'process' };
    const world = worldOf({
      programs: [program],
      faults: [{ ...fault, nodes: [0], point: 'after-write', loss: 'process' }, restart],
    });
    if (immer) world.runThroughImmer(new ImmerRunner(false));
    world.runUntil(49_000);
    expect([world.view.isUp(0), world.view.bootCountOf(0), hostOf(world, 0).disk.cell('boots').read()]).toEqual([
      false,
      2,
      2,
    ]);
    world.runUntil(60_000);
    expect([world.view.isUp(0), world.view.bootCountOf(0), hostOf(world, 0).disk.cell('boots').read()]).toEqual([
      true,
      3,
      3,
    ]);
  });
});

describe('a crash point', () => {
  it('appears in the trace and hides the node from observers', () => {
    const lines: TraceLine[] = [];
    const touched: number[] = [];
    const observer = (): Observer => ({ afterEvent: (node) => void touched.push(node), save: () => 0, load: () => {} });
    const program = inbox({
      start: (host) => void host.after(10, { type: 'Tick' }),
      onTimer: (_s, _t, host) => host.send(1, note('x')),
    });
    const scenario = scenarioOf({
      programs: [program, inbox()],
      faults: [{ ...fault, at: 5, nodes: [0], point: 'before-send' }],
      spec: { observer },
    });
    const report = runSeed(scenario, '1', { trace: (line) => lines.push(line) });
    expect(report.verdict).toBe('pass');
    const crash = lines.find(({ kind }) => kind === 'crash-point');
    expect(crash).toMatchObject({ node: 'n1', type: 'before-send', atMicros: 10 });
    expect(lines.find(({ i }) => i === crash?.i)?.kind).toBe('timer');
    expect(touched[(crash?.i ?? 0) - 1]).toBe(-1);
  });

  it('is rejected if its name or its occurrence is invalid', () => {
    const refuse = (extra: object) => (): unknown => worldOf({ faults: [{ ...fault, ...extra } as unknown as Fault] });
    expect(refuse({ point: 'somewhere' })).toThrow(
      'plan.faults[0].point is "somewhere"; expected one of before-send, after-send',
    );
    expect(refuse({ point: 'after-send', occurrence: 0 })).toThrow(
      'plan.faults[0].occurrence is 0; expected an integer >= 1',
    );
  });
});

describe('two crash points on one node', () => {
  it('take effect one after the other', () => {
    const world = worldOf({
      link,
      programs: [inbox(), worker(), inbox()],
      faults: [
        { ...fault, point: 'before-send', until: 20_000 },
        { ...fault, point: 'after-send', occurrence: 4, until: 90_000 },
      ],
    });
    const ping = (at: number): void => {
      world.runUntil(at);
      hostOf(world, 0).send(1, { type: 'Ping' });
      world.runUntil(at + 5_000);
    };
    ping(5_000);
    expect([world.view.isUp(1), notes(world, 2)]).toEqual([false, []]);
    world.runUntil(20_000);
    expect([world.view.isUp(1), world.view.bootCountOf(1)]).toEqual([true, 2]);
    ping(30_000);
    expect([world.view.isUp(1), notes(world, 2), notes(world, 0)]).toEqual([true, ['first'], ['second']]);
    ping(40_000);
    expect([world.view.isUp(1), world.results.tally.coverage.get('effect/crash-at')]).toEqual([false, 2]);
    world.runUntil(90_000);
    expect([world.view.isUp(1), world.view.bootCountOf(1)]).toEqual([true, 3]);
  });
});
