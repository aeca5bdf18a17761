import { describe, expect, it } from 'vitest';
import { Timeline, type AnyProgram, type Host, type TraceLine } from '../../src/index.ts';
import { explainEvent, findLastWrite, type Explanation } from '../../src/internal.ts';
import { scenarioOf, type Setup } from '../support/inbox-worlds.ts';

interface State {
  sum: number;
  last: { text: string };
  parts: number[];
  seen: Map<string, number>;
  unused: number;
}

/** n1 sends `Add`, `Rename` and `Read` to n2 on timers. Each of n2's handlers reads a different part of its state. */
const program: AnyProgram = {
  kind: 'notebook',
  messageTypes: ['Add', 'Rename', 'Read'],
  timerTypes: ['Add', 'Rename', 'Read'],
  start(host: Host): State {
    if (host.id === 0) {
      for (const [at, type] of ['Add', 'Rename', 'Add', 'Read'].entries()) host.after((at + 1) * 10_000, { type });
    }
    return { sum: 0, last: { text: '' }, parts: [0, 0], seen: new Map(), unused: 0 };
  },
  onTimer: (_state, { type }, host) => host.send(1, { type }),
  onMessage(state: State, { type }) {
    if (type === 'Add') {
      state.sum += 1;
      state.parts[1] = state.sum;
    } else if (type === 'Rename') {
      state.last.text = 'renamed';
      state.seen.set('name', 1);
    } else {
      state.unused = state.parts[1]! + state.last.text.length + state.seen.size + structuredClone(state.parts).length;
    }
  },
};

const setup: Setup = { programs: [program, program] };

/** Returns the timeline, and the index of the last event of this kind and type. */
function locate(kind: string, type: string, given: Setup = setup): { timeline: Timeline; index: number } {
  const timeline = new Timeline(scenarioOf(given), '1', { checkpointEvery: 3 });
  const accepts = (header: TraceLine): boolean => header.kind === kind && header.type === type;
  return { timeline, index: timeline.findPrevious(timeline.totalEvents + 1, accepts)! };
}

describe('the cause of an event', () => {
  const causeOf = (kind: string, type: string): Explanation['cause'] => {
    const { timeline, index } = locate(kind, type);
    return explainEvent(timeline, index).cause;
  };

  it('is the event that sent the message', () => {
    expect(causeOf('message', 'Read')).toMatchObject({ how: 'sent it', header: { kind: 'timer', type: 'Read' } });
  });

  it('is the start of the run for a timer set during boot', () => {
    expect(causeOf('timer', 'Read')).toMatchObject({ how: 'set it', index: 0 });
  });

  it('is found even if it is thousands of events earlier', () => {
    const patient: AnyProgram = {
      ...program,
      start(host: Host) {
        host.after(10, { type: 'Add' });
        return { ticks: 0 };
      },
      onTimer(state, { type }, host) {
        state.ticks += 1;
        if (state.ticks === 5) host.after(100_000, { type: 'Rename' });
        if (type === 'Add') host.after(10, { type: 'Add' });
      },
    };
    const { timeline, index } = locate('timer', 'Rename', { programs: [patient], durationMicros: 101_000 });
    expect(index).toBeGreaterThan(9_000);
    expect(explainEvent(timeline, index).cause).toMatchObject({ index: 5, how: 'set it' });
  });
});

describe('the values that an event read', () => {
  it('are grouped by the event that last changed them', () => {
    const { timeline, index } = locate('message', 'Read');
    const [rename, add] = ['Rename', 'Add'].map((type) => locate('message', type).index);
    expect(explainEvent(timeline, index).reads).toEqual([
      { index: add, paths: [['parts'], ['parts', 1]] },
      { index: rename, paths: [['last', 'text'], ['seen']] },
    ]);
  });

  it('are tracked without changing the run', () => {
    const { timeline, index } = locate('message', 'Read');
    const before = timeline.eventAt(index);
    explainEvent(timeline, index);
    expect(new Timeline(scenarioOf(setup), '1').eventAt(index)).toEqual(before);
  });
});

describe('the last write to a value', () => {
  it('is the most recent event that changed it, up to the given index', () => {
    const { timeline, index: secondAdd } = locate('message', 'Add');
    const firstAdd = findLastWrite(timeline, 1, ['sum'], secondAdd - 1);
    expect(timeline.eventAt(firstAdd).header).toMatchObject({ kind: 'message', type: 'Add' });
    expect(firstAdd).toBeLessThan(secondAdd);
    expect(findLastWrite(timeline, 1, ['sum'], timeline.totalEvents)).toBe(secondAdd);
    expect(findLastWrite(timeline, 0, ['sum'], timeline.totalEvents)).toBe(0);
  });

  it('can be a restart', () => {
    const crash = { kind: 'crash', at: 45_000, until: 50_000, nodes: [1] } as const;
    const { timeline, index } = locate('heal', 'crash', { ...setup, faults: [crash] });
    expect(findLastWrite(timeline, 1, ['sum'], timeline.totalEvents)).toBe(index);
  });
});
