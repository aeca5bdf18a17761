// Adds up a meter's records. It saves the total together with its position.
import { call } from '../lib/call.mjs';
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const usage = load('usage.json', { next: 0, total: 0 });

async function collect() {
  try {
    const { body: records } = await call('GET', `http://meter/records/${usage.next}`, { timeoutMillis: 5000 });
    for (const { number, units } of records) {
      usage.total += units;
      usage.next = number + 1;
    }
    if (records.length > 0) save('usage.json', usage);
  } catch (error) {
    console.error(error.message);
  }
  setTimeout(collect, 2000);
}

setTimeout(collect, 2000);

serve({ 'GET /total': () => [200, usage.total] });
