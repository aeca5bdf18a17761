// Keeps an audit log, with one line of JSON for each entry. An entry is on disk before it is confirmed.
import fs from 'node:fs';
import { syncDirectory } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const log = fs.openSync('audit.jsonl', 'a');
syncDirectory();

/** Parses a line into a one-entry array, or an empty array if the line is corrupt. */
function parse(line) {
  try {
    return [JSON.parse(line)];
  } catch {
    return [];
  }
}

serve({
  'POST /entries': ({ body }) => {
    fs.appendFileSync(log, `${JSON.stringify({ ...body, at: new Date() })}\n`);
    fs.fsyncSync(log);
    return [204];
  },
  'GET /entries': () => [200, fs.readFileSync('audit.jsonl', 'utf8').split('\n').flatMap(parse)],
});
