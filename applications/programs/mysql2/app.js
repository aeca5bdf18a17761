import mysql from 'mysql2/promise';
import { applyTransfer, moveMoney } from '../../shared/bank.mjs';
import { addTimeout } from '../../shared/mysql-timeout.mjs';
import { serveGracefully } from '../../shared/serve.mjs';

const pool = mysql.createPool(process.env.DATABASE_URL);
addTimeout(pool);

async function transfer(row) {
  const connection = await pool.getConnection();
  try {
    await connection.beginTransaction();
    const lock = 'select * from account where id in (?, ?) order by id for update';
    const [locked] = await connection.execute(lock, [row.source, row.target]);
    for (const { id, balance } of applyTransfer(locked, row))
      await connection.execute('update account set balance = ? where id = ?', [balance, id]);
    await connection.query('insert into transfer set ?', [row]);
    await connection.commit();
    connection.release();
  } catch (error) {
    // The server rolls back.
    connection.destroy();
    throw error;
  }
}

const countTransfers = async (ids) => (await pool.query('select id from transfer where id in (?)', [ids]))[0].length;

serveGracefully(() => moveMoney({ transfer, countTransfers }));
