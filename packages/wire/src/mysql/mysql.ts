/** Parses MySQL and MariaDB traffic into calls: one for the login, and one per statement. */
import { decodeUtf8 } from '../bytes.ts';
import type { Protocol, Side } from '../protocol.ts';
import { SqlReader } from '../sql-sessions/sql-reader.ts';
import { describeSqlError, describeStatement } from '../sql/statement-text.ts';
import { MysqlConversation } from './conversation.ts';
import { findPasswordHashes, isGreeting, isLogin } from './login.ts';
import { COMMAND, FieldReader, PacketSplitter, readError, REPLY, type Packet } from './packets.ts';
import { readColumn } from './replies.ts';
import { toStandardForm } from './standard-form.ts';

const NO_ATTRIBUTES = '\0\x01';
/** Every column definition starts with the catalog name, which is always `def`. */
const COLUMN_START = '\x03def';

export const MYSQL: Protocol = {
  name: 'sql',
  replies: 'each',
  isSql: true,
  isGreeting,
  createReader: (connection) => new SqlReader(connection, (events) => new MysqlConversation(events)),
  summarize,
  findCredentials: findPasswordHashes,
};

/** Summarizes MySQL packets on one line. They have no magic number, so any incomplete packet means no match. */
function summarize(bytes: string, to: Side): string | undefined {
  const splitter = new PacketSplitter();
  const packets = splitter.add(bytes);
  const [first] = packets;
  if (first === undefined || !splitter.isEmpty) return undefined;
  if (to === 'server') return isLogin(bytes) ? 'log in' : summarizeCommand(first);
  if (first.sequence === 0 && !isGreeting(bytes)) return undefined;
  return summarizeReply(packets);
}

function summarizeCommand({ sequence, body }: Packet): string | undefined {
  if (sequence !== 0) return undefined;
  if (body === COMMAND.quit) return 'log out';
  if (body === COMMAND.ping) return 'ping';
  if (body[0] === COMMAND.execute) return `execute statement ${new FieldReader(body, 1).integer(4)}`;
  if (body[0] !== COMMAND.query && body[0] !== COMMAND.prepare) return undefined;
  const { text } = toStandardForm(decodeUtf8(body.slice(body.startsWith(NO_ATTRIBUTES, 1) ? 3 : 1)));
  return (body[0] === COMMAND.prepare ? 'prepare ' : '') + describeStatement({ text, values: [] });
}

/** Summarizes a reply without its rows, which can't be decoded without knowing the command. */
function summarizeReply(packets: readonly Packet[]): string | undefined {
  const first = packets[0]!;
  const last = packets.at(-1)!;
  if (last.body.startsWith(REPLY.error)) return describeSqlError(readError(last.body));
  if (first.sequence === 0) return 'greeting';
  if (first.body.startsWith(REPLY.ok)) return 'OK';
  const names = packets.filter(({ body }) => body.startsWith(COLUMN_START)).map(({ body }) => readColumn(body).name);
  return names.length === 0 ? undefined : `a result with ${names.join(', ')}`;
}
