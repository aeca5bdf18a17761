/** Readers run inside the simulator, where an exception would abort the campaign, so no input may make them throw. */
import { expect, it } from 'vitest';
import { IS_LONG_RUN, sampled, sized } from '../../../../testing/test-kit.ts';
import { CLOSED } from '../../src/calls/call.ts';
import { namePacket, summarizePacket } from '../../src/detector.ts';
import { encodeMessage as encodeMongo } from '../../src/mongo/messages.ts';
import { encodeLogin, encodeMessage } from '../../src/postgres/messages.ts';
import { linesOf, type Step } from '../connection.ts';
import { CAPTURES } from '../mysql/captures.ts';

const frame = (type: number, flags: number, stream: number, payload: string): string =>
  String.fromCharCode(0, 0, payload.length, type, flags, 0, 0, 0, stream) + payload;

/** The client and the server take turns. */
const CONVERSATIONS: Readonly<Record<string, readonly string[]>> = {
  HTTP: [
    'POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n',
    'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok',
    'GET /b HTTP/1.1\r\nUpgrade: websocket\r\n\r\n',
    'HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n\r\n\x81\x02hi',
    '\x81\x82\0\0\0\0hi',
    '\x88\0',
  ],
  'HTTP/2': [
    `PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n${frame(4, 0, 0, '')}`,
    frame(4, 0, 0, ''),
    frame(1, 4, 1, '\x83\x86\x04\x02/a') + frame(0, 1, 1, '{}'),
    frame(1, 4, 1, '\x88') + frame(0, 0, 1, 'ok') + frame(1, 5, 1, '\0\x01a\x010'),
    frame(1, 5, 3, '\x82\x86\x84'),
    frame(3, 0, 3, '\0\0\0\x08'),
  ],
  PostgreSQL: [
    encodeLogin({ user: 'shop' }),
    encodeMessage('K', '\0\0\0\x07\0\0\0\0') + encodeMessage('Z', 'I'),
    encodeMessage('P', '\0select $1\0\0\0') +
      encodeMessage('B', '\0\0\0\0\0\x01\0\0\0\x017\0\0') +
      encodeMessage('E', '\0\0\0\0\0') +
      encodeMessage('S', ''),
    encodeMessage('T', `\0\x01id\0${'\0'.repeat(18)}`) +
      encodeMessage('D', '\0\x01\0\0\0\x017') +
      encodeMessage('C', 'SELECT 1\0') +
      encodeMessage('Z', 'I'),
    encodeMessage('Q', 'commit\0'),
    encodeMessage('E', 'SERROR\0C40001\0Mno\0\0') + encodeMessage('Z', 'I'),
  ],
  ...(IS_LONG_RUN ? CAPTURES : {}),
  MongoDB: [
    encodeMongo({ find: 'a', filter: { at: { $date: '2030-01-01' } } }),
    encodeMongo({ cursor: { firstBatch: [{ id: { $uuid: '7'.repeat(32) }, n: { $numberDecimal: '0.5' } }] }, ok: 1 }),
    encodeMongo({ update: 'a', updates: [{ q: {}, u: { $inc: { n: 0.5 } } }] }),
    encodeMongo({ ok: 0, code: 112, errmsg: 'no' }),
  ],
  Redis: [
    '*2\r\n$3\r\nGET\r\n$1\r\na\r\n',
    '$-1\r\n',
    '*2\r\n$9\r\nSUBSCRIBE\r\n$1\r\na\r\n',
    '*2\r\n:1\r\n%1\r\n+a\r\n_\r\n',
  ],
};

const REPLACEMENTS = ['', '\xff', '\0', '\x05', '9', '\x7f'].slice(0, sized(2, 6));

/** Returns corrupted variants of the input, made by deleting, replacing or truncating at each byte. */
function damage(bytes: string): string[] {
  return Array.from(bytes, (_, at) => [
    bytes.slice(0, at),
    ...REPLACEMENTS.map((byte) => bytes.slice(0, at) + byte + bytes.slice(at + 1)),
  ]).flat();
}

it.each(sampled(Object.entries(CONVERSATIONS), 1))('the %s reader never throws on corrupted input', (_, turns) => {
  const stepsOf = (sent: readonly string[]): Step[] => [
    ...sent.map((bytes, turn): Step => [turn % 2 === 0 ? 'client' : 'server', bytes]),
    ['end', CLOSED],
  ];
  expect(linesOf(stepsOf(turns))).toContainEqual(expect.stringMatching(/^reply/));
  const errors = turns.flatMap((bytes, turn) =>
    damage(bytes).flatMap((damaged) => {
      try {
        for (const pieceBytes of [3, Infinity]) linesOf(stepsOf(turns.with(turn, damaged)), { pieceBytes });
        summarizePacket(damaged, turn % 2 === 0 ? 'server' : 'client');
        namePacket(damaged);
        return [];
      } catch (error) {
        return `${JSON.stringify(damaged)}: ${String(error)}`;
      }
    }),
  );
  expect(errors.slice(0, 5)).toEqual([]);
});
