// Keeps a numbered list of the units that a customer has used.
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const records = load('records.json', []);

serve({
  'POST /records': ({ body: units }) => {
    records.push({ number: records.length, units });
    save('records.json', records);
    return [204];
  },
  'GET /records/:first': ({ first }) => [200, records.slice(Number(first))],
});
