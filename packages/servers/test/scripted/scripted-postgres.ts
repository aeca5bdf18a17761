/** A script that speaks PostgreSQL's simple query protocol. It only understands begin, commit and rollback. */
import { onTestFinished, vi } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import * as images from '../../src/images/database-image.ts';
import type { ServerOutput } from '../../src/supervised/supervisor-messages.ts';
import { scriptedSetup, type Script } from './scripted-server.ts';

/** Rows, a command tag, or an error. */
export type Result =
  | readonly Readonly<Record<string, string | number | null>>[]
  | { readonly tag: string }
  | { readonly code: string; readonly message: string };

/** Returns a statement's result, or undefined for success. After `waits`, it is called again on each request. */
export type Answer = (sql: string, node: string) => Result | 'waits' | undefined;

const integer = (value: number, bytes: number): string =>
  Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex').toString('latin1');

const encodeMessage = (type: string, bytes: string): string => type + integer(bytes.length + 4, 4) + bytes;

export function encodeResult(result: Result): string {
  if ('code' in result) return encodeMessage('E', `SERROR\0C${result.code}\0M${result.message}\0\0`);
  if ('tag' in result) return encodeMessage('C', `${result.tag}\0`);
  const list = (type: string, items: string[]): string =>
    encodeMessage(type, integer(items.length, 2) + items.join(''));
  const cell = (value: unknown): string =>
    value === null ? '\xff'.repeat(4) : integer(String(value).length, 4) + String(value);
  const columns = Object.keys(result[0] ?? { id: null }).map((name) => name + '\0'.repeat(19));
  const rows = result.map((row) => list('D', Object.values(row).map(cell)));
  return list('T', columns) + rows.join('') + encodeMessage('C', `SELECT ${result.length}\0`);
}

function usualResultOf(sql: string): Result {
  const verb = /\w+/.exec(sql)![0].toUpperCase();
  return verb === 'SELECT' ? [] : { tag: verb === 'UPDATE' ? 'UPDATE 1' : verb };
}

/** The sessions have the pids 100, 101 and so on. The user `nobody` does not exist. */
export function postgresScript(answer: Answer = () => undefined): Script {
  const running = new Map<number, string>();
  const inTransaction = new Set<number>();
  let node = '';

  function logIn(connection: number, login: string): ServerOutput {
    if (login.includes('nobody'))
      return { connection, bytes: encodeResult({ code: '28000', message: 'no role' }), isClosed: true };
    const key = encodeMessage('K', integer(100 + connection, 4) + integer(0, 4));
    return { connection, bytes: encodeMessage('R', integer(0, 4)) + key + encodeMessage('Z', 'I'), isClosed: false };
  }

  function tryToFinish([connection, sql]: [number, string]): ServerOutput[] {
    const results = sql.split(';').map((statement) => answer(statement.trim(), node) ?? usualResultOf(statement));
    if (!results.every((result) => result !== 'waits')) return [];
    running.delete(connection);
    if (sql.startsWith('begin')) inTransaction.add(connection);
    if (/(?:commit|rollback)$/.test(sql)) inTransaction.delete(connection);
    const ready = encodeMessage('Z', inTransaction.has(connection) ? 'T' : 'I');
    return [{ connection, bytes: results.map(encodeResult).join('') + ready, isClosed: false }];
  }

  return ({ operation, connection = -1, bytes = '', monotonicMicros }) => {
    const wakeMicros = monotonicMicros + SECOND;
    if (operation === 'boot') {
      node = /^\S+ (\S+)/.exec(bytes)![1]!;
      return { listens: [5432], wakeMicros };
    }
    if (operation === 'signal' && connection < 0) return { exit: { code: 0, log: '' } };
    if (operation === 'close') return { outputs: [{ connection, bytes: '', isClosed: true }], wakeMicros };
    if (operation === 'send' && bytes.startsWith('\0')) return { outputs: [logIn(connection, bytes)], wakeMicros };
    if (operation === 'send' && bytes.startsWith('Q')) running.set(connection, bytes.slice(5, -1));
    return { outputs: [...running].flatMap(tryToFinish), wakeMicros };
  };
}

/** Makes `postgresServer` run this script for the rest of the test. */
export function replacePostgres(answer?: Answer): void {
  const spy = vi.spyOn(images, 'describeDatabase').mockReturnValue(scriptedSetup(() => postgresScript(answer), 5432));
  onTestFinished(() => spy.mockRestore());
}
