// Serves the version of its feature flags, which it caches for two seconds.
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

const CACHE_MILLIS = 2000;

let cached;

async function readVersion() {
  const now = performance.now();
  if (cached === undefined || now - cached.at > CACHE_MILLIS)
    cached = { at: now, version: await rows.get('flags/version') };
  return cached.version;
}

serve({ 'GET /flags': async () => [200, { version: await readVersion() }] });
