import { nodeProcess } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

export const [bug, control] = withControl('activity', 'activity/activity.mjs', (activity) => ({
  nodes: {
    db: postgresServer({
      sql: 'activity/activity.sql',
      eventually: {
        'each event has a notification': 'select * from event where id not in (select event from notification)',
      },
    }),
    activity: nodeProcess(activity),
  },
  workload: { post: ({ id }) => request('PUT', `http://activity/posts/${id}`, `text of ${id}`) },
}));
