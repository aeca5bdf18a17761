import { expect, it } from 'vitest';
import { describeCall } from '../src/model/call-sentences.ts';
import type { RunCall } from '../src/model/run-activity.ts';
import { mergeSentences } from '../src/story/merge-sentences.ts';

function countLines(...outcomes: string[]): number {
  const sentences = outcomes.flatMap((outcome, eventIndex) => {
    const end = { eventIndex, atMicros: 0, outcome, isFailed: true };
    const call = { id: `c${eventIndex}`, replies: 'status', node: 'n1', target: 'n2', title: 'POST /vote', end };
    return describeCall(call as RunCall).map((sentence) => ({ ...sentence, atMicros: 0 }));
  });
  return mergeSentences(sentences, 100).length;
}

it('merges the ends of equal calls only if they have the same outcome', () => {
  expect(countLines('ECONNREFUSED', 'ECONNREFUSED')).toBe(1);
  expect(countLines('ECONNREFUSED', 'given up')).toBe(2);
});
