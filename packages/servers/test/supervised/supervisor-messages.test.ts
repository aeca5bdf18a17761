import { expect, it } from 'vitest';
import { HOUR, MINUTE } from '@barksim/sim-core';
import {
  addRecord,
  encodeRequest,
  findRecordEnd,
  isValidReply,
  readRecord,
  type ServerReply,
  type SupervisorRecord,
} from '../../src/supervised/supervisor-messages.ts';
import { output, QUIET } from '../scripted/scripted-server.ts';

type Fields = [kind: SupervisorRecord['kind'], value: number, bytes: string];

const peer = { address: '10.0.0.2', port: 80 };

function replyOf(...records: Fields[]): ServerReply {
  const reply = structuredClone(QUIET);
  for (const [kind, value, bytes] of records) addRecord(reply, { kind, value, bytes }, () => 'log');
  return reply;
}

it('lays out a request as protocol.h does', () => {
  const clock = { monotonicMicros: -1, wallMicros: 2 ** 32, syncMicros: 9 };
  const bytes = encodeRequest({
    operation: 'send',
    connection: 3,
    argument: 5,
    bytes: '\xffa',
    syncLies: true,
    stalls: { ppm: 7, maxMicros: 2 * HOUR },
    ...clock,
  });
  const words = Array.from({ length: 12 }, (_, at) => bytes.readUInt32LE(4 * at));
  expect(words).toEqual([0x1_0004, 3, 5, 2, MINUTE - 1, 0, 0, 1, 9, 0, 7, HOUR]);
  expect(bytes.toString('latin1', 48)).toBe('\xffa');
});

it.each([-1, 0x8102_0304, 2 ** 40 + 5])('reads a record with the value %i', (value) => {
  const header = Buffer.alloc(16);
  header.writeInt32LE(6, 0);
  header.writeInt32LE(2, 4);
  header.writeBigInt64LE(BigInt(value), 8);
  expect([15, 16].map((length) => findRecordEnd(header.toString('latin1', 0, length)))).toEqual([undefined, 18]);
  expect(readRecord(`${header.toString('latin1')}ab`)).toEqual({ kind: 'done', value, bytes: 'ab' });
});

it.each<[Fields, Partial<ServerReply>]>([
  [['closed', 1, ''], output(1, '', true)],
  [['done', -1, ''], {}],
  [['done', 0, ''], { wakeMicros: -MINUTE }],
  [['history', 1, ''], {}],
  [['synced', 0, ''], { hasSynced: true }],
  [['resets', 0, ''], { resets: [0] }],
  [['listens', 80, ''], { listens: [80] }],
  [['receives', 53, ''], { receives: [53] }],
  [['listens-locally', 80, ''], { listensLocally: [80] }],
  [['datagram', 53, '10.0.0.2 80\na\nb'], { datagrams: [{ port: 53, peer, bytes: 'a\nb' }] }],
  [['connects', 4, '10.0.0.2 80'], { connects: [{ connection: 4, peer }] }],
  [['refused', 0, 'chroot'], { refusedCalls: ['chroot'] }],
  [['stalls', 5, 'read'], { stalls: [{ call: 'read', micros: 5 }] }],
  [['unsynced', 3, 'write\0\xc3\xa4\x009'], { unsynced: [{ type: 'write', name: 'ä', offset: 9, bytes: 3 }] }],
  [['unsynced', 3, 'resize\0a'], { unsynced: [{ type: 'resize', name: 'a', bytes: 3 }] }],
  [['unsynced', 0, 'entry\0a\0'], { unsynced: [{ type: 'entry', from: 'a', to: null }] }],
  [['exited', 3 << 8, ''], { exit: { code: 3, log: 'log' } }],
  [['exited', 9, ''], { exit: { code: 137, log: 'log' } }],
])('turns the record %j into a valid reply', (record, fields) => {
  expect(replyOf(record)).toEqual({ ...QUIET, ...fields });
  expect(isValidReply(replyOf(record))).toBe(true);
});

it("concatenates each connection's output, in connection order", () => {
  expect(replyOf(['data', 2, 'a'], ['data', 1, 'b'], ['data', 2, 'c']).outputs).toMatchObject([
    { connection: 1, bytes: 'b' },
    { connection: 2, bytes: 'ac' },
  ]);
});

it.each<object>([
  { outputs: [{ connection: 1, bytes: 7 }] },
  { wakeMicros: 0.5 },
  { listens: [65_536] },
  { datagrams: [{ port: 1, peer, bytes: 7 }] },
  { connects: [{ connection: 1, peer: { ...peer, port: -1 } }] },
  { refusedCalls: [7] },
  { stalls: [{ call: 'read' }] },
  { printed: 7 },
  { reported: 7 },
  { unsynced: [{ type: 'entry', from: null, to: null }] },
  { unsynced: [{ type: 'write', name: 'a' }] },
  { exit: { code: 1 } },
])('refuses a saved reply with %j', (fields) => {
  expect(isValidReply({ ...QUIET, ...fields })).toBe(false);
});
