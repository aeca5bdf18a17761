/** Three clients use the store. The checks only look at messages, so you can design the server's state freely. */
import { always, defineScenario, linearizable, MILLISECOND, progress, storeClients } from 'barksim';
import type { Fault, StoreRequest } from 'barksim';
import { server, type Answer } from './server.ts';

/** Sends each request once, to a random server. */
const client = storeClients<StoreRequest | Answer>({
  request: (request, node) => [node.random.pick(node.group('server')), request],
  answers: { answer: (message) => message },
  keys: ['a', 'b'],
  timeout: '150ms',
  attempts: 1,
});

const nodes = { server: [3, server], client: [3, client] } as const;
const disk = { syncMinMicros: 1 * MILLISECOND, syncMaxMicros: 4 * MILLISECOND };

const during = (from: number, to: number) => ({ at: from * MILLISECOND, until: to * MILLISECOND });

/** Restarts all servers at the same time, so only the data on disk survives. */
const powerCut = (at: number): Fault => ({
  kind: 'crash',
  nodes: ['server1', 'server2', 'server3'],
  ...during(at, at + 5),
});

export default defineScenario({
  name: 'leaderless-store',
  duration: '1500ms',
  nodes,
  disk,
  network: {
    duplicatePpm: 100_000,
    duplicateSpreadMicros: 60_000,
    reorderPpm: 200_000,
    reorderWindowMicros: 20_000,
  },
  faults: { kinds: ['crash', 'partition', 'pause', 'loss', powerCut(150), powerCut(450)], on: ['server'] },
  checks: [linearizable(), progress({ within: '600ms' })],
});

/** The servers go down in turn. During each outage, the other two lose contact for 30 ms. */
export const withOneDown = defineScenario({
  name: 'leaderless-store-with-one-down',
  duration: '1s',
  nodes,
  disk,
  faults: [0, 1, 2].flatMap((turn): Fault[] => {
    const [down, one, other] = [0, 1, 2].map((step) => `server${1 + ((turn + step) % 3)}`) as [string, string, string];
    const at = 50 + 300 * turn;
    return [
      { kind: 'crash', nodes: [down], ...during(at, at + 250) },
      { kind: 'partial-partition', pairs: [[one, other]], ...during(at + 10, at + 40) },
    ];
  }),
  checks: [
    always('a server that stays up answers each request', (_nodes, { node, view, history, memory }) => {
      const { type } = (view.handled ?? {}) as { type?: string };
      if (view.handledFrom >= 0 && (type === 'get' || type === 'put'))
        memory.set(view.handledFrom, { server: node!.id, boots: view.bootCountOf(node!.id), atMicros: view.nowMicros });
      const last = history.ended.at(-1);
      if (last?.outcome !== 'unknown') return true;
      const asked = memory.get(last.client);
      memory.delete(last.client);
      if (asked === undefined) return true;
      const isSameRequest = asked.atMicros >= last.invokedAtMicros && asked.atMicros <= last.returnedAtMicros;
      if (!isSameRequest) return true;
      const hasCrashed = !view.isUp(asked.server) || view.bootCountOf(asked.server) > asked.boots;
      return hasCrashed || `${view.nameOf(last.client)} got no answer from ${view.nameOf(asked.server)} in 150 ms`;
    }),
    linearizable(),
  ],
});

export const withoutFaults = defineScenario({
  name: 'leaderless-store-without-faults',
  duration: '200ms',
  nodes,
  disk,
  faults: [],
  checks: [
    always('twelve messages are enough for a request', (_nodes, { node, view, history, memory }) => {
      if (view.handledFrom < 0 || view.handledFrom === node?.id) return true;
      const messages = (memory.get('messages') ?? 0) + 1;
      memory.set('messages', messages);
      return messages <= 12 * history.invokedCount || `${messages} messages for ${history.invokedCount} requests`;
    }),
  ],
});
