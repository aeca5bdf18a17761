import { PrismaPg } from '@prisma/adapter-pg';
import { moveMoney } from '../../shared/bank.mjs';
import { PG_OPTIONS } from '../../shared/pg-options.mjs';
import { serveGracefully } from '../../shared/serve.mjs';
import { PrismaClient } from './generated/client.ts';

const db = new PrismaClient({ adapter: new PrismaPg(PG_OPTIONS) });

function transfer(data) {
  return db.$transaction(async (tx) => {
    for (const id of [data.source, data.target].sort((a, b) => a - b)) {
      const increment = id === data.source ? -data.amount : data.amount;
      await tx.account.update({ where: { id }, data: { balance: { increment } } });
    }
    await tx.transfer.create({ data });
  });
}

const countTransfers = (ids) => db.transfer.count({ where: { id: { in: ids } } });

serveGracefully(() => moveMoney({ transfer, countTransfers }));
