import { expect, it } from 'vitest';
import { SeededStreams } from '@barksim/sim-core';
import { SLOW } from '../../../test-kit.ts';
import { gistOfText } from '../src/model/gist.ts';
import type { NodeSentence } from '../src/model/run-event.ts';
import { chooseSentences } from '../src/story/choose-sentences.ts';
import { keepOrder, mergeSentences } from '../src/story/merge-sentences.ts';

const NODES = ['n1', 'n2', 'n3'];

function tell(sentences: readonly NodeSentence[]) {
  const explained = { violation: 'job1 is done twice', nodeNames: NODES, evidence: undefined, isDeadline: false };
  return keepOrder(chooseSentences(mergeSentences(sentences, -1), explained));
}

function sentencesOf(texts: readonly string[]): NodeSentence[] {
  return texts.map((text, n) => ({
    text,
    gist: gistOfText('narrator', text.slice(2)),
    node: text.slice(0, 2),
    importance: 2,
    eventIndex: n,
    atMicros: n,
  }));
}

it('merges the sentences of several nodes only if they are neighbors', () => {
  const told = tell(sentencesOf(['n1 completes job1', 'n2 completes job1', 'n1 leases job2', 'n3 completes job1']));
  expect(told.map(({ text }) => text)).toEqual([
    'each of n1 and n2 completes job1',
    'n1 leases job2',
    'n3 completes job1',
  ]);
});

it('tells any sentences in their true order', SLOW, () => {
  for (let seed = 0; seed < 300; seed += 1) {
    const random = new SeededStreams(String(seed)).stream('sentences');
    const draw = (): string => `${random.pick(NODES)} ${random.pick(['leases', 'completes'])} job${random.int(1, 3)}`;
    const sentences = sentencesOf(Array.from({ length: random.int(1, 60) }, draw));
    const lines = tell(sentences);
    for (const [place, { text, eventIndex }] of lines.entries()) {
      const before = sentences.slice(eventIndex, lines[place + 1]?.eventIndex).map((sentence) => sentence.text);
      const [action] = /\w+ job\d/.exec(text)!;
      for (const node of text.match(/\bn\d/g)!) expect(before, `seed ${seed}`).toContain(`${node} ${action}`);
    }
  }
});
