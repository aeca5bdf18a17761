import { describe, expect, it } from 'vitest';
import {
  ContractError,
  NO_EXCEPTION,
  runSeed,
  type Host,
  type Observer,
  type Reporter,
  type TraceLine,
  type WorldView,
} from '../../src/index.ts';
import { note, inbox, scenarioOf, type Handlers, type Setup } from '../support/inbox-worlds.ts';

const link = { delay: { kind: 'constant', micros: 100 } } as const;

/** The first of three nodes sends three notes to the second, one every 1,000 microseconds. */
const speaker = inbox({
  start: (host: Host<any, any>) => void host.after(1_000, { type: 'Tick', round: 1 }),
  onTimer(_state, { round }, host: Host<any, any>) {
    host.send(1, note(`round ${round}`));
    if (round < 3) host.after(1_000, { type: 'Tick', round: round + 1 });
  },
});

function speakingTo(listener: Handlers, setup: Setup = {}): ReturnType<typeof scenarioOf> {
  return scenarioOf({ programs: [speaker, inbox(listener), inbox()], link, durationMicros: 10_000, ...setup });
}

/** An observer with the given methods. */
function observing(make: (view: WorldView, report: Reporter) => Partial<Observer>): Setup {
  return {
    spec: { observer: (view, report) => ({ afterEvent() {}, save: () => null, load() {}, ...make(view, report) }) },
  };
}

describe('a probe', () => {
  it('reports a violation with the node, event and time', () => {
    const report = runSeed(
      speakingTo({
        onMessage: (_state, { text }, _from, { probe }) =>
          probe.always(text !== 'round 2', 'test/no-two', 'no second', text),
      }),
      '1',
    );
    expect(report.verdict).toBe('violation');
    expect(report.violations).toEqual([
      {
        property: 'test/no-two',
        expected: 'no second',
        seen: 'round 2',
        eventIndex: 4,
        atMicros: 2_100,
        nodes: ['n2'],
      },
    ]);
  });

  it('stops the run at the first violation', () => {
    const report = runSeed(
      speakingTo({
        onMessage(_state, { text }, _from, { probe }) {
          probe.always(text === 'round 1', 'test/first', 'one', text);
          probe.always(text === 'round 1', 'test/second', 'one', text);
        },
      }),
      '1',
    );
    expect(report.violations.map(({ property }) => property)).toEqual(['test/first']);
    expect([report.events, report.simulatedMicros]).toEqual([4, 2_100]);
  });

  it('can report a violation during a boot', () => {
    const boot = ({ probe }: Host): void => probe.always(false, 'test/boot', 'never', 'at once');
    const report = runSeed(speakingTo({ start: boot }), '1');
    expect(report.violations).toMatchObject([{ property: 'test/boot', eventIndex: 0, atMicros: 0, nodes: ['n2'] }]);
    expect(report.events).toBe(0);
  });

  it('counts reached states in the coverage', () => {
    const onMessage: Handlers['onMessage'] = (_state, _message, _from, { probe }) => probe.sometimes('test/heard');
    expect(runSeed(speakingTo({ onMessage }), '1').coverage).toEqual({ 'test/heard': 3 });
  });
});

describe('a handler that throws', () => {
  const broken: Handlers['onMessage'] = (_state, { text }) => {
    if (text === 'round 2') throw new RangeError('out of range');
  };

  it('violates node/no-exception', () => {
    expect(runSeed(speakingTo({ onMessage: broken }), '1').violations).toEqual([
      {
        property: NO_EXCEPTION,
        expected: 'every handler returns',
        seen: 'RangeError: out of range',
        eventIndex: 4,
        atMicros: 2_100,
        nodes: ['n2'],
      },
    ]);
  });

  it('is attributed to the right node during boot', () => {
    const boots = (at: number): (() => void) => {
      let count = 0;
      return () => {
        if (++count === at) throw new Error('cannot boot');
      };
    };
    expect(runSeed(speakingTo({ start: boots(1) }), '1').violations).toMatchObject([
      { property: NO_EXCEPTION, seen: 'Error: cannot boot', nodes: ['n2'], eventIndex: 0 },
    ]);
    const faults = [{ kind: 'crash', at: 500, until: 600, nodes: [1] }] as const;
    expect(runSeed(speakingTo({ start: boots(2) }, { faults }), '1').violations).toMatchObject([
      { property: NO_EXCEPTION, seen: 'Error: cannot boot', nodes: ['n2'], eventIndex: 2, atMicros: 600 },
    ]);
  });

  it('can throw any value', () => {
    const onMessage = (): never => {
      throw 'a text';
    };
    expect(runSeed(speakingTo({ onMessage }), '1').violations[0]?.seen).toBe('a text');
  });
});

describe('a program that breaks the node contract', () => {
  it.each([
    ['an undeclared message', (host: Host) => host.send(1, { type: 'Shout' }), "unknown message type 'Shout'"],
    ['an undeclared timer', (host: Host) => host.after(1, { type: 'Bell' }), "unknown timer type 'Bell'"],
    ['an undeclared notification', (host: Host) => host.whenDurable({ type: 'Bell' }), "unknown timer type 'Bell'"],
    [
      'a node that does not exist',
      (host: Host) => host.send(3, { type: 'Ping' }),
      'sent to unknown node 3: expected a node id from 0 to 2',
    ],
    ['a fractional delay', (host: Host) => host.after(0.5, { type: 'Tick' }), 'a delay of 0.5'],
  ])('by using %s ends the run with an error, not a violation', (_, effect: (host: Host) => unknown, message) => {
    const scenario = speakingTo({ onMessage: (_state, _message, _from, host) => void effect(host) });
    expect(() => runSeed(scenario, '1')).toThrow(ContractError);
    expect(() => runSeed(scenario, '1')).toThrow(message);
  });

  it('by returning a promise ends the run with an error', () => {
    expect(() => runSeed(speakingTo({ onMessage: async () => {} }), '1')).toThrow(ContractError);
    const asynchronousBoot = { ...inbox(), start: async () => ({}) };
    const scenario = scenarioOf({ programs: [asynchronousBoot as never] });
    expect(() => runSeed(scenario, '1')).toThrow(
      'the start handler of n1 (inbox) returned a promise: expected the state',
    );
  });

  it("by reusing another node's name is rejected", () => {
    const nodes = [{ name: 'n2' }];
    expect(() => runSeed(speakingTo({}, { nodes }), '1')).toThrow("two nodes are named 'n2': expected unique names");
  });
});

describe('an observer', () => {
  it('is called after each event, each boot and each send', () => {
    const calls: unknown[] = [];
    const faults = [{ kind: 'crash', at: 1_050, until: 1_060, nodes: [2] }] as const;
    const setup = observing((view) => ({
      afterEvent: (node) => void calls.push(['after', view.eventCount, node, view.nowMicros]),
      onSend: (from, to, message) => void calls.push(['send', from, to, message.text]),
      onBoot: (node) => void calls.push(['boot', node, view.bootCountOf(node)]),
      atTheEnd: () => void calls.push(['end', view.nowMicros]),
    }));
    runSeed(speakingTo({}, { ...setup, faults, durationMicros: 2_000 }), '1');
    expect(calls).toEqual([
      ['boot', 0, 1],
      ['boot', 1, 1],
      ['boot', 2, 1],
      ['send', 0, 1, 'round 1'],
      ['after', 1, 0, 1_000],
      ['after', 2, -1, 1_050],
      ['boot', 2, 2],
      ['after', 3, -1, 1_060],
      ['after', 4, 1, 1_100],
      ['send', 0, 1, 'round 2'],
      ['after', 5, 0, 2_000],
      ['end', 2_000],
    ]);
  });

  it('sees a sendWhenDurable message when it is actually sent', () => {
    const sends: number[] = [];
    const boot = (host: Host): void => {
      host.disk.cell('term').write(1);
      host.sendWhenDurable(1, { type: 'Ping' });
    };
    const setup = observing((view) => ({ onSend: () => void sends.push(view.nowMicros) }));
    runSeed(scenarioOf({ programs: [inbox({ start: boot }), inbox()], ...setup }), '1');
    expect(sends).toEqual([1_000]);
  });

  it('sees all properties of every node', () => {
    const seen: unknown[] = [];
    const faults = [
      { kind: 'crash', at: 1_500, nodes: [1] },
      { kind: 'pause', at: 1_500, nodes: [2] },
    ] as const;
    const setup = observing((view) => ({
      atTheEnd() {
        for (let node = 0; node < view.nodeCount; node += 1) {
          seen.push([
            view.nameOf(node),
            view.kindOf(node),
            view.isUp(node),
            view.isPaused(node),
            view.stateOf(node).received.length,
          ]);
        }
        seen.push([view.wallClockOf(0), view.monotonicClockOf(0), view.nowMicros]);
        seen.push(view.diskOf(1).cellNames(), view.durableDiskOf(1).readCell('never written'));
      },
    }));
    const nodes = [{ clock: { wallOffsetMicros: 7 } }];
    runSeed(speakingTo({}, { ...setup, faults, nodes }), '1');
    expect(seen).toEqual([
      ['n1', 'inbox', true, false, 0],
      ['n2', 'inbox', false, false, 1],
      ['n3', 'inbox', true, true, 0],
      [10_007, 10_000, 10_000],
      [],
      undefined,
    ]);
  });

  it('can stop the run with a violation', () => {
    const setup = observing((view, report) => ({
      afterEvent(node) {
        if (view.eventCount === 3) report.violation('test/three', 'fewer than three', 'three', [node, 0]);
      },
      atTheEnd: () => report.violation('test/end', 'not reached', 'reached', []),
    }));
    const report = runSeed(speakingTo({}, setup), '1');
    expect(report.violations).toEqual([
      {
        property: 'test/three',
        expected: 'fewer than three',
        seen: 'three',
        eventIndex: 3,
        atMicros: 2_000,
        nodes: ['n1', 'n1'],
      },
    ]);
    expect(report.events).toBe(3);
  });

  it('can report a violation at the end of the run', () => {
    const atTheEnd = (report: Reporter): Partial<Observer> => ({
      atTheEnd: () => report.violation('test/end', 'a', 'b', [1]),
    });
    const report = runSeed(
      speakingTo(
        {},
        observing((_, reporter) => atTheEnd(reporter)),
      ),
      '1',
    );
    expect(report.violations).toMatchObject([{ property: 'test/end', eventIndex: 6, atMicros: 10_000, nodes: ['n2'] }]);
  });

  it('can point to the conflicting event in a violation', () => {
    const setup = observing((_view, report) => ({
      atTheEnd: () => report.violation('test/end', 'a', 'b', [], { evidence: 2 }),
    }));
    expect(runSeed(speakingTo({}, setup), '1').violations).toMatchObject([{ eventIndex: 6, evidence: 2 }]);
  });

  it('can report a violation at an earlier event, where an operation returned a wrong result', () => {
    const onMessage: Handlers['onMessage'] = (_state, { text }, _from, { history }) =>
      history.ok(history.invoke({ f: 'read' }), text);
    const checking = observing(({ history }, report) => ({
      atTheEnd() {
        const { returnedEventIndex: eventIndex, returnedAtMicros: atMicros } = history.operations[1]!;
        report.violation('test/no-two', 'no second', 'round 2', [1], { at: { eventIndex, atMicros } });
      },
    }));
    const trace: TraceLine[] = [];
    const report = runSeed(speakingTo({ onMessage }, checking), '1', {
      trace: (line) => trace.push(line),
    });
    expect(report.violations).toMatchObject([{ property: 'test/no-two', eventIndex: 4, atMicros: 2_100 }]);
    expect(report).toMatchObject({ events: 6, simulatedMicros: 10_000 });
    expect(trace.at(-1)).toMatchObject({ i: 6, kind: 'violation' });
  });

  it('aborts the run with a harness error if it throws', () => {
    const thrown = new Error('the observer is wrong');
    const broken = (): never => {
      throw thrown;
    };
    for (const part of ['afterEvent', 'onSend', 'onBoot', 'atTheEnd'] as const) {
      expect(() =>
        runSeed(
          speakingTo(
            {},
            observing(() => ({ [part]: broken })),
          ),
          '1',
        ),
      ).toThrow(thrown);
    }
  });

  it('does not change the run', () => {
    const looking = observing((view) => ({
      afterEvent() {
        for (let node = 0; node < view.nodeCount; node += 1) {
          view.diskOf(node).cell(`looked for ${view.eventCount}`).read();
          expect(view.diskOf(node).log('looked for').lastIndex).toBe(0);
          view.monotonicClockOf(node);
        }
      },
    }));
    const names: unknown[] = [];
    const listing: Handlers['onMessage'] = (_state, { text }, _from, { disk }) => {
      disk.cell(`looked for ${5 - text.at(-1)}`).write(text);
      names.push([...disk.cellNames()]);
    };
    const plain = runSeed(speakingTo({ onMessage: listing }), '1', { strict: true });
    const seen = names.splice(0);
    const observed = runSeed(speakingTo({ onMessage: listing }, looking), '1', { strict: true });
    expect({ ...observed, tested: plain.tested }).toEqual(plain);
    expect(names).toEqual(seen);
  });

  it('can make the run inconclusive, and each reason is listed once', () => {
    const undecided = observing((_, report) => ({
      atTheEnd: () => [1, 2].forEach(() => report.inconclusive('test/linear', 'out of budget')),
    }));
    expect(runSeed(speakingTo({}, undecided), '1')).toMatchObject({
      verdict: 'inconclusive',
      violations: [],
      inconclusive: ['test/linear: out of budget'],
    });
    const both = observing((_, report) => ({
      atTheEnd() {
        report.inconclusive('test/linear', 'out of budget');
        report.violation('test/end', 'a', 'b', []);
      },
    }));
    expect(runSeed(speakingTo({}, both), '1')).toMatchObject({
      verdict: 'violation',
      inconclusive: ['test/linear: out of budget'],
    });
  });
});

describe('a deadline', () => {
  /** The second node must have received two notes by then. They arrive at 1,100 and 2,100 us. */
  const heardTwo = (atMicros: number): Setup => ({
    spec: {
      deadlines: [
        {
          property: 'test/progress',
          atMicros,
          expected: 'two notes heard',
          check(view) {
            const { length } = view.stateOf(1).received;
            return length >= 2 ? undefined : `${length} heard`;
          },
        },
      ],
    },
  });

  it('passes if the property holds after all events at that time', () => {
    expect(runSeed(speakingTo({}, heardTwo(2_100)), '1')).toMatchObject({ verdict: 'pass', events: 7 });
  });

  it('is missed if the property does not hold', () => {
    expect(runSeed(speakingTo({}, heardTwo(2_099)), '1').violations).toEqual([
      {
        property: 'test/progress',
        expected: 'two notes heard',
        seen: '1 heard',
        eventIndex: 4,
        atMicros: 2_099,
        nodes: [],
      },
    ]);
  });

  it('is checked at the end of the run, but not later', () => {
    expect(runSeed(speakingTo({}, heardTwo(1_999)), '1', { untilMicros: 1_998 }).verdict).toBe('inconclusive');
    expect(runSeed(speakingTo({}, heardTwo(1_999)), '1', { untilMicros: 1_999 }).verdict).toBe('violation');
  });

  it('aborts the run with a harness error if its check throws', () => {
    const check = (): never => {
      throw new Error('the check is wrong');
    };
    const deadlines = [{ property: 'p', atMicros: 5, expected: '', check }];
    expect(() => runSeed(speakingTo({}, { spec: { deadlines } }), '1')).toThrow('the check is wrong');
  });
});
