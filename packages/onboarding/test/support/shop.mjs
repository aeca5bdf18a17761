/** A service that uses a database and a cache, sends email, and calls another server. */
import { once } from 'node:events';
import net from 'node:net';
import zlib from 'node:zlib';
import express from 'express';
import pg from 'pg';

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, allowExitOnIdle: true });
export const app = express().use(express.json());

/** Sends the lines one at a time, waiting for a reply to each, and returns the last reply. */
async function talk(socket, lines) {
  let reply;
  for (const line of lines) {
    socket.write(line && `${line}\r\n`);
    [reply] = await once(socket, 'data');
  }
  socket.destroy();
  return String(reply);
}

app.post('/orders', async ({ body }, response) => {
  const { rows } = await pool.query('insert into orders (customer) values ($1) returning id', [body.customer]);
  response.status(201).json(rows[0]);
});
app.post('/visits', async (_request, response) =>
  response.send(await talk(net.connect(6379, 'cache'), ['INCR visits'])),
);
app.post('/invitations', async (_request, response) => {
  const envelope = ['', 'HELO shop', 'MAIL FROM:<shop@example.com>', 'RCPT TO:<ann@example.com>', 'DATA'];
  response.send(await talk(net.connect(1025, 'mail'), [...envelope, 'Subject: Welcome\r\n\r\nHello\r\n.']));
});
app.post('/payments', async ({ body }, response) => response.send(await (await fetch(body.bank)).text()));
app.post('/login', (_request, response) => response.cookie('session', 'issued-by-the-shop').end());
app.post('/echo', ({ body }, response) => {
  response.writeHead(200, { 'content-encoding': 'gzip', 'content-type': 'application/json' });
  response.end(zlib.gzipSync(JSON.stringify(body)));
});
app.get('/logo', (_request, response) => response.send(Buffer.from([0xff, 0xfe])));

export const server = app.listen(0).unref();
export const url = `http://localhost:${server.address().port}`;

export async function post(path, body = {}, headers = {}) {
  const options = {
    method: 'POST',
    body: JSON.stringify(body),
    headers: { 'content-type': 'application/json', ...headers },
  };
  return (await fetch(url + path, options)).text();
}
