import Database from 'better-sqlite3';
import { serve } from '../../shared/serve.mjs';

const database = new Database('data.db');
database.exec('create table if not exists words (word)');

serve(() => {
  database.prepare('insert into words values (?)').run('fine');
  return database.prepare('select word from words').get().word;
});
