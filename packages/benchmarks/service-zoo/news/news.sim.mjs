import { eventually, nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('news', 'news/subscriber.mjs', (subscriber) => ({
  nodes: { feed: stub('news/feed.mjs'), subscriber: nodeProcess(subscriber) },
  duration: '1800s',
  checks: [eventually('news arrive', (nodes) => !nodes.subscriber.state.exposed.isSilent || 'no news for ten minutes')],
}));
