import fs from 'node:fs';
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import { callFromEventLoop, runSeed, type Fault, type TraceLine } from '@barksim/sim-core';
import { temporaryFolder } from '../../../testing/test-kit.ts';

/** Runs a client once the `server` node is listening, and returns the lines that it prints. */
export async function printedBy(
  program: string,
  server: NodeProcess,
  port: number,
  faults: Fault[] = [],
): Promise<string[]> {
  const file = path.join(temporaryFolder('client-'), 'client.ts');
  fs.writeFileSync(file, program);
  const nodes = { server, client: nodeProcess(file, { waitFor: [`server:${port}`] }) };
  const scenario = defineScenario({ name: 'test/server', nodes, faults, duration: '60s' });
  const printed: string[] = [];
  const trace = ({ kind, type, node, data }: TraceLine): void => {
    if (kind === 'note' && type !== 'detail' && node === 'client')
      printed.push((data as string).replace(/ \([^ ]+:\d+\)$/, ''));
  };
  await callFromEventLoop(() => runSeed(scenario, '1', { trace }));
  return printed;
}
