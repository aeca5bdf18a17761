// Sends a report page by page.
import { setTimeout as sleep } from 'node:timers/promises';
import { listen } from '../lib/serve.mjs';

listen(async (_request, response) => {
  for (let page = 1; page <= 4; page += 1) {
    await sleep(20);
    response.write(`${page},${Math.random()}\n`);
  }
  response.end();
});
