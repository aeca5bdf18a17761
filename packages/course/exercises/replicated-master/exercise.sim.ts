/** Clients use the file system while masters crash or are cut off. One master never comes back. */
import { always, defineScenario, eventually, linearizable, MILLISECOND } from 'barksim';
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
    always('all masters come to the same result', ({ master }, { node, memory }) => {
      const { name, state } = master.find((each) => each === node) ?? {};
      if (state === undefined) return true;
      for (const file of ['cats', 'dogs']) {
        const { version = 0, leased = 0, leaseEndMicros = 0 } = state.files[file] ?? {};
        const result = `version ${version} and lease ${leased} until ${leaseEndMicros / MILLISECOND} ms`;
        const moment = `after entry ${state.executed}, '${file}'`;
        if (!memory.has(moment)) memory.set(moment, { name, result });
        const first = memory.get(moment);
        if (first.result !== result)
          return `${moment} has ${result} on ${name}, but had ${first.result} on ${first.name}`;
      }
      return true;
    }),
    eventually('each request is in the log once', ({ master }, { view }) => {
      for (const { name, state } of master) {
        const requests = state.log.flatMap(({ command }) =>
          command === null ? [] : [`request ${command.request.id} from ${view.nameOf(command.client)}`],
        );
        const repeated = requests.find((request, at) => requests.indexOf(request) !== at);
        if (repeated) return `${repeated} appears more than once in ${name}'s log`;
      }
      return true;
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
