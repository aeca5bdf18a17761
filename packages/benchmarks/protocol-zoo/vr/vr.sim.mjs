import { always, defineScenario, linearizable, storeClients } from 'barksim';
import { replica } from './vr.mjs';

const client = storeClients({
  request: (request, node, attempt) => [node.group('replica')[attempt % 3], request],
  answers: { answer: (message) => message, refusal: ({ id }) => ({ id, outcome: 'retry' }) },
});

/** Whether `holder` has the same operation as `other` at a position that counts from 1. */
function shares(holder, other, position) {
  const held = holder.state.log[position - 1];
  const wanted = other.state.log[position - 1];
  return held?.client === wanted?.client && held?.request.id === wanted?.request.id;
}

const running = (nodes) => nodes.filter(({ isUp }) => isUp);
const primaries = (nodes) =>
  running(nodes).filter(
    ({ id, state }) => state.lastNormal === state.view && nodes[state.view % nodes.length].id === id,
  );

export default defineScenario({
  name: 'vr',
  duration: '3s',
  nodes: { replica: [3, replica], client: [2, client] },
  checks: [
    always("a backup follows its primary's log", ({ replica }) => {
      for (const primary of primaries(replica)) {
        const backups = running(replica).filter(({ state }) => state.lastNormal === primary.state.view);
        const stray = backups.find((backup) => !shares(primary, backup, backup.state.log.length));
        if (stray !== undefined) return `${stray.name} has an operation that ${primary.name} lacks`;
      }
      return true;
    }),
    always('a primary has all committed operations', ({ replica }) => {
      for (const primary of primaries(replica)) {
        const others = running(replica).filter(({ state }) => state.view <= primary.state.view);
        const ahead = others.find((other) => !shares(primary, other, other.state.commit));
        if (ahead !== undefined) return `${primary.name} lacks an operation that ${ahead.name} has committed`;
      }
      return true;
    }),
    always('a committed operation is on a majority', ({ replica }) => {
      for (const node of running(replica)) {
        const lacking = running(replica).filter((other) => !shares(other, node, node.state.commit));
        if (2 * lacking.length >= replica.length) return `${node.name} committed an operation without a majority`;
      }
      return true;
    }),
    linearizable(),
  ],
});
