import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import { callFromEventLoop, runSeed, SECOND, type Fault, type TraceLine } from '@barksim/sim-core';
import { temporaryFolder } from '../../../../testing/test-kit.ts';

interface ClusterRun {
  /** The nodes `member1`, `member2` and so on. */
  readonly members: readonly [count: number, server: NodeProcess];
  readonly seconds: number;
  readonly faults?: Fault[];
}

const PRELUDE = `const at = (seconds) =>
  new Promise((resolve) => setTimeout(resolve, 1000 * seconds - performance.now()));`;

/** Returns the lines that a client prints. In its code, `await at(2)` waits until 2 s of virtual time. */
export async function runCluster(program: string, { members, seconds, faults = [] }: ClusterRun): Promise<string[]> {
  const file = path.join(temporaryFolder('client-'), 'client.mjs');
  fs.writeFileSync(file, `${PRELUDE}\n${program}`);
  const nodes = { member: members, client: nodeProcess(file) };
  const scenario = defineScenario({ name: 'test/cluster', nodes, faults, duration: seconds * SECOND });
  const printed: string[] = [];
  const trace = ({ kind, type, node, data }: TraceLine): void => {
    if (kind === 'note' && type !== 'detail' && node === 'client')
      printed.push((data as string).replace(/ \([^ ]+:\d+\)$/, ''));
  };
  const { violations } = await callFromEventLoop(() => runSeed(scenario, '1', { trace }));
  expect(violations).toEqual([]);
  return printed;
}
