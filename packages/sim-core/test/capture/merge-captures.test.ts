import { expect, it } from 'vitest';
import type { CapturedBoot, CaptureEntry, CaptureHeader, EventCause } from '../../src/capture/capture.ts';
import { mergeCaptures } from '../../src/capture/merge-captures.ts';

const TIMER = { type: 'work' };

function event(timeOfDay: number, cause: EventCause, ...calls: CaptureEntry[]): CaptureEntry[] {
  return [['event', timeOfDay, 0, 0, cause], ...calls, ['end']];
}

function boot(node: string, timeOfDay: number, entries: CaptureEntry[] = [], diskPosition = 0): CapturedBoot {
  return { header: { node, diskPosition } as CaptureHeader, entries: [...event(timeOfDay, ['boot']), ...entries] };
}

it.each([
  [1_300, 300],
  [1_050, 104],
])("a message sent at 1100 and received at %i on the receiver's clock arrives at %i", (receivedAt, atMicros) => {
  const sender = boot('n1', 1_000, event(1_100, ['input', TIMER], ['send', 'ping', 9, 'a'], ['send', 'lost', 8, 'b']));
  expect(mergeCaptures([[sender], [boot('n2', 1_010, event(receivedAt, ['tag', 0, 'a']))]])).toMatchObject({
    schedule: [
      [
        { atMicros: 0 },
        {
          atMicros: 100,
          calls: [
            ['send', 'ping', 9, atMicros],
            ['send', 'lost', 8],
          ],
        },
      ],
      [{ atMicros: 0 }, { atMicros }],
    ],
    inputs: [{ node: 'n1', atMicros: 100, timer: TIMER }],
    faults: [],
    untilMicros: atMicros,
    omittedCount: 0,
  });
});

it('omits an event whose cause is missing, along with all later events on its node', () => {
  const entries = [...event(10, ['tag', 0, 'missing']), ...event(20, ['input', TIMER])];
  expect(mergeCaptures([[boot('n1', 0, entries)]])).toMatchObject({ omittedCount: 2, inputs: [] });
});

it('treats a node as killed before each restart and when it goes silent', () => {
  const restarted = [boot('n1', 0, event(50, ['input', TIMER])), boot('n1', 2e6)];
  expect(mergeCaptures([restarted, [boot('n2', 0)]]).faults).toEqual([
    { kind: 'kill', nodes: [1], writesBack: true, at: 1 },
    { kind: 'kill', nodes: [0], writesBack: true, at: 51, until: 2e6 },
  ]);
});

it.each([
  ['log', 7, 0],
  ['log', 8, 1],
  ['file', 7, 1],
])(
  'a kill during a %s write at position 7, followed by a boot at position %i, leaves %i writes',
  (subject, position, count) => {
    const cut = event(10, ['input', TIMER], ['write', subject, 7]).slice(0, -1);
    const { isCut, calls } = mergeCaptures([[boot('n1', 0, cut), boot('n1', 99, [], position)]]).schedule[0]![1]!;
    expect([isCut, calls.length]).toEqual([true, count]);
  },
);
