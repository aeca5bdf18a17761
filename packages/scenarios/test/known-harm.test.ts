/**
 * The known bugs reach their harm with fixed seeds. After a change of behavior, `npm run test:long -- known-harm -u`
 * searches for the seeds again.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { isUpdatingSnapshots, sampled } from '../../../test-kit.ts';
import { scenarios } from '../src/catalog.ts';
import { isSafetyBug, runForHarm, searchHarm } from './harm-search.ts';
import type { KnownHarm } from './known-bugs-page.ts';

const GOLDEN = fileURLToPath(new URL('./golden/known-harm.json', import.meta.url));
const SEARCH_MILLIS = 600_000;

const harms: Record<string, KnownHarm> = JSON.parse(readFileSync(GOLDEN, 'utf8'));
const swarms = scenarios.filter(({ name }) => name.endsWith('/swarm'));

describe.each(swarms.map((swarm) => [swarm.name, swarm] as const))('%s', (_name, swarm) => {
  const ids = sampled(swarm.bugs.filter(isSafetyBug), 1).map(({ id }) => id);
  it.for(ids)('has the known harm of %s', { timeout: SEARCH_MILLIS }, (id, context) => {
    if (isUpdatingSnapshots(context)) harms[id] = searchHarm(swarm, id);
    expect(harms, 'run this test with -u').toHaveProperty(id);
    for (const [which, found] of Object.entries(harms[id]!)) {
      if (found === null) continue;
      expect(runForHarm(swarm, id, found.seed, which === 'seenByClient').violations[0]?.harm).toBe(found.harm);
    }
  });
});

it('figure 8, a vote that is not durable, and a vote of an earlier term reach harm', () => {
  expect(['R1', 'E3', 'E5'].filter((id) => !harms[id]?.any)).toEqual([]);
});

it('golden/known-harm.json has current bugs only', async () => {
  const known = swarms.flatMap(({ bugs }) => bugs.filter((bug) => isSafetyBug(bug) && bug.id in harms));
  const lines = known.map(({ id }) => `  "${id}": ${JSON.stringify(harms[id])}`);
  await expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot(GOLDEN);
});
