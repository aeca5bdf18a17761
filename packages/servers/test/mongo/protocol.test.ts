/** Tests event orders that are rare with the real MongoDB. Each test supplies the server's replies. */
import { expect, it } from 'vitest';
import type { DeviceHost } from '@barksim/services/internal';
import { encodeMessage, readMessage, type BsonDocument } from '@barksim/wire/mongo';
import { MongoProtocol } from '../../src/mongo/mongo-protocol.ts';
import { ServerLink } from '../../src/supervised/server-link.ts';

const LSID = { id: 'a' };
const FIND = { find: 'accounts', $db: 'test' };
const BEGIN = { ...FIND, lsid: LSID, txnNumber: 1, autocommit: false, startTransaction: true };

/** `sent` collects barksim's own commands. */
function connect() {
  const sent: BsonDocument[] = [];
  const link = new ServerLink({
    exchange({ operation, bytes }) {
      if (operation === 'send') sent.push(readMessage(bytes!).body);
      return { outputs: [], wakeMicros: null };
    },
    readClock: () => ({ monotonicMicros: 0, wallMicros: 0, syncMicros: 0 }),
    identity: { name: 'db', addresses: {} },
    port: 27_017,
  });
  const host = { name: 'db', monotonicMicros: () => 0, probe: { noteFact() {} } } as unknown as DeviceHost;
  const server = { database: 'test', isReplicaSet: true, always: {}, eventually: {}, locate: () => undefined };
  const protocol = new MongoProtocol(server, link, host, undefined);
  const connection = link.connect({ onData() {}, onClose() {} });
  return { protocol, connection, session: protocol.openSession('app'), sent };
}

it('aborts the transaction of a terminated session while barksim waits for another reply', () => {
  const { protocol, connection, session, sent } = connect();
  session.fromClient!(encodeMessage(BEGIN));
  expect(protocol.readTables()).toContain('no reply');
  session.terminate!(connection);
  expect(sent.at(-1)).toEqual({ killSessions: [LSID], $db: 'admin' });
});

it('does not begin a transaction for a command that arrives after the server has closed its connection', () => {
  const { protocol, session } = connect();
  session.onClose!();
  session.fromClient!(encodeMessage(BEGIN));
  expect(protocol.watch.sessions.size).toBe(0);
});

it('lets timers fire late only while no command is running', () => {
  const { protocol, session } = connect();
  session.fromClient!(encodeMessage(FIND));
  expect(protocol.timerSlackMicros).toBe(0);
  session.fromServer!(encodeMessage({ ok: 1 }));
  expect(protocol.timerSlackMicros).toBeGreaterThan(0);
});
