import { expect, it } from 'vitest';
import type { BsonDocument } from '../../src/mongo/bson.ts';
import { describeCommand, describeResult } from '../../src/mongo/command-text.ts';
import { commandOf } from '../../src/mongo/command.ts';

const q = { a: 1 };
const u = { $inc: q };

it.each<[string, BsonDocument]>([
  ['c.findOne({ a: 1 })', { find: 'c', filter: q, limit: 1 }],
  ['c.find({ a: 1 }, { limit: 2 })', { find: 'c', filter: q, limit: 2 }],
  ['c.insertOne({ a: 1 })', { insert: 'c', documents: [q] }],
  ['c.updateMany({ a: 1 }, { $inc: { a: 1 } })', { update: 'c', updates: [{ q, u, multi: true, upsert: false }] }],
  ['c.replaceOne({ a: 1 }, { b: 2 }, { upsert: true })', { update: 'c', updates: [{ q, u: { b: 2 }, upsert: true }] }],
  ['c.deleteOne({ a: 1 })', { delete: 'c', deletes: [{ q, limit: 1 }] }],
  ['c.deleteMany({ a: 1 })', { delete: 'c', deletes: [{ q, limit: 0 }] }],
  ['c.findOneAndDelete({ a: 1 })', { findAndModify: 'c', query: q }],
  ['c.findOneAndUpdate({ a: 1 }, { $inc: { a: 1 } })', { findAndModify: 'c', query: q, update: u, upsert: false }],
  ['c.count({ query: { a: 1 } })', { count: 'c', query: q, $db: 'shop' }],
  ['commitTransaction()', { commitTransaction: 1, txnNumber: 3 }],
])('formats a command as %s', (text, body) => {
  expect(describeCommand(commandOf(body))).toBe(text);
});

it.each<[BsonDocument, string]>([
  [{ ok: 1 }, ''],
  [{ n: 2 }, '2 documents'],
  [{ n: 0, nModified: 0 }, 'no match'],
  [{ n: 1, nModified: 1 }, '1 modified'],
  [{ n: 3, nModified: 1, upserted: [q] }, '2 matched, 1 modified, 1 upserted'],
  [{ writeErrors: [{ code: 11_000, errmsg: 'duplicate' }] }, 'error 11000: duplicate'],
  [{ ok: 0, code: 112, codeName: 'WriteConflict', errmsg: 'Caused by :: busy' }, 'error WriteConflict: busy'],
])('formats the reply %j as %j', (reply, text) => {
  expect(describeResult(reply)).toBe(text);
});
