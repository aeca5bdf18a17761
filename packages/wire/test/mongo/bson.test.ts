/** Checks our BSON conversions against MongoDB's own library. */
import { EJSON, serialize } from 'bson';
import { expect, it } from 'vitest';
import { BsonReader, encodeDocument, type BsonValue } from '../../src/mongo/bson.ts';

const VALUES: BsonValue[] = [
  [null, true, false, 0, -7, 2_147_483_647, 0.1, '', 'grüß\0😀', [[]], { ä: { b: 1 } }],
  { $oid: '65f0a1b2c3d4e5f6a7b8c9d0' },
  ['2030-01-31T12:00:00.123Z', '1901-01-01T00:00:00.000Z'].map(($date) => ({ $date })),
  ['0', '-1', '9223372036854775807', '-9223372036854775808'].map(($numberLong) => ({ $numberLong })),
  ['Infinity', '-Infinity'].map(($numberDouble) => ({ $numberDouble })),
  ['0', '9.90', '-0.001', '5E20', '9'.repeat(34), 'NaN', '-Infinity'].map(($numberDecimal) => ({ $numberDecimal })),
  { $binary: { base64: 'AP8Q', subType: '80' } },
  { $regularExpression: { pattern: '^ä', options: 'im' } },
  { $timestamp: { t: 4_000_000_000, i: 2 } },
  [{ $code: 'f()' }, { $minKey: 1 }, { $maxKey: 1 }],
];

it.each(VALUES.map((value) => ({ value })))('reads and writes %j', (document) => {
  const bytes = String.fromCharCode(...serialize(EJSON.deserialize(document, { relaxed: false })));
  expect(encodeDocument(document)).toBe(bytes);
  expect(new BsonReader(bytes).document()).toEqual(document);
});

it.each([{ $oid: '65f0' }, { $date: 'soon' }, { $numberLong: '1.5' }])('rejects %j', (value) => {
  expect(() => encodeDocument({ value })).toThrow(`invalid value ${JSON.stringify(value)}`);
});
