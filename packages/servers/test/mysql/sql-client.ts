/** The MySQL version of the helpers for test programs, which run inside the simulation. */
import mysql from 'mysql2/promise';

export type Session = mysql.Connection;

export async function connect(options: mysql.ConnectionOptions = {}): Promise<Session> {
  const session = await mysql.createConnection({
    host: 'db',
    user: 'root',
    password: 'anything',
    database: 'test',
    ...options,
  });
  session.on('error', () => {});
  return session;
}

/** Returns the last statement's values, `ok` if it returned no rows, or the first error code. */
export async function ask(session: Session, text: string): Promise<string> {
  try {
    let rows: unknown;
    for (const sql of text.split('; ')) [rows] = await session.query({ sql, rowsAsArray: true });
    return Array.isArray(rows) && rows.length > 0 ? rows.flat().join(' ') : 'ok';
  } catch (error) {
    return (error as { code?: string }).code ?? 'closed';
  }
}
