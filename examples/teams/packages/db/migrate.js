import { pool } from './pool.js';

await pool.query(`
  create table if not exists account (id serial primary key, email text unique, salt text, hash text);
  create table if not exists session (token text primary key, account integer references account);
  create table if not exists team (id serial primary key, name text);
  create table if not exists member (team integer references team, account integer references account);
`);
await pool.end();
