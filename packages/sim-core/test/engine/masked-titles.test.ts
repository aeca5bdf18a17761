/** Machines with different files `.env` mask different words of a title. */
import { expect, it } from 'vitest';
import { FindingLog } from '../../src/engine/finding-log.ts';
import type { World } from '../../src/engine/world.ts';
import { mayBeSameTitle } from '../../src/properties/findings.ts';

it('an entry of `accept` covers its finding also where a word of it is masked, and no other finding', () => {
  const world = { secrets: { mask: (text: string) => text.replace('old-harbor', '**********') } } as unknown as World;
  const log = new FindingLog(world, {}, { accept: { 'operations/succeed: no old-harbor': 'known' } });
  for (const subject of ['no *', 'no new-harbor'])
    log.add({ rule: 'operations/succeed', subject, expected: '', seen: '', isWarning: true }, 0, {
      eventIndex: 1,
      atMicros: 0,
    });
  expect([...log.remarks.values()].map(({ kind }) => kind)).toEqual(['accepted', 'warning']);
});

it('two titles may be the same only if they differ under a mask', () => {
  expect(mayBeSameTitle('no a/b (c)', 'no * (c)')).toBe(true);
  expect(mayBeSameTitle('no * (c)', 'no a/b (d)')).toBe(false);
});
