/** The simulation neither hides an anomaly that PostgreSQL allows, nor adds one. */
import { beforeEach, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import { needPostgres } from '../installed-servers.ts';
import { printedBy } from './run-sql.ts';

beforeEach(needPostgres);

const ROUNDS = sized(7, 100);

it.each([
  // Without transactions, every anomaly occurs, which shows that the search can find them all.
  ['none', ['G0', 'G1a', 'G1b', 'G1c', 'OTV', 'PMP', 'P4', 'G-single', 'G2-item', 'G2']],
  ['read committed', ['PMP', 'P4', 'G-single', 'G2-item', 'G2']],
  ['repeatable read', ['G2-item', 'G2']],
  ['serializable', []],
])('at isolation level %s, finds exactly %j', async (level, allowed) => {
  const begin = level === 'none' ? '' : `begin isolation level ${level}; `;
  const code = `import { ANOMALIES, search } from '${new URL('../sessions/anomalies.ts', import.meta.url)}';
    const allowed = ${JSON.stringify(allowed)};
    for await (const name of search({ connect, ask, begin: '${begin}', conflict: '40001' },
      ANOMALIES, ${ROUNDS}, allowed))
      print(name);
    print('done')`;
  const found = await printedBy(code, { duration: `${15 + 3 * ROUNDS}s` });
  expect(new Set(found)).toEqual(new Set([...allowed, 'done']));
});
