import { expect, it } from 'vitest';
import { describeSessionFact, type SessionFact } from '../../src/sql-sessions/session-facts.ts';

const session = { client: 'app' };
const open = { client: 'app', transaction: 7 };
const batch = { id: '1', sql: 'delete from a' };
const statement = {
  type: 'statement',
  session,
  batch,
  accesses: [],
  isFailed: false,
  tookMicros: 0,
} as const;

it.each<[string, SessionFact]>([
  ['app: delete from a -> 1 row', { ...statement, result: '1 row' }],
  ['transaction 7 from app: delete from a', { ...statement, session: open, result: '' }],
  [
    'app waits for a lock held by transaction 7 from app and job (running `vacuum`): delete from a',
    { type: 'lock-wait', session, batch, holders: [open, open, { client: 'job', sql: 'vacuum' }] },
  ],
  ["app's session ends with 57P01", { type: 'session-end', session, error: '57P01' }],
  ['transaction 7 from app rolls back because its session ends', { type: 'session-end', session: open }],
  [
    'transaction 7 from app is rolled back because it was still open at the crash',
    { type: 'session-lost', session: open },
  ],
  ['app got no reply before the crash: delete from a', { type: 'session-lost', session, batch }],
])('formats a fact as: %s', (text, fact) => {
  expect(describeSessionFact(fact)).toBe(text);
});
