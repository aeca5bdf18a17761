import { defineScenario, nodeProcess } from 'barksim';
import { raftKit } from 'barksim/raft';

const scenario = (name, count) =>
  defineScenario({
    name,
    nodes: { n: [count, nodeProcess(`./${name}.mjs`, { env: ({ peers }) => ({ SERVERS: peers.join() }) })] },
    duration: '5s',
    // Neither package stores its term or its vote, so no node restarts.
    checks: [
      raftKit({
        group: 'n',
        view: (state) => state.exposed.raft,
        contentOf: ({ command }) => command,
        disk: 'none',
      }),
    ],
  });

export const liferaft = scenario('liferaft', 3);
export const gaggle = scenario('gaggle', 5);
