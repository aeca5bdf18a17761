import Database from 'better-sqlite3';
import { attempt, attemptLater, show } from '../show.mjs';

const db = new Database('first.db');
db.exec('create table t (id integer primary key, v unique)');
show(db.pragma('synchronous'), db.pragma('journal_mode = wal'), db.pragma('foreign_keys', { simple: true }));
const insert = db.prepare('insert into t (v) values (?)');
for (const args of [[1.5], [[2n ** 60n]], [Buffer.of(1)], [undefined], [1.5], [true], [], [1, 2], [new Date(0)]])
  attempt(() => insert.run(...args));
show(db.pragma('synchronous'));
attempt(() => insert.all(1));
for (const sql of ['', 'select 1; -- end', 'select 1; select 2', 'selec']) attempt(() => db.prepare(sql).get());

const select = db.prepare('select v, id + 1 next from t where id > @after');
for (const args of [[], [{}], [{ after: 0 }]]) attempt(() => select.all(...args));
select.bind({ after: 1 });
show(select.pluck().get(), select.raw().get(), select.expand().safeIntegers().get(), select.columns());
for (const row of select.iterate()) attempt(() => insert.run(row.$.next));

const insertAll = db.transaction((values) => values.map((value) => insert.run(value).changes));
attempt(() => insertAll(['a', 'b']));
attempt(() => insertAll(['c', 'a']));
db.function('twice', (text) => text + text);
db.aggregate('joined', { start: () => [], step: (all, id) => void all.push(id), result: (all) => all.join() });
show(db.prepare("select twice('a'), joined(id) from t").get(), db.inTransaction);

await attemptLater(() => db.backup('backup.db'));
const copy = new Database('backup.db', { verbose: show });
show(copy.prepare('select count(*) from t where id > ?').get(1), copy.pragma('synchronous'));
copy.pragma('journal_mode = delete');
attempt(() => new Database(copy.serialize(), { readonly: true }).exec('delete from t'));
attempt(() => new Database('missing.db', { fileMustExist: true }));
db.close();
attempt(() => insert.run(1));
