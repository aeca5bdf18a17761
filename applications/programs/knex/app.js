import knex from 'knex';
import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { serveGracefully } from '../../shared/serve.mjs';
import config from './knexfile.js';

const db = knex(config);

function transfer(row) {
  return db.transaction(async (tx) => {
    const accounts = await tx('account').whereIn('id', [row.source, row.target]).orderBy('id').forUpdate();
    for (const { id, balance } of applyTransfer(accounts, row)) await tx('account').where({ id }).update({ balance });
    await tx('transfer').insert(row);
  });
}

const countTransfers = async (ids) => (await db('transfer').whereIn('id', ids)).length;

serveGracefully(() => moveMoney({ transfer, countTransfers }));
