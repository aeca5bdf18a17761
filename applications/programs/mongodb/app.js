import { MongoClient } from 'mongodb';
import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { keepTrying } from '../../shared/keep-trying.mjs';
import { serveGracefully } from '../../shared/serve.mjs';

const client = await keepTrying(() => MongoClient.connect(process.env.DATABASE_URL));
const [accounts, transfers] = ['accounts', 'transfers'].map((name) => client.db().collection(name));

async function write(row, session) {
  const both = await accounts.find({ id: { $in: [row.source, row.target] } }, { session }).toArray();
  for (const { id, balance } of applyTransfer(both, row))
    await accounts.updateOne({ id }, { $set: { balance } }, { session });
  await transfers.insertOne({ ...row }, { session });
}

// `withTransaction` repeats the transaction after a write conflict.
const transfer = (row) => client.withSession((session) => session.withTransaction(() => write(row, session)));
const countTransfers = (ids) => transfers.countDocuments({ id: { $in: ids } });

serveGracefully(() => moveMoney({ transfer, countTransfers }));
