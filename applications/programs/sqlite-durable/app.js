import { DatabaseSync } from 'node:sqlite';
import { serve } from '../../shared/serve.mjs';

const database = new DatabaseSync('data.db');
// By default, SQLite doesn't sync the removal of its journal, so a power loss can undo the last commit.
database.exec('pragma synchronous = extra');
database.exec(`create table if not exists tickets (
  id integer primary key,
  code default (hex(random())),
  created default current_timestamp
)`);

serve(() => JSON.stringify(database.prepare('insert into tickets default values returning *').get()));
