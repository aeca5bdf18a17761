/** Clients use the file system, while masters crash, and cannot reach each other. One of them never comes back. */
import { defineScenario, eventually, linearizable, MILLISECOND } from 'barksim';
import { setModel } from 'barksim/protocols';
import { chunkServer } from './barkfs.ts';
import { client } from './client.ts';
import { master } from './master.ts';

export default defineScenario({
  name: 'replicated-master',
  duration: '1500ms',
  nodes: { master: [3, master], server: [3, chunkServer], client: [2, client] },
  faults: {
    kinds: ['crash', 'isolation', { kind: 'crash', nodes: ['leader'], at: 400 * MILLISECOND }],
    on: ['master'],
    roles: { leader: ({ master }) => master.find(({ isUp, state }) => isUp && state.role === 'leader') },
  },
  checks: [
    eventually('each request is in the log once', ({ master }) => {
      const requests = master[0]!.state.log.flatMap(({ command }) =>
        command === null ? [] : [`request ${command.request.id} of client ${command.client}`],
      );
      const repeated = requests.find((request, at) => requests.indexOf(request) !== at);
      return repeated === undefined || `${repeated} is in the log more than once`;
    }),
    eventually('each client gets an answer', ({ client }, { history }) => {
      const open = history.operations.find(
        ({ outcome, invokedAtMicros }) => outcome === 'open' && invokedAtMicros < 1_000 * MILLISECOND,
      );
      return (
        open === undefined ||
        `${client.find(({ id }) => id === open.client)!.name} has waited for more than half a second`
      );
    }),
    linearizable(setModel()),
  ],
});
