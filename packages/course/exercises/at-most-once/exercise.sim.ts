/** Two clients use the counter while the network loses, duplicates and delays messages. */
import { always, defineScenario, eventually } from 'barksim';
import { client, server } from './counter.ts';

const nodes = { server, client: [2, client] } as const;

export default defineScenario({
  name: 'at-most-once',
  duration: '2s',
  nodes,
  faults: [],
  network: { lossPpm: 50_000, duplicatePpm: 50_000, duplicateSpreadMicros: 60_000 },
  checks: [
    always('no request is executed twice', ({ server }, { history }) => {
      const { counter } = server.state;
      const { invokedCount } = history;
      return (
        counter <= invokedCount || `the server counted to ${counter}, but there were only ${invokedCount} requests`
      );
    }),
    eventually('each request has an answer', ({ client }, { history }) => {
      if (history.invokedCount === 0) return 'no client has made a request';
      const open = history.operations.find(
        ({ outcome, invokedAtMicros }) => outcome === 'open' && invokedAtMicros < 1_500_000,
      );
      return (
        open === undefined ||
        `${client.find(({ id }) => id === open.client)!.name} has waited for more than half a second`
      );
    }),
    eventually('each answered request was executed', ({ server }, { history }) => {
      const answered = history.operations.filter(({ outcome }) => outcome === 'ok').length;
      const { counter } = server.state;
      return counter >= answered || `the server answered ${answered} requests, but only counted to ${counter}`;
    }),
  ],
});

/** On a reliable network, the solution must not waste messages or memory. */
export const withoutFaults = defineScenario({
  name: 'at-most-once-without-faults',
  duration: '2s',
  nodes,
  faults: [],
  checks: [
    always('two messages are enough for a request', (_nodes, { node, view, history, memory }) => {
      if (view.handledFrom < 0 || view.handledFrom === node?.id) return true;
      const messages = (memory.get('messages') ?? 0) + 1;
      memory.set('messages', messages);
      return messages <= 2 * history.invokedCount || `${messages} messages for ${history.invokedCount} requests`;
    }),
    eventually('the server remembers one number for each client', ({ server }) => {
      const count = countValues(server.state) - 1;
      return count <= 2 || `the server stores ${count} values besides its counter, but has only two clients`;
    }),
  ],
});

/** Counts the values in objects, arrays, maps and sets, at any depth. */
function countValues(data: unknown): number {
  if (typeof data !== 'object' || data === null) return 1;
  const parts = data instanceof Map || data instanceof Set ? [...data.values()] : Object.values(data);
  return parts.reduce((count: number, part) => count + countValues(part), 0);
}
