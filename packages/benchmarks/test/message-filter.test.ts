/** Checks that the real nodes' message filter accepts every valid message, using the simulator to reach rare ones. */
import { scenarios } from '@barksim/scenarios';
import { runSeed, type AnyProgram, type Scenario } from '@barksim/sim-core';
import { messageFilterOf } from 'barkfs';
import { expect, test } from 'vitest';
import { IS_LONG_RUN, sized } from '../../../testing/test-kit.ts';

const NAMES = IS_LONG_RUN ? /^barkfs\/(?!captured)/ : /^barkfs\/snapshots$/;

function roleOf({ kind }: AnyProgram): 'master' | 'chunkserver' | 'gateway' {
  if (kind === 'master') return kind;
  return kind === 'chunk-server' ? 'chunkserver' : 'gateway';
}

test.for(scenarios.filter(({ name }) => NAMES.test(name)))('real nodes accept every message in $name', (scenario) => {
  const verdicts = new Set<string | undefined>();
  const build: Scenario['build'] = (...parameters) => {
    const built = scenario.build(...parameters);
    const cluster = { nodes: built.nodes.map(({ name, program }) => ({ name, role: roleOf(program), address: '' })) };
    const { chunkBytes } = (built.nodes[0]!.options as { barkfs: { chunkBytes: number } }).barkfs;
    const nodes = built.nodes.map((node, id) => {
      const refusalOf = messageFilterOf(cluster, roleOf(node.program), chunkBytes);
      const onMessage: AnyProgram['onMessage'] = (state, message, from, host) => {
        // In barkfs/restore, a `backup` message models a file that the operator copies.
        if (from !== id && message.type !== 'backup') verdicts.add(refusalOf(message, from));
        node.program.onMessage(state, message, from, host);
      };
      return { ...node, program: { ...node.program, onMessage } };
    });
    return { ...built, nodes };
  };
  for (let seed = 0; seed < sized(1, 5); seed += 1) runSeed({ ...scenario, build }, String(seed));
  expect([...verdicts]).toEqual([undefined]);
});
