/** The default faults find mistakes that need minutes, or a connection that dies silently. Each has a correct twin. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { workingDirectory } from '../../../../test-kit.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const FILES = {
  'package.json': '{}',
  'echo.js': `require('node:net').createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7);`,
  'app.js': `
    const net = require('node:net');
    const { once } = require('node:events');
    const has = (mistake) => process.env.MISTAKE === mistake;
    const now = () => (has('wall-clock') ? Date.now() : performance.now());
    let [socket, allowedAt] = [undefined, 0];
    require('node:http').createServer(async (request, response) => {
      if (now() < allowedAt) return response.writeHead(429).end();
      allowedAt = now() + 10;
      if (socket?.destroyed !== false) socket = net.connect(7, 'echo').on('error', () => {});
      const used = socket;
      used.write('ping');
      await once(used, 'data', { signal: AbortSignal.timeout(1000) }).catch(() => {
        response.statusCode = 503;
        if (!has('keeps-connection')) used.destroy();
      });
      response.end();
    }).listen(80);
    setInterval(() => {
      const report = net.connect(7, 'echo').resume().end('report');
      if (!has('hourly-job')) report.on('error', () => {});
    }, 3_600_000);
    setInterval(() => {}, 86_400_000);
    AbortSignal.timeout(86_400_000);`,
  'app.sim.mjs': `
    import { defineScenario, nodeProcess, stub } from 'barksim';
    export default defineScenario({
      name: 'app',
      nodes: { echo: stub('echo.js'), app: nodeProcess('app.js', { env: { MISTAKE: process.env.MISTAKE ?? '' } }) },
      workload: { ask: () => fetch('http://app/') },
      finalCheck: async () => (await fetch('http://app/')).ok,
      recoversWithin: '6m',
    });`,
};

beforeEach(installPackages);
beforeEach(() => {
  for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(path.join(workingDirectory(), name), text);
});

// docs/reference/faults.md gives these seeds to these troubles.
it.each([
  ['keeps-connection', '6', /Violation finalCheck.*Fault dead-connection/s],
  ['hourly-job', '18', /Violation process\/no-crash.*ECONNREFUSED/s],
  ['wall-clock', '42', /Violation finalCheck.*set back by (?:1h|60m)/s],
])('the mistake %s fails seed %s, which passes without it', async (mistake, seed, report) => {
  const run = (MISTAKE: string) => barksim(['run', 'app', '--seed', seed], { env: { MISTAKE } });
  expect((await run(mistake)).stdout).toMatch(report);
  expect((await run('')).status).toBe(0);
});

it('names a daily timer that no outage meets, but no timeout', async () => {
  const { stdout } = await barksim(['run', 'app', '--seed', '18']);
  expect(stdout).toMatch(/timers that fire too late for any outage: app\.js:23\n/);
});

it('never stalls the test process', async () => {
  const scenario = `
    import { defineScenario, nodeProcess, stub } from 'barksim';
    const stall = (node) => ({ kind: 'stalls', nodes: [node], ppm: 1e6, stallMicros: 1e6, at: 1e6, until: 9e6 });
    export default defineScenario({
      name: 'stalled',
      nodes: { echo: stub('echo.js'), app: nodeProcess('app.js') },
      faults: [stall('app'), stall('test')],
      workload: { ask: () => fetch('http://app/') },
    });`;
  fs.writeFileSync(path.join(workingDirectory(), 'stalled.sim.mjs'), scenario);
  const { stdout } = await barksim(['run', 'stalled', '--seed', '1', '--json']);
  expect(JSON.parse(stdout).coverage).toMatchObject({ 'fault/stalls': 1, 'unfired/stalls': 1 });
});
