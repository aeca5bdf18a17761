import { eq, inArray } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/mysql2';
import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { addTimeout } from '../../shared/mysql-timeout.mjs';
import { serveGracefully } from '../../shared/serve.mjs';
import { accounts, transfers } from './schema.js';

const db = drizzle(process.env.DATABASE_URL);
addTimeout(db.$client);

function transfer(row) {
  return db.transaction(async (tx) => {
    const both = inArray(accounts.id, [row.source, row.target]);
    const locked = await tx.select().from(accounts).where(both).orderBy(accounts.id).for('update');
    for (const { id, balance } of applyTransfer(locked, row))
      await tx.update(accounts).set({ balance }).where(eq(accounts.id, id));
    await tx.insert(transfers).values(row);
  });
}

const countTransfers = (ids) => db.$count(transfers, inArray(transfers.id, ids));

serveGracefully(() => moveMoney({ transfer, countTransfers }));
