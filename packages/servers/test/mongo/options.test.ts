/** These tests don't require MongoDB to be installed. */
import { expect, it } from 'vitest';
import { mongoServer, type MongoOptions } from '../../src/index.ts';
import { listCollections, listFields } from '../../src/mongo/query-names.ts';
import { parseQuery } from '../../src/mongo/shell-query.ts';

it('converts a mongosh query to a pipeline', () => {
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

it("finds a query's collections and non-computed fields", () => {
  const query = parseQuery(`db.orders.aggregate(
    { $match: { $or: [{ 'price.unit': '$US' }, { $expr: { $in: ['$due', ['$$NOW', { $literal: '$1' }]] } }] } },
    { $group: { _id: '$user', sum: { $sum: 1 } } },
    { $match: { sum: 2 } },
    { $facet: { all: [{ $lookup: { from: 'users', pipeline: [{ $unionWith: 'guests' }], as: 'users' } }] } })`);
  expect(listCollections(query)).toEqual(['orders', 'users', 'guests']);
  expect(listFields(query.pipeline)).toEqual(['price.unit', 'due', 'user']);
});

it.each<[MongoOptions, string]>([
  [{ user: 'shop' }, 'only one of `user` and `password`'],
  [{ replicaSet: true as never }, 'expected a name, or false'],
  [{ documents: 'missing.json' }, 'missing.json'],
  [{ always: { a: 'select * from account' } }, 'Expected find, findOne, countDocuments or aggregate'],
  [{ always: { a: 'db.jobs.deleteMany({})' } }, 'deleteMany is not a function'],
  [{ always: { a: "db.jobs.aggregate([{ $out: 'copy' }])" } }, 'it modifies data'],
  [{ eventually: { a: 'db.jobs.find({ due: { $lt: new Date() } })' } }, "The current time is '$$NOW'"],
  [{ eventually: { a: "db.jobs.find({ _id: ObjectId('7') })" } }, 'invalid value'],
])('refuses %j', (options, message) => {
  expect(() => mongoServer(options)).toThrow(message);
});
