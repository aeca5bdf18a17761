/** Helpers for the test programs, which run inside the simulation. */
import pg from 'pg';

export { setTimeout as sleep } from 'node:timers/promises';

/** The prefix distinguishes these lines from a node's other notes. */
export const print = (...values: unknown[]): void => console.log(`> ${values.map(String).join(' ')}`);

/** `failure` is the first error that ended the session. */
export type Session = pg.Client & { failure?: string };

export async function connect(config: pg.ClientConfig = {}): Promise<Session> {
  const session: Session = new pg.Client({ host: 'db', user: 'postgres', ...config });
  session.on('error', (error) => (session.failure ??= codeOf(error)));
  await session.connect();
  return session;
}

/** Returns the last statement's values, `ok` if it returned no rows, or the error code. */
export async function ask(session: Session, text: string, values: unknown[] = []): Promise<string> {
  try {
    const { rows } = [await session.query({ text, values, rowMode: 'array' })].flat().at(-1)!;
    return rows.length === 0 ? 'ok' : rows.flat().join(' ');
  } catch (error) {
    return codeOf(error as Error);
  }
}

/** Appends the elapsed virtual time to a result, in steps of 100 ms. */
export async function timed(result: Promise<unknown>): Promise<string> {
  const start = performance.now();
  return `${await result} after ${Math.round((performance.now() - start) / 100) * 100} ms`;
}

export function codeOf(error: Error & { code?: string }): string {
  return error.code ?? error.message;
}
