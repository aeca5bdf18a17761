/** Three clients use the file system while chunk servers crash and a disk corrupts data. */
import { always, defineScenario, eventually, linearizable, MILLISECOND } from 'barksim';
import { setModel } from 'barksim/protocols';
import { chunkServer, master } from './barkfs.ts';
import { client } from './client.ts';

const nodes = { master, server: [3, chunkServer], client: [3, client] } as const;

export default defineScenario({
  name: 'file-system',
  duration: '1s',
  nodes,
  faults: {
    kinds: ['crash', 'bit-rot', 'isolation', { kind: 'crash', nodes: ['client3'], at: 300 * MILLISECOND }],
    on: ['server'],
  },
  checks: [
    eventually('each client gets an answer', ({ client }, { history }) => {
      const open = history.operations.find(
        ({ outcome, invokedAtMicros }) => outcome === 'open' && invokedAtMicros < 700 * MILLISECOND,
      );
      return (
        open === undefined || `${client.find(({ id }) => id === open.client)!.name} has waited for more than 300 ms`
      );
    }),
    linearizable(setModel()),
  ],
});

export const withoutFaults = defineScenario({
  name: 'file-system-without-faults',
  duration: '1s',
  nodes,
  faults: [],
  checks: [
    always('a quick writer does not lose its line', (_nodes, { history }) => {
      const last = history.ended.at(-1);
      const isQuick = last !== undefined && last.returnedAtMicros - last.invokedAtMicros < 50 * MILLISECOND;
      if (!isQuick || last.outcome !== 'unknown') return true;
      return `another writer got the lease before '${last.operation.value}' was committed`;
    }),
  ],
});
