// Tracks document revisions. It is the only writer, so it caches a revision until the next edit.
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

const cache = new Map();

serve({
  'GET /documents/:id': async ({ id }) => {
    if (cache.has(id)) return [200, cache.get(id)];
    const revision = await rows.get(`revisions/${id}`);
    cache.set(id, revision);
    return [200, revision];
  },
  'POST /documents/:id/edits': async ({ id }) => {
    const revision = await rows.get(`revisions/${id}`);
    try {
      return [200, await rows.putIf(`revisions/${id}`, revision, (revision ?? 0) + 1)];
    } finally {
      cache.delete(id);
    }
  },
});
