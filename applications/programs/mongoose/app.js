import mongoose from 'mongoose';
import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { keepTrying } from '../../shared/keep-trying.mjs';
import { serveGracefully } from '../../shared/serve.mjs';

await keepTrying(() => mongoose.connect(process.env.DATABASE_URL));

const Account = mongoose.model('Account', { id: Number, balance: Number });
const Transfer = mongoose.model('Transfer', {
  id: { type: String, unique: true },
  source: Number,
  target: Number,
  amount: Number,
});

function transfer(row) {
  return mongoose.connection.transaction(async (session) => {
    const both = await Account.find({ id: [row.source, row.target] }).session(session);
    for (const [at, changed] of applyTransfer(both, row).entries()) await both[at].set(changed).save();
    await new Transfer(row).save({ session });
  });
}

const countTransfers = (ids) => Transfer.countDocuments({ id: ids });

serveGracefully(() => moveMoney({ transfer, countTransfers }));
