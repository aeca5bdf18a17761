// Calls the sqlite3 addon the same way the sqlite3 package does.
const { Database, Statement } = require('sqlite3/build/Release/node_sqlite3.node');

for (const { prototype } of [Database, Statement]) prototype.emit = require('node:events').prototype.emit;

/** Prints a call's outcome, or the error from preparing its statement. */
function call(db, method, sql, ...values) {
  return new Promise((resolve) => {
    function print(error, result) {
      console.log(error?.message ?? JSON.stringify(result ?? [this.lastID, this.changes]));
      resolve();
    }
    const statement = new Statement(db, sql, (error) => error && print(error));
    statement[method](...values, print).finalize();
  });
}

async function main() {
  const db = new Database('notes.db');
  const other = new Database('notes.db');
  db.exec('create table note (id integer primary key, title unique); -- end');
  await call(db, 'run', 'insert into note (title) values ($title)', { $title: 'a' });
  await call(db, 'run', 'insert into note (title) values ("a")');
  await call(db, 'get', 'select typeof(?) a, typeof(?) b, ? c, ? d, ? e', 1, 1.5, true, new Date(5), undefined);
  await call(db, 'get', 'select * from note where id = ?', [2]);
  await call(db, 'get', 'select ?', 1, 2);
  await call(db, 'all', 'select * from nothing_here');
  await call(db, 'run', 'begin immediate');
  setTimeout(() => db.exec('commit'), 50);
  await call(other, 'run', 'insert into note (title) values (?)', 'b');
  await call(db, 'all', 'select * from note');
  await call(db, 'each', 'select id from note');
  db.close((error) => console.log(error, db.open));
}

void main();
