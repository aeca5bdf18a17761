import { expect, it } from 'vitest';
import { encodeWord } from '../../src/bytes.ts';
import { showProtobuf } from '../../src/http/protobuf.ts';

const field = (number: number, bytes: string): string => String.fromCharCode(number * 8 + 2, bytes.length) + bytes;
const framed = (message: string): string => `\0${encodeWord(message.length)}${message}`;
/** Field 3, holding the value 300. */
const NUMBER = '\x18\xac\x02';

it('shows the strings in nested messages, without duplicates', () => {
  const entry = field(1, `election/${'a'.repeat(30)}`) + NUMBER + field(5, 'app2');
  const body = framed(field(2, entry)) + framed(field(1, 'app2') + field(2, 'caf\xc3\xa9'));
  expect(showProtobuf('application/grpc', body)).toBe(`(protobuf: "election/${'a'.repeat(30)}", "app2", "café")`);
});

it('shows the size of a message that contains no strings', () => {
  expect(showProtobuf('application/x-protobuf', NUMBER + field(1, '\xff\xfe'))).toBe('(7 bytes of protobuf)');
});

it('omits an incomplete message from a stream', () => {
  const body = framed(field(1, 'one')) + framed(field(1, 'two')).slice(0, -1);
  expect(showProtobuf('application/grpc+proto', body)).toBe('(protobuf: "one")');
});

it.each([
  ['application/json', field(1, 'one')],
  ['application/x-protobuf', field(1, 'one').slice(0, -1)],
  ['application/x-protobuf', '\x08\x80'],
  ['application/grpc', `\x01${framed(field(1, 'compressed')).slice(1)}`],
])('does not read %s %j', (type, body) => {
  expect(showProtobuf(type, body)).toBeUndefined();
});
