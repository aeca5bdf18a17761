/** The simulation neither hides an anomaly that InnoDB allows, nor adds one. */
import { beforeEach, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import { needMysql } from '../installed-servers.ts';
import { bank, printedBy } from './run-mysql.ts';

beforeEach(needMysql);

const ROUNDS = sized(3, 7);
const AT_REPEATABLE_READ = ['PMP with a write', 'P4', 'G-single with a write', 'G2-item', 'G2'];
const AT_READ_COMMITTED = ['PMP', 'G-single', ...AT_REPEATABLE_READ];
const AT_READ_UNCOMMITTED = ['G1a', 'G1b', 'G1c', 'OTV', ...AT_READ_COMMITTED];

// From 11.6 on, MariaDB is stricter than MySQL by default.
const db = bank({ settings: { loose_innodb_snapshot_isolation: false } });

it.each([
  // Without transactions, every anomaly occurs, which shows that the search can find them all.
  ['none', ['G0', ...AT_READ_UNCOMMITTED]],
  ['read uncommitted', AT_READ_UNCOMMITTED],
  ['read committed', AT_READ_COMMITTED],
  ['repeatable read', AT_REPEATABLE_READ],
  ['serializable', []],
])('at isolation level %s, finds exactly %j', async (level, allowed) => {
  const begin = level === 'none' ? '' : `set transaction isolation level ${level}; begin; `;
  const code = `import { ANOMALIES, search, WITH_WRITES }
    from '${new URL('../sessions/anomalies.ts', import.meta.url)}';
    const database = { connect, ask, begin: '${begin}', conflict: 'ER_LOCK_DEADLOCK' };
    const allowed = ${JSON.stringify(allowed)};
    for await (const name of search(database, { ...ANOMALIES, ...WITH_WRITES }, ${ROUNDS}, allowed))
      print(name);
    print('done')`;
  const found = await printedBy(code, { nodes: { db }, duration: '36s' });
  expect(new Set(found)).toEqual(new Set([...allowed, 'done']));
});
