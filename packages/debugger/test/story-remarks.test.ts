import { describe, expect, it } from 'vitest';
import type { TimelineEvent, TraceLine } from '@barksim/sim-core';
import { MessageFates } from '../src/model/message-fates.ts';
import { describeReply } from '../src/story/sentences/call-lines.ts';

const first = { type: 'first' };
const second = { type: 'second' };

function event(index: number, header: Partial<TraceLine>, lines: readonly Partial<TraceLine>[] = []): TimelineEvent {
  const position = { i: index, atMicros: index * 1_000 };
  return {
    index,
    atMicros: position.atMicros,
    header: { ...position, kind: 'timer', ...header },
    lines: lines.map((line) => ({ ...position, kind: 'send', ...line })),
    change: undefined,
  };
}

const send = (data: { type: string }): Partial<TraceLine> => ({ from: 'a', to: 'b', type: data.type, data });
const arrival = (data: { type: string }): Partial<TraceLine> => ({ ...send(data), kind: 'message', node: 'b' });

function fatesOf(events: readonly TimelineEvent[]): MessageFates {
  const fates = new MessageFates();
  for (const each of events) fates.add(each);
  return fates;
}

describe('story remarks', () => {
  it('point out messages that arrive out of order or twice', () => {
    const fates = fatesOf([
      event(1, { node: 'a' }, [send(first)]),
      event(2, { node: 'a' }, [send(second)]),
      event(3, arrival(second)),
      event(4, arrival(first)),
      event(5, arrival(second)),
    ]);
    expect([3, 4, 5].map((index) => fates.describeArrival(index))).toEqual([
      '',
      'late, sent at #1',
      'second copy, sent at #2',
    ]);
  });

  it('find the messages that an event sent and that were lost later', () => {
    const events = [
      event(1, { node: 'a' }, [send(first), send(second)]),
      event(2, { node: 'b' }, [{ kind: 'drop', from: 'a', to: 'b', data: { message: second, reason: 'loss' } }]),
    ];
    expect(fatesOf(events).lostIn(1)).toMatchObject([{ type: 'second' }]);
  });
});

it("shows a binary reply's size only once", () => {
  const end = { outcome: '20 bytes', reply: { body: '(20 bytes of binary data)' } };
  expect(describeReply({ end } as never, [])).toBe('(20 bytes of binary data)');
});
