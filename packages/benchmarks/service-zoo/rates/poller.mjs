// Keeps an exchange rate up to date.
import http from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

async function fetchRate() {
  const response = await new Promise((resolve, reject) => {
    http.get('http://exchange/rates/eur', { agent: false }, resolve).on('error', reject);
  });
  const rate = await json(response);
  if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}`);
  return rate;
}

for (;;) {
  await fetchRate().then(console.log, (error) => console.error(error.message));
  await sleep(1000);
}
