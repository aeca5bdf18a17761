// Signs up members through GraphQL or tRPC. It looks the member up in Redis, then writes to SQLite, SMTP and Redis.
// Each process handles one sign-up at a time, so it takes two instances to sign up a member twice.
import http from 'node:http';
import { createRequire } from 'node:module';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';

const Database = createRequire(import.meta.url)(process.env.SQLITE);
const db = new Database('club.db').exec('create table if not exists members (id integer primary key, name, password)');
let queue = Promise.resolve();

/** Sends each string and waits for a one-line reply. Returns the last reply. */
async function talk(host, port, texts) {
  const socket = net.connect(port, host);
  const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
  let line;
  for (const text of texts) {
    socket.write(text);
    line = await lines.next();
  }
  socket.on('error', () => {}).end();
  return line.value;
}

function redis(...words) {
  return talk('redis', 6379, [`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`]);
}

function welcome(name) {
  const lines = ['HELO club', 'MAIL FROM:<a@club.test>', `RCPT TO:<${name}@club.test>`, 'DATA', 'Subject: Hi\r\n\r\n.'];
  return talk('mail', 25, ['', ...lines.map((line) => `${line}\r\n`)]);
}

async function join({ name }) {
  if ((await redis('EXISTS', `joins:${name}`)) === ':1') throw new Error('already a member');
  await redis('INCR', `joins:${name}`);
  db.prepare('insert into members (name, password) values (?, ?)').run(name, 'correct-horse');
  await welcome(name);
  return true;
}

async function handle(request, response) {
  const body = await json(request);
  const joined = queue.then(() => join(body.variables ?? body[0]));
  queue = joined.catch(() => {});
  const isGraphQl = request.url === '/graphql';
  const [status, reply] = await joined.then(
    (data) => [200, isGraphQl ? { data } : [{ result: { data } }]],
    ({ message }) => (isGraphQl ? [200, { errors: [{ message }] }] : [409, [{ error: { message } }]]),
  );
  response.writeHead(status).end(JSON.stringify(reply));
}

http.createServer((request, response) => void handle(request, response)).listen(80);
