// A Node.js store in SQLite. Its statements come from processes.mjs.
import { DatabaseSync } from 'node:sqlite';
import { serve } from './serve.mjs';

const { SQL_SETUP, SQL_SAVE, SQL_READ, pragmas } = process.env;
const database = new DatabaseSync('store.db');
database.exec(`${SQL_SETUP}; ${pragmas}`);

serve((isPut) => {
  if (isPut) database.exec(SQL_SAVE);
  return database.prepare(SQL_READ).get().version;
});
