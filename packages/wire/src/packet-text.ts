/** Reads a piece of a connection as text, for people. It knows nothing about earlier pieces. */
import { shownBytes } from './bytes.ts';
import { findMessages, summarizeText } from './http/http-text.ts';
import { PostgresConversation } from './postgres/conversation.ts';
import { BodyReader, encodeLogin, encodeMessage, isPostgresStart } from './postgres/messages.ts';
import { describeResult, describeSqlError, describeStatement } from './sql/statement-text.ts';
import { describeCommand, describeReply, readRedisValue } from './redis/redis-text.ts';

type Side = 'client' | 'server';

/** The type of a message of PostgreSQL, and the start of its length. */
const POSTGRES_MESSAGE = /^[A-Za-z123]\0\0/;
const READY = encodeMessage('Z', 'I');

/** Returns requests, statements, commands or their results in one line. Other text remains as it is. */
export function summarizePacket(bytes: string, to: Side = 'server'): string {
  if (findMessages(bytes).length > 0) return summarizeText(bytes);
  const postgres = to === 'server' ? readPostgresRequest(bytes) : readPostgresReply(bytes);
  return postgres || readRedis(bytes, to) || shownBytes(bytes);
}

/** Returns a conversation after its login. */
function openConversation(): PostgresConversation {
  const conversation = new PostgresConversation({});
  conversation.fromClient(encodeLogin({}));
  conversation.fromServer(READY);
  return conversation;
}

function readPostgresRequest(bytes: string): string {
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

function readPostgresReply(bytes: string): string {
  if (!POSTGRES_MESSAGE.test(bytes)) return '';
  if (bytes.startsWith('R')) return 'reply to the login';
  const conversation = openConversation();
  conversation.fromClient(encodeMessage('Q', '\0'));
  const batch = conversation.pending[0]!;
  conversation.fromServer(bytes);
  const told = batch.results.map((result) => (result.rows.length === 0 ? result.tag : describeResult(result)));
  return [...told, ...(batch.error === undefined ? [] : [describeSqlError(batch.error)])].join('; ');
}

function readRedis(bytes: string, to: Side): string {
  const texts: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const value = (to === 'server' ? '*' : '+-:$*_,#%~>=!').includes(bytes[at]!)
      ? readRedisValue(bytes, at)
      : undefined;
    if (value === undefined) return texts.length === 0 ? '' : `${texts.join('; ')}; …`;
    texts.push(to === 'server' ? describeCommand(value) : describeReply(value));
    at = value.end;
  }
  return texts.join('; ');
}
