/** Machines with different `.env` files mask different words in a title. */
import { expect, it } from 'vitest';
import { FindingLog, type RunProgress } from '../../src/engine/finding-log.ts';
import type { RunResults } from '../../src/engine/run-results.ts';
import { mayBeSameTitle } from '../../src/properties/findings.ts';

it('an `accept` entry matches only its own finding, even if a word in it is masked', () => {
  const results = { secrets: { mask: (text: string) => text.replace('old-harbor', '**********') } } as RunResults;
  const log = new FindingLog(
    {} as RunProgress,
    results,
    {},
    { accept: { 'operations/succeed: no old-harbor': 'known' } },
  );
  for (const subject of ['no *', 'no new-harbor'])
    log.add({ rule: 'operations/succeed', subject, expected: '', seen: '', isWarning: true }, 0, {
      eventIndex: 1,
      atMicros: 0,
    });
  expect([...log.remarks.values()].map(({ kind }) => kind)).toEqual(['accepted', 'warning']);
});

it('two titles can match only if all their differences are masked', () => {
  expect(mayBeSameTitle('no a/b (c)', 'no * (c)')).toBe(true);
  expect(mayBeSameTitle('no * (c)', 'no a/b (d)')).toBe(false);
});
