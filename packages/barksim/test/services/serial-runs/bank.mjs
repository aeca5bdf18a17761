// Keeps a balance in memory, and tells a ledger about each deposit. The variable BUG plants a bug.
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';

const { BUG, CHECKS, FILE, EXTRA_FIELD, CLOSES_ON, IS_SLOW, LEDGER_PATH = '/entries' } = process.env;
const token = FILE ? 'lasting' : randomUUID();
const account = { balance: 0, changedAt: null, extra: EXTRA_FIELD, key: process.env.API_KEY };
if (FILE && fs.existsSync(FILE)) account.balance = Number(fs.readFileSync(FILE));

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
  always(!CHECKS || balance === account.balance, 'no deposit comes between');
  account.balance = (BUG === 'lost update' ? balance : account.balance) + 5;
  account.changedAt = new Date();
  if (FILE) fs.writeFileSync(FILE, String(account.balance));
  return BUG === 'stale reply' ? { balance: balance + 5 } : account;
}

async function handle({ method, url, headers }, response) {
  if (url === '/token') return void response.end(token);
  if (headers.authorization !== token) return void response.writeHead(401).end();
  if (method === 'POST' && Date.now() > Date.parse(CLOSES_ON)) return void response.writeHead(403).end();
  response.end(JSON.stringify(method === 'POST' ? await deposit() : account));
}

http.createServer((request, response) => void handle(request, response)).listen(80);
