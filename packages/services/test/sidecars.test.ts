import { SECOND } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { processOf, runPrograms } from './support/run-programs.ts';

const PROXY = `
  import fs from 'node:fs';
  import net from 'node:net';
  fs.writeFileSync('/tmp/token', 'secret');
  net.createServer((socket) => socket.end('from the sidecar')).listen(9000, '127.0.0.1');`;

it('a sidecar shares localhost, the ports and the disk', async () => {
  const app = `
    import fs from 'node:fs';
    import net from 'node:net';
    import { text } from 'node:stream/consumers';
    console.log(await text(net.connect(9000)), fs.readFileSync('/tmp/token', 'utf8'));
    net.createServer().listen(9000).on('error', ({ code }) => console.log(code));`;
  const options = { sidecars: [processOf('proxy', PROXY)], waitFor: ['localhost:9000'] };
  const { output, report } = await runPrograms({ app: processOf('app', app, options) });
  expect(output['app']).toEqual(['from the sidecar secret', 'EADDRINUSE']);
  expect(report.violations).toEqual([]);
});

it('a failed sidecar restarts while the main program keeps running', async () => {
  const sidecar = processOf('sidecar', `console.log('sidecar'); process.exit(1);`, { onError: 'restart' });
  const app = processOf('app', `console.log('app'); setInterval(() => {}, 1000);`, { sidecars: [sidecar] });
  const { output } = await runPrograms({ app }, { durationMicros: 2 * SECOND });
  expect(output['app']).toEqual(['sidecar', 'app', 'sidecar']);
});

it('a sidecar exit is a violation by default', async () => {
  const sidecars = [processOf('sidecar', 'process.exit(3);')];
  const { report } = await runPrograms({ app: processOf('app', 'setInterval(() => {}, 1000);', { sidecars }) });
  expect(report.violations[0]?.seen).toContain('exits with code 3');
});
