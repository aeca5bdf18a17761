import { defineScenario } from 'barksim';
import { mongoServer } from 'barksim/servers';
import { MongoClient } from 'mongodb';

let client;
const connect = () => (client ??= new MongoClient('mongodb://db/test?socketTimeoutMS=3000'));
const items = () => connect().db().collection('items');

async function touch(session) {
  await items().updateMany({}, [{ $set: { touched: '$$NOW', luck: { $rand: {} } } }], { session });
  await items().insertOne({}, { session });
}

export default defineScenario({
  name: 'mongo',
  nodes: { db: mongoServer({ settings: { transactionLifetimeLimitSeconds: 2 } }) },
  faults: ['crash', 'partition', 'pause', 'terminated-sessions'],
  test: { steps: 8 },
  workload: {
    add: ({ id, attempt }) => attempt(() => items().insertOne({ id })),
    touch: ({ attempt }) => attempt(() => connect().withSession((session) => session.withTransaction(touch))),
  },
  finalCheck: () => items().find().toArray(),
});
