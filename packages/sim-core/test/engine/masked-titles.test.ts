/** Machines with different `.env` files mask different words in a title. */
import { expect, it } from 'vitest';
import { FindingLog } from '../../src/engine/finding-log.ts';
import type { World } from '../../src/engine/world.ts';
import { mayBeSameTitle } from '../../src/properties/findings.ts';

it('an `accept` entry matches only its own finding, even if a word in it is masked', () => {
  const world = { secrets: { mask: (text: string) => text.replace('old-harbor', '**********') } } as unknown as World;
  const log = new FindingLog(world, {}, { accept: { 'operations/succeed: no old-harbor': 'known' } });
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
