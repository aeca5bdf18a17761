import Database from 'libsql';

/** Leaves out durations, which are real time in Node.js. */
function toJson(key, value) {
  if (value instanceof ArrayBuffer) return `ArrayBuffer ${new Uint8Array(value).join()}`;
  if (typeof value === 'bigint') return `${value}n`;
  return key === 'duration' ? typeof value : value;
}

function print(call) {
  try {
    console.log(JSON.stringify(call(), toJson));
  } catch (error) {
    console.log(error.name, error.message, error.code, error.rawCode);
  }
}

const db = new Database('file:notes.db');
db.exec('create table note (id integer primary key, title text unique, bytes blob)');
const insert = db.prepare('insert into note (title, bytes) values (:title, $bytes)');
const notes = () => db.prepare('select * from note');
print(() => insert.run('first', Buffer.from([1, 2])));
print(() => insert.run({ title: 2, bytes: undefined, surplus: 3 }));
print(() => insert.run('first'));
print(() => insert.run([{}]));
print(() => insert.raw());
print(() => [notes().get(), notes().all(), notes().raw().get(), notes().raw().safeIntegers().all()]);
print(() => [notes().columns(), notes().reader, insert.reader]);
print(() => db.prepare('select ?, ?; select 2').raw().all(1));
print(() => db.prepare('select 1 where 0').get());
print(() => db.prepare('selec'));
print(() => db.prepare('-- nothing').run());
print(
  db.transaction(() => [db.inTransaction, Array.from({ length: 250 }, (_, at) => insert.run(`n${at}`, null)).pop()]),
);
print(db.transaction(() => [insert.run('undone', null), insert.run('first', null)]));
print(() => [db.inTransaction, notes().all().length]);
print(() => ['foreign_keys', 'busy_timeout', 'journal_mode = wal', 'synchronous'].map((each) => db.pragma(each)));
db.close();
print(notes);
print(() => new Database('notes.db').defaultSafeIntegers().prepare('select count(*) from note').all());
print(() => new Database('file::memory:').pragma('journal_mode'));
