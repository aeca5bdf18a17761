import { describe, expect, it } from 'vitest';
import { PayloadReader } from '../../src/connections/payload-reader.ts';
import { encodeWord } from '../../src/bytes.ts';
import { namePacket } from '../../src/detector.ts';
import { FLAG, FRAME, PREFACE } from '../../src/http2/frames.ts';
import { encodeFields, FieldDecoder } from '../../src/http2/hpack.ts';
import { maskText } from '../../src/masks/mask.ts';
import { eventsOf, linesOf, type Step } from '../connection.ts';

function frameOf(type: number, stream: number, payload = '', flags = 0): string {
  return encodeWord(payload.length).slice(1) + String.fromCharCode(type, flags) + encodeWord(stream) + payload;
}

function headers(stream: number, fields: Record<string, string>, flags = 0): string {
  const block = encodeFields(Object.entries(fields).map(([name, value]) => ({ name, value })));
  return frameOf(FRAME.headers, stream, block, FLAG.endHeaders | flags);
}

const SETTINGS = frameOf(FRAME.settings, 0);
const request = (stream: number, path: string): string => headers(stream, { ':method': 'POST', ':path': path });

it.each([1, Infinity])('demultiplexes streams, in %d-byte chunks', (pieceBytes) => {
  const steps: Step[] = [
    ['server', SETTINGS],
    ['client', PREFACE + SETTINGS + request(1, '/a') + request(3, '/b') + request(5, '/c')],
    ['server', headers(3, { ':status': '103' }) + headers(3, { ':status': '404' }, FLAG.endStream)],
    ['client', frameOf(FRAME.reset, 5, encodeWord(8))],
    ['end', 'ECONNRESET'],
  ];
  expect(linesOf(steps, { pieceBytes })).toEqual([
    'POST peer/a: POST /a',
    'POST peer/b: POST /b',
    'POST peer/c: POST /c',
    'reply POST /b -> 404!',
    'cancel POST /c -> caller gave up!',
    'break POST /a -> ECONNRESET!',
  ]);
});

it('shows a gRPC error as a failure', () => {
  const steps: Step[] = [
    ['client', PREFACE + SETTINGS + request(1, '/Bank/Pay')],
    ['server', SETTINGS + headers(1, { ':status': '200', 'grpc-status': '13' }, FLAG.endStream)],
  ];
  expect(linesOf(steps).at(-1)).toBe('reply POST /Bank/Pay -> 200, grpc-status 13!');
});

it('completes a gRPC call when its trailers arrive', () => {
  const reply = headers(1, { ':status': '200' }) + frameOf(FRAME.data, 1, 'paid');
  const last = eventsOf([
    ['client', PREFACE + SETTINGS + request(1, '/Bank/Pay')],
    ['server', SETTINGS + reply + headers(1, { 'grpc-status': '0' }, FLAG.endStream)],
  ]).at(-1)!;
  expect(last.type === 'reply' && last.describe().reply).toEqual({
    head: ':status: 200\ngrpc-status: 0',
    body: 'paid',
  });
});

describe('header fields', () => {
  it('are decoded as in RFC 7541, appendix C.4', () => {
    const decoder = new FieldDecoder();
    const decode = (hex: string): string =>
      [...decoder.decode(Buffer.from(hex, 'hex').toString('latin1'))]
        .map(({ name, value }) => `${name}=${value}`)
        .join(' ');
    const first = ':method=GET :scheme=http :path=/ :authority=www.example.com';
    expect(decode('828684418cf1e3c2e5f23a6ba0ab90f4ff')).toBe(first);
    expect(decode('828684be5886a8eb10649cbf')).toBe(`${first} cache-control=no-cache`);
  });

  const fields = {
    ':path': '/pay',
    ':method': 'POST',
    cookie: 'c'.repeat(200),
    'x-api-key': 'ten-letter',
    accept: 'all',
  };
  const frame = headers(7, fields);

  it('identify their request in a story, even if the segment ends partway through them', () => {
    expect(namePacket(`other${frame.slice(0, 60)}`)).toBe('POST /pay');
  });

  it('have their credentials masked', () => {
    expect(maskText(frame)).toBe(frame.replace(fields.cookie, '*'.repeat(200)).replace('ten-letter', '*'.repeat(10)));
  });
});

describe('payloads', () => {
  const OK = headers(1, { ':status': '200' });
  const data = (bytes: string, flags = 0): string => frameOf(FRAME.data, 1, bytes, flags);
  const grpc = (message: string): string => data(`\0${encodeWord(message.length)}${message}`);
  const GRPC_CALL = headers(1, { ':method': 'POST', ':path': '/a', 'content-type': 'application/grpc+proto' });

  function payloadsOf(sent: string, received: string) {
    const reader = new PayloadReader(() => expect.unreachable());
    return [...reader.read('client', PREFACE + SETTINGS + sent), ...reader.read('server', SETTINGS + received)];
  }

  it('are complete, unpadded bodies, with each response linked to its request', () => {
    const sent = request(1, '/a') + data('\x02wo..', FLAG.padded) + data('of', FLAG.endStream);
    const asked = { type: 'http', path: '/a', bytes: 'woof' };
    expect(payloadsOf(sent, OK + data('yes', FLAG.endStream))).toEqual([
      asked,
      { ...asked, bytes: 'yes', status: 200, request: asked },
    ]);
  });

  it('are individual gRPC messages, with no linked request if the client sent several', () => {
    const call = { type: 'grpc', path: '/a' };
    expect(payloadsOf(GRPC_CALL + grpc('one') + grpc('two'), OK + grpc('yes'))).toEqual([
      { ...call, bytes: 'one' },
      { ...call, bytes: 'two' },
      { ...call, bytes: 'yes', status: 200 },
    ]);
  });

  it('end when their stream is reset', () => {
    expect(payloadsOf(GRPC_CALL + frameOf(FRAME.reset, 1, encodeWord(8)), OK + grpc('late'))).toEqual([]);
  });
});
