import { describe, expect, it } from 'vitest';
import type { AnyProgram, CallFault } from '../../../src/index.ts';
import type { World } from '../../../src/internal.ts';
import { ImmerRunner } from '../../../src/engine/handlers/immer-runner.ts';
import { hostOf, note, notes, inbox, worldOf } from '../../support/inbox-worlds.ts';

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

const fault = {
  kind: 'call-fault',
  action: 'kill',
  at: 5_000,
  until: 50_000,
  durationMicros: 50_000,
  nodes: [1],
} as const;

/** The worker receives a ping at 6,000 us. */
function run(extra: Partial<CallFault>, immer: boolean, program = worker()): World {
  const world = worldOf({ link, programs: [inbox(), program, inbox()], faults: [{ ...fault, ...extra }] });
  if (immer) world.runThroughImmer(new ImmerRunner(false));
  world.runUntil(5_000);
  hostOf(world, 0).send(1, { type: 'Ping' });
  world.runUntil(49_000);
  return world;
}

/** Returns the worker's cell, the notes that it sent, and the length of its log. */
function effectsOf(world: World): unknown[] {
  const { disk } = hostOf(world, 1);
  return [disk.cell('step').read(), ...notes(world, 2), ...notes(world, 0), disk.log('wal').lastIndex];
}

describe.each([
  ['directly', false],
  ['through Immer', true],
])('a fault that stops a handler, run %s,', (_, immer) => {
  it.each([
    [1, [1, 0]],
    [2, [1, 'first', 0]],
    [3, [1, 'first', 'second', 0]],
    [4, [1, 'first', 'second', 1]],
  ])('keeps only the first %i writes and sends', (occurrence, expected) => {
    const world = run({ occurrence }, immer);
    expect([world.view.isUp(1), effectsOf(world)]).toEqual([false, expected]);
  });

  it('can cut the power before the sync ends', () => {
    expect(effectsOf(run({ action: 'crash', call: 'append wal' }, immer))).toEqual([undefined, 'first', 'second', 0]);
  });

  it('counts rewriting a log record as a write', () => {
    const program = worker((host) => host.disk.log('wal').rewrite(host.disk.log('wal').append('early')));
    expect(effectsOf(run({ occurrence: 2 }, immer, program))).toEqual([undefined, 1]);
  });

  it('counts a sendWhenDurable message when it is actually sent', () => {
    const program = inbox({
      onMessage(_state, _message, _from, host) {
        host.disk.cell('vote').write('n1');
        for (const text of ['a', 'b', 'c']) host.sendWhenDurable(2, note(text));
      },
    });
    const world = run({ action: 'crash', call: 'Note', occurrence: 2 }, immer, program);
    expect(notes(world, 2).toSorted()).toEqual(['a', 'b']);
    expect(world.view.durableDiskOf(1).readCell('vote')).toBe('n1');
  });

  it('keeps earlier state changes and cancels the timers', () => {
    const program = worker((_host, state) => (state.begun = true));
    const world = run({ call: 'append wal' }, immer, program);
    expect([world.view.stateOf(1).begun, world.view.stateOf(1).finished]).toEqual([true, undefined]);
    world.runUntil(60_000);
    expect([world.view.bootCountOf(1), world.view.stateOf(1)]).toEqual([2, { received: [], fired: [] }]);
  });

  it.each<[string, (host: any) => void]>([
    ['returns', () => {}],
    ['writes', (host) => host.disk.cell('step').write(2)],
    ['sends', (host) => host.send(2, note('sorry'))],
    ['fails a check', (host) => host.probe.always(false, 'writes work', 'they do', 'one threw')],
    ['starts an operation', (host) => host.history.invoke({})],
    ['throws another error', () => JSON.parse('')],
  ])('also stops a handler that catches the signal and %s', (_name, goOn) => {
    const program = inbox({
      onMessage(_state, _message, _from, host) {
        try {
          host.disk.cell('step').write(1);
        } catch {
          goOn(host);
        }
      },
    });
    const world = run({}, immer, program);
    expect([world.view.isUp(1), effectsOf(world)]).toEqual([false, [1, 0]]);
    expect([world.results.findings.firstViolation, world.history.operations]).toEqual([null, []]);
  });

  it('can interrupt a boot', () => {
    const program = inbox({
      start: (host) => host.disk.cell('boots').write((host.disk.cell<number>('boots').read() ?? 0) + 1),
    });
    const world = worldOf({
      programs: [program],
      faults: [
        { ...fault, nodes: [0] },
        { kind: 'kill', at: 6_000, until: 6_001, nodes: [0] },
      ],
    });
    if (immer) world.runThroughImmer(new ImmerRunner(false));
    const status = (): unknown[] => [world.view.isUp(0), hostOf(world, 0).disk.cell('boots').read()];
    world.runUntil(49_000);
    expect(status()).toEqual([false, 2]);
    world.runUntil(60_000);
    expect(status()).toEqual([true, 3]);
  });
});

it('restarts a program that stopped on a failed write by the time that the fault ends', () => {
  const world = run({ action: 'fail', restartAfterMicros: 1_000_000 }, false);
  expect(world.view.isUp(1)).toBe(false);
  world.runUntil(50_000);
  expect(world.view.isUp(1)).toBe(true);
  world.runUntil(2_000_000);
  expect(world.view.bootCountOf(1)).toBe(2);
});

describe('a fault with `fromBoot`', () => {
  const installer = inbox({
    start(host) {
      if (host.disk.cell('header').read() !== undefined) return;
      host.disk.cell('header').write(1);
      host.disk.cell('body').write(2);
    },
  });
  const atBoot = { ...fault, at: 0, fromBoot: true };

  it.each<[Partial<CallFault>, unknown[]]>([
    [{ action: 'kill' }, [1, undefined]],
    [{ action: 'fail', occurrence: 2 }, [1, undefined]],
    [{ action: 'crash' }, [1, 2]],
  ])('interrupts the first start, and the node is up again without a delay: %j', (extra, cells) => {
    const world = worldOf({ programs: [inbox(), installer], faults: [{ ...atBoot, ...extra }] });
    world.runUntil(0);
    const { disk } = hostOf(world, 1);
    expect([world.view.isUp(1), world.view.bootCountOf(1)]).toEqual([true, 2]);
    expect([disk.cell('header').read(), disk.cell('body').read()]).toEqual(cells);
    world.runUntil(60_000);
    expect([world.view.isUp(1), world.view.bootCountOf(1)]).toEqual([true, 2]);
  });

  it('must be the only one', () => {
    expect(() => worldOf({ faults: [atBoot, { ...atBoot, nodes: [0] }] })).toThrow('expected at most one');
  });
});

it('a fault with `knownFileCalls` skips those calls and all messages', () => {
  const world = run({ knownFileCalls: ['write step'] }, false);
  expect([world.view.isUp(1), effectsOf(world)]).toEqual([false, [1, 'first', 'second', 1]]);
  expect(run({ knownFileCalls: ['write step', 'append wal'] }, false).view.isUp(1)).toBe(true);
});
