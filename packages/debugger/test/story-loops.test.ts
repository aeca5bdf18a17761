import { expect, it } from 'vitest';
import { inWords, type NodeSentence } from '../src/model/run-event.ts';
import { chooseSentences } from '../src/story/choose-sentences.ts';
import { keepOrder, mergeSentences } from '../src/story/merge-sentences.ts';

it('tells the error of a crash loop once for each node, with its count', () => {
  const sentences = 'abcabacbcbabc'
    .split('')
    .flatMap((node) => [
      { node, text: `${node} restarts`, importance: 3 as const, gist: { kind: 'restart' } },
      { node, text: `${node} fails`, importance: 2 as const, gist: { kind: 'note' } },
    ])
    .map((sentence, eventIndex): NodeSentence => ({ ...sentence, eventIndex, atMicros: eventIndex }));
  const explained = { violation: 'all are down', nodeNames: ['a', 'b', 'c'], evidence: undefined, isDeadline: true };
  const lines = keepOrder(chooseSentences(mergeSentences(sentences, 99), explained)).map(inWords);
  expect(lines.filter((line) => line.includes('fails'))).toEqual([
    'a fails [4 times like this since #1]',
    'b fails [5 times like this since #3]',
    'c fails [4 times like this since #5]',
  ]);
});
