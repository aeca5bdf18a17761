// Keeps a balance in memory, and tells a ledger about each deposit. The variable BUG plants a bug.
import { randomUUID } from 'node:crypto';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const { BUG, EXTRA_FIELD, CLOSES_ON, IS_SLOW, LEDGER_PATH = '/entries' } = process.env;
const token = randomUUID();
const account = { balance: 0, changedAt: null, extra: EXTRA_FIELD, key: process.env.API_KEY };

/** Repeats a request until it has a reply. */
async function book(key) {
  const sent = new Promise((resolve, reject) => {
    const options = { method: 'POST', headers: BUG === 'no key' ? {} : { 'idempotency-key': key } };
    http
      .request(`http://ledger${LEDGER_PATH}`, options, (reply) => resolve(reply.resume()))
      .on('error', reject)
      .end();
  });
  await sent.catch(() => sleep(100).then(() => book(key)));
}

async function deposit() {
  const { balance } = account;
  if (IS_SLOW) await sleep(4_000);
  await book(randomUUID());
  account.balance = (BUG === 'lost update' ? balance : account.balance) + 5;
  account.changedAt = new Date();
}

async function handle({ method, url, headers }, response) {
  if (url === '/token') return void response.end(token);
  if (headers.authorization !== token) return void response.writeHead(401).end();
  if (method === 'POST' && Date.now() > Date.parse(CLOSES_ON)) return void response.writeHead(403).end();
  if (method === 'POST') await deposit();
  response.end(JSON.stringify(account));
}

http.createServer((request, response) => void handle(request, response)).listen(80);
