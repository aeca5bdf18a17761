import { randomUUID, scryptSync } from 'node:crypto';
import { pool } from '@teams/db';
import express from 'express';

const first = async (sql, ...values) => (await pool.query(sql, values)).rows[0];
const hashOf = (password, salt) => scryptSync(password, salt, 32).toString('hex');

export const app = express().use(express.json());

app.post('/accounts', async ({ body: { email, password } = {} }, response) => {
  if (!email || !password) return response.sendStatus(400);
  const salt = randomUUID();
  const insert = 'insert into account (email, salt, hash) values ($1, $2, $3) on conflict do nothing returning id';
  return response.sendStatus((await first(insert, email, salt, hashOf(password, salt))) ? 201 : 409);
});

app.post('/login', async ({ body: { email, password = '' } = {} }, response) => {
  const account = await first('select * from account where email = $1', email);
  if (!account || hashOf(password, account.salt) !== account.hash) return response.sendStatus(401);
  return response.json(await first('insert into session values ($1, $2) returning token', randomUUID(), account.id));
});

app.use(async (request, response, next) => {
  const token = request.headers.authorization?.replace('Bearer ', '');
  request.session = await first('select account from session where token = $1', token);
  return request.session ? next() : response.sendStatus(401);
});

app.post('/teams', async ({ body, session }, response) => {
  const team = await first('insert into team (name) values ($1) returning id', body.name);
  await first('insert into member values ($1, $2)', team.id, session.account);
  response.status(201).json(team);
});

app.get('/teams/:id', async ({ params, session }, response) => {
  const select = 'select name from team join member on team = id where id = $1 and account = $2';
  const team = await first(select, params.id, session.account);
  return team ? response.json(team) : response.sendStatus(404);
});
