import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { pool } from '@teams/db';
import { app } from '../src/app.js';

const server = app.listen();
after(() => server.close(() => pool.end()));

function send(path, { body, token }) {
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const options = body && { method: 'POST', body: JSON.stringify(body) };
  return fetch(`http://localhost:${server.address().port}${path}`, { headers, ...options });
}

await test('the founder of a team can see it', async () => {
  const body = { email: 'ada@example.com', password: 'only-for-tests' };
  await send('/accounts', { body });
  const { token } = await (await send('/login', { body })).json();
  const { id } = await (await send('/teams', { body: { name: 'Engines' }, token })).json();
  assert.deepEqual(await (await send(`/teams/${id}`, { token })).json(), { name: 'Engines' });
});
