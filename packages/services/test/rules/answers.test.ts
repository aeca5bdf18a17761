import { expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { processOf } from '../support/run-programs.ts';

it('reports an unanswered HTTP/2 request, unless the client is still streaming it', async () => {
  const client = `
    import http2 from 'node:http2';
    const session = http2.connect('http://server');
    session.request({ ':method': 'POST', ':path': '/upload' }).write('a');
    setTimeout(() => session.request({ ':path': '/orders' }), 10);
  `;
  const nodes = {
    server: processOf('server', `import http2 from 'node:http2'; http2.createServer(() => {}).listen(80);`),
    client: processOf('client', client, { waitFor: ['server:80'] }),
  };
  const scenario = defineScenario({ name: 'silent', nodes, faults: [], duration: '5s' });
  const { violations } = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(violations[0]?.seen).toContain('server has not answered GET /orders');
});

it.each([
  ['keeps trying', 'setInterval', { violations: [{ title: 'process/answers: server does not answer GET /' }] }],
  ['tries once', 'setTimeout', { remarks: [{ title: 'process/answers: server may have stopped answering GET /' }] }],
])('only fails a silent server if the hang is confirmed: an impatient client %s', async (_what, timer, findings) => {
  const client = `
    import http from 'node:http';
    ${timer}(() => http.get('http://server', { signal: AbortSignal.timeout(100) }).on('error', () => {}), 8000);
  `;
  const nodes = {
    server: processOf('server', `import http from 'node:http'; http.createServer(() => {}).listen(80);`),
    client: processOf('client', client),
  };
  const scenario = defineScenario({ name: 'impatient', nodes, faults: [], duration: '10s' });
  const report = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(report).toMatchObject({ violations: [], remarks: [], ...findings });
});
