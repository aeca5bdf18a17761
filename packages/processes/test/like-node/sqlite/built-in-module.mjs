import fs from 'node:fs';
import { backup, DatabaseSync } from 'node:sqlite';
import { attempt, attemptLater, show } from '../show.mjs';

const db = new DatabaseSync('first.db');
db.exec('create table t (id integer primary key, v unique); create table child (t references t)');
const insert = db.prepare('insert into t (v) values (?)');
for (const value of [null, 1.5, 2n ** 60n, 'é', Uint8Array.of(1), '', 1.5, Symbol.iterator, 2n ** 64n])
  attempt(() => insert.run(value));
const select = db.prepare('select v, typeof(v) from t where id >= $from and id < ?');
attempt(() => select.all({ from: 1 }, 9));
attempt(() => select.get({ other: 1 }));
select.setReadBigInts(true);
show([...select.iterate({ $from: 2 }, 9)], select.expandedSQL, select.columns());
attempt(() => db.exec('insert into child values (99)'));
attempt(() => db.prepare('select "no column"'));
attempt(() => db.prepare('pragma page_size').get());

db.function('twice', (text) => text + text);
db.function('fail', () => JSON.parse('{'));
db.aggregate('total2', { start: 0, step: (sum, n) => sum + n, inverse: (sum, n) => sum - n });
attempt(() => db.prepare("select twice('a') a, total2(id) over (rows 1 preceding) b from t limit 3").all());
attempt(() => db.prepare('select fail()').get());
show(db.createTagStore().get`select ${'tagged'} a`);

const other = new DatabaseSync('first.db');
const count = other.prepare('select count(*) n from t');
for (const mode of ['delete', 'wal']) {
  show(db.prepare(`pragma journal_mode = ${mode}`).get());
  db.exec('begin; insert into t (v) values (null)');
  show(db.isTransaction, count.get());
  attempt(() => other.exec('delete from t'));
  other.exec('begin');
  show(count.get());
  attempt(() => db.exec('commit'));
  show(count.get());
  other.exec('commit');
  if (db.isTransaction) db.exec('commit');
  show(count.get());
}

db.exec("vacuum into 'vacuumed.db'; attach 'vacuumed.db' as copy");
show(db.prepare('select count(*) n from copy.t').get());
await attemptLater(() => backup(db, 'backup.db', { rate: 2, progress: show }));
for (const each of [db, other]) each.close();
attempt(() => insert.run(1));
attempt(() => new DatabaseSync('backup.db', { readOnly: true }).exec('delete from t'));
attempt(() => new DatabaseSync('missing/a.db'));
show(fs.statSync('first.db').size);
