import postgres from 'postgres';
import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { serveGracefully } from '../../shared/serve.mjs';

const sql = postgres(process.env.DATABASE_URL, {
  query_timeout: 10,
  cancel_timeout: 5,
  connection: { idle_in_transaction_session_timeout: 15_000 },
});

function transfer(row) {
  return sql.begin(async (tx) => {
    const accounts = await tx`select * from account where id in ${tx([row.source, row.target])} order by id for update`;
    const update = ({ id, balance }) => tx`update account set balance = ${balance} where id = ${id}`;
    await Promise.all([...applyTransfer(accounts, row).map(update), tx`insert into transfer ${tx(row)}`]);
  });
}

const countTransfers = async (ids) => (await sql`select id from transfer where id in ${sql(ids)}`).length;

serveGracefully(() => moveMoney({ transfer, countTransfers }));
