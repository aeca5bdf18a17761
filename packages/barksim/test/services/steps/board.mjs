// A board of notes. With SQLITE it has a database, with FILE a file, and with LOG an access log.
// With SESSIONS it remembers where a stranger has come from. It allows BURST requests in WINDOW_MILLIS.
import fs from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import { createRequire } from 'node:module';

const { SQLITE, FILE, LOG, SESSIONS, BURST = Infinity, WINDOW_MILLIS = Infinity } = process.env;
const db = SQLITE && new (createRequire(import.meta.url)(SQLITE))(':memory:');
db?.exec('create table note (text); create table session (return_to)');
const times = [];

function store() {
  db?.exec("insert into note values ('hello')");
  if (FILE) fs.appendFileSync(FILE, 'hello\n');
}

const routes = {
  'GET /notes': () => [200],
  'GET /login': () => [200],
  'POST /login': () => [200],
  'POST /search': () => [200],
  'POST /notes'({ authorization }) {
    // As an audit log does, it also stores when it refuses.
    store();
    return [authorization ? 201 : 401];
  },
  'POST /form'({ cookie }) {
    if (cookie) store();
    else if (SESSIONS) db.exec("insert into session values ('/form')");
    return [302, { location: cookie ? '/notes' : '/login' }];
  },
  'POST /graphql': () => [200, {}, '{"errors":[{"message":"unknown field"}]}'],
};

function handle({ method, url, headers }) {
  if (times.filter((time) => Date.now() - time < Number(WINDOW_MILLIS)).length >= Number(BURST)) return [429];
  times.push(Date.now());
  if (LOG) fs.appendFileSync(LOG, `${method} ${url}\n`);
  return routes[`${method} ${url}`](headers);
}

http
  .createServer((request, response) => {
    if (request.url === '/drop') return void request.socket.destroy();
    if (request.url === '/verify')
      return void fetch('http://auth/login', { method: 'POST' }).then(
        () => response.end(),
        () => response.writeHead(503).end(),
      );
    const [status, headers, body] = handle(request);
    response.writeHead(status, headers).end(body);
  })
  .listen(80);
http2
  .createServer((_request, response) => {
    response.addTrailers({ 'grpc-status': '12' });
    response.end('');
  })
  .listen(81);
