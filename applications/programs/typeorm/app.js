import { In } from 'typeorm';
import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { keepTrying } from '../../shared/keep-trying.mjs';
import { serveGracefully } from '../../shared/serve.mjs';
import db, { Account, Transfer } from './data-source.js';

await keepTrying(() => db.initialize());

function transfer(row) {
  return db.transaction(async (tx) => {
    const where = { id: In([row.source, row.target]) };
    const accounts = await tx.find(Account, { where, order: { id: 'ASC' }, lock: { mode: 'pessimistic_write' } });
    await tx.save(Account, applyTransfer(accounts, row));
    await tx.insert(Transfer, row);
  });
}

const countTransfers = (ids) => db.manager.countBy(Transfer, { id: In(ids) });

serveGracefully(() => moveMoney({ transfer, countTransfers }));
