import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { createPool, inTransaction } from '../../shared/pool.mjs';
import { serveGracefully } from '../../shared/serve.mjs';

const pool = createPool();

function transfer(row) {
  const { id, source, target, amount } = row;
  return inTransaction(pool, async (client) => {
    const text = 'select * from account where id in ($1, $2) order by id for update';
    const { rows } = await client.query({ name: 'lock', text, values: [source, target] });
    for (const account of applyTransfer(rows, row))
      await client.query('update account set balance = $1 where id = $2', [account.balance, account.id]);
    await client.query('insert into transfer values ($1, $2, $3, $4)', [id, source, target, amount]);
  });
}

const countTransfers = async (ids) => (await pool.query('select id from transfer where id = any($1)', [ids])).rowCount;

serveGracefully(() => moveMoney({ transfer, countTransfers }));
