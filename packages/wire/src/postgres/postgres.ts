/** Parses PostgreSQL traffic into calls: one for the login, and one per statement. */
import type { Protocol } from '../protocol.ts';
import { SqlReader } from '../sql-sessions/sql-reader.ts';
import { describeResult, describeSqlError, describeStatement } from '../sql/statement-text.ts';
import { PostgresConversation } from './conversation.ts';
import { BodyReader, encodeLogin, encodeMessage, isPostgresStart } from './messages.ts';

/** Matches a PostgreSQL message's type byte and the high bytes of its length. */
const POSTGRES_MESSAGE = /^[A-Za-z123]\0\0/;

export const POSTGRES: Protocol = {
  name: 'sql',
  replies: 'each',
  isSql: true,
  isStart: isPostgresStart,
  createReader: (connection) => new SqlReader(connection, (events) => new PostgresConversation(events)),
  summarize: (bytes, to) => (to === 'server' ? summarizeRequest(bytes) : summarizeReply(bytes)),
};

/** Returns a connection parser that is already past the login, so that it can parse a packet in isolation. */
function openConversation(): PostgresConversation {
  const conversation = new PostgresConversation({});
  conversation.fromClient(encodeLogin({}));
  conversation.fromServer(encodeMessage('Z', 'I'));
  return conversation;
}

function summarizeRequest(bytes: string): string {
  if (isPostgresStart(bytes)) return 'log in';
  if (!POSTGRES_MESSAGE.test(bytes)) return '';
  const conversation = openConversation();
  const messages = conversation.fromClient(bytes);
  const statements = conversation.pending.flatMap((batch) => batch.statements);
  if (statements.length > 0) return statements.map(describeStatement).join('; ');
  const prepared = messages.find(({ type }) => type === 'P');
  if (prepared === undefined) return messages.some(({ type }) => type === 'X') ? 'log out' : '';
  const body = new BodyReader(prepared.body);
  body.text();
  return `prepare ${describeStatement({ text: body.text(), values: [] })}`;
}

function summarizeReply(bytes: string): string {
  if (!POSTGRES_MESSAGE.test(bytes)) return '';
  if (bytes.startsWith('R')) return 'reply to the login';
  const conversation = openConversation();
  conversation.fromClient(encodeMessage('Q', '\0'));
  const batch = conversation.pending[0]!;
  conversation.fromServer(bytes);
  const summaries = batch.results.map((result) => (result.rows.length === 0 ? result.tag : describeResult(result)));
  return [...summaries, ...(batch.error === undefined ? [] : [describeSqlError(batch.error)])].join('; ');
}
