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
  hasEffect: true,
  tookMicros: 0,
} as const;

it.each<[string, SessionFact]>([
  ['app: delete from a -> 1 row', { ...statement, result: '1 row' }],
  ['transaction 7 of app: delete from a', { ...statement, session: open, result: '' }],
  [
    'app waits for a lock of transaction 7 of app and job (which runs `vacuum`): delete from a',
    { type: 'lock-wait', session, batch, holders: [open, open, { client: 'job', sql: 'vacuum' }] },
  ],
  ['the session of app ends with 57P01', { type: 'session-end', session, error: '57P01' }],
  ['the session of transaction 7 of app ends, and rolls back', { type: 'session-end', session: open }],
  ['transaction 7 of app was open at the crash, and is rolled back', { type: 'session-lost', session: open }],
  ['app got no reply before the crash: delete from a', { type: 'session-lost', session, batch }],
])('formats a fact as: %s', (text, fact) => {
  expect(describeSessionFact(fact)).toBe(text);
});
