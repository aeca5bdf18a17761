/** These tests need no installed MongoDB. */
import { expect, it } from 'vitest';
import { mongoServer, type MongoOptions } from '../../src/index.ts';
import { parseQuery } from '../../src/mongo/shell-query.ts';

it('turns a query of mongosh into a pipeline', () => {
  const text = "db.users.find({ name: /^a/i, born: new Date('2001-02-03') }, { name: 1 }).limit(2).sort({ name: 1 })";
  expect(parseQuery(text)).toEqual({
    aggregate: 'users',
    pipeline: [
      { $match: { name: { $regularExpression: { pattern: '^a', options: 'i' } }, born: { $date: '2001-02-03' } } },
      { $sort: { name: 1 } },
      { $limit: 2 },
      { $project: { name: 1 } },
    ],
  });
});

it.each<[MongoOptions, string]>([
  [{ user: 'shop' }, 'only one of `user` and `password`'],
  [{ replicaSet: true as never }, 'expected a name, or false'],
  [{ documents: 'missing.json' }, 'missing.json'],
  [{ always: { a: 'select * from account' } }, 'Expected find, findOne, countDocuments or aggregate'],
  [{ always: { a: 'db.jobs.deleteMany({})' } }, 'deleteMany is not a function'],
  [{ always: { a: "db.jobs.aggregate([{ $out: 'copy' }])" } }, 'it writes'],
  [{ eventually: { a: 'db.jobs.find({ due: { $lt: new Date() } })' } }, "The current time is '$$NOW'"],
  [{ eventually: { a: "db.jobs.find({ _id: ObjectId('7') })" } }, 'invalid value'],
])('refuses %j', (options, message) => {
  expect(() => mongoServer(options)).toThrow(message);
});
