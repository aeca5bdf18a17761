import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { serveGracefully } from '../../shared/serve.mjs';
import { db } from './database.js';

/** A serialization failure, and a deadlock. */
const CONFLICTS = ['40001', '40P01'];

async function transfer(row) {
  const work = async (tx) => {
    const both = tx.selectFrom('account').selectAll().where('id', 'in', [row.source, row.target]).orderBy('id');
    for (const { id, balance } of applyTransfer(await both.execute(), row))
      await tx.updateTable('account').set({ balance }).where('id', '=', id).execute();
    await tx.insertInto('transfer').values(row).execute();
  };
  try {
    await db.transaction().setIsolationLevel('serializable').execute(work);
  } catch (error) {
    if (!CONFLICTS.includes(error.code)) throw error;
    await transfer(row);
  }
}

async function countTransfers(ids) {
  return (await db.selectFrom('transfer').select('id').where('id', 'in', ids).execute()).length;
}

serveGracefully(() => moveMoney({ transfer, countTransfers }));
