import { DatabaseSync } from 'node:sqlite';
import BetterSqlite from 'better-sqlite3';
import Libsql from 'libsql';

const PRAGMAS = `auto_vacuum automatic_index busy_timeout foreign_keys journal_mode legacy_alter_table locking_mode
  page_size recursive_triggers secure_delete synchronous temp_store trusted_schema wal_autocheckpoint`.split(/\s+/);
const STATEMENTS = [
  'select "text"',
  'create table t (a check (a <> "text"))',
  'pragma writable_schema = on; delete from sqlite_schema',
];

for (const [driver, Database] of Object.entries({ DatabaseSync, BetterSqlite, Libsql })) {
  const db = new Database(`${driver}.db`);
  for (const name of PRAGMAS) console.log(driver, JSON.stringify(db.prepare(`pragma ${name}`).all()));
  for (const sql of STATEMENTS) {
    try {
      db.exec(sql);
    } catch {
      console.log(driver, 'refuses', sql);
    }
  }
}
