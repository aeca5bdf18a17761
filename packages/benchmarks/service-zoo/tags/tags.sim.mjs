import { nodeProcess } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

export const [bug, control] = withControl('tags', 'tags/tags.mjs', (tags) => ({
  nodes: {
    db: postgresServer({
      sql: tags.replace(/mjs$/, 'sql'),
      always: { 'each tag exists once': 'select name, count(*) from tag group by name having count(*) > 1' },
    }),
    tags: nodeProcess(tags),
  },
  workload: { use: ({ random }) => request('PUT', `http://tags/tags/topic${random.int(1, 10)}`) },
}));
