/** Tests the messages for failing and inconclusive tests. `packages/services` tests the verdicts themselves. */
import assert from 'node:assert';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import {
  always,
  assertHolds,
  defineScenario,
  eventually,
  nodeProcess,
  program,
  type NodeProcess,
} from '../../src/index.ts';

function processOf(text: string): NodeProcess {
  const file = path.join(temporaryFolder('program-'), 'program.cjs');
  fs.writeFileSync(file, `const http = require('node:http'); ${text}`);
  return nodeProcess(file);
}

const serve = (handler: string) => processOf(`http.createServer((_, response) => { ${handler} }).listen(80);`);
const client = processOf(`http.get('http://server/', (reply) => reply.resume()).on('error', () => {});`);
const ticks = program({ start: (node) => node.after('1s', 'tick'), timers: { tick() {} } });

/** Returns the test's error message on one line, or `pass`. */
function messageOf(options: object, seeds = 1): Promise<string> {
  const scenario = defineScenario({ name: 'shop', nodes: { ticks }, faults: [], ...options });
  return assertHolds(scenario, { seeds, shrink: false, failures: temporaryFolder('failures-') }).then(
    () => 'pass',
    (error: Error) => error.message.replaceAll(/\s+/g, ' '),
  );
}

it("shows a gap with its node's last output and the rule to disable", async () => {
  const server = serve(`console.error('no table'); response.writeHead(500).end();`);
  const message = await messageOf({ nodes: { server, client } });
  expect(message).toMatch(/Not tested: requests\/succeed No request .* Last output from server: no table/);
  expect(message).toMatch(/Last output from server: no table.* \["requests\/succeed:client to server"/);
});

it('says when a violation occurs even without faults', async () => {
  const server = processOf(`console.error('DATABASE_URL is not set'); process.exit(1);`);
  expect(await messageOf({ nodes: { server } })).toMatch(/fails even without faults.*process\/no-crash.*DATABASE_URL/);
});

it('shows a failed assertion with its line, and then the story', async () => {
  const checks = [eventually('rule', () => assert.fail('wrong total'))];
  const nodes = { server: serve('response.end()'), client };
  expect(await messageOf({ nodes, duration: '10s', checks })).toMatch(
    /Violated: rule seen AssertionError: wrong total \(verdict-messages\.long\.test\.ts:\d+\) .* What happened/,
  );
});

it('leads with the fault that had no effect, unless the test reruns a single seed', async () => {
  const options = { faults: ['disk-full'], checks: [always('holds', () => true)] };
  expect(await messageOf(options, 2)).toMatch(/^shop is incomplete after 2 seeds\. Missing: the fault disk-full Not/);
  vi.stubEnv('BARKSIM_SEED', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await messageOf(options)).toBe('pass');
});

it('passes in a test with fake timers', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  expect(await messageOf({ nodes: { server: serve('response.end()'), client } })).toBe('pass');
});
