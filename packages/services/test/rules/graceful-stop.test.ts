/** Tests the `process/stops-gracefully` rule. */
import { defineScenario } from '@barksim/authoring';
import { raftKit } from '@barksim/authoring/raft';
import { callFromEventLoop, runSeed, SECOND, type Fault } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { verdictOf } from '../support/check-programs.ts';
import { processOf } from '../support/run-programs.ts';

/** The request starts at 2 s, and SIGTERM arrives at 2.1 s. */
const faults: Fault[] = [{ kind: 'deploy', nodes: [0], at: 2 * SECOND, until: 6 * SECOND, graceMicros: 3 * SECOND }];
const asking = (path: string): string => `await sleep(2000); await get('${path}');`;
const SLOW = `const server = serve(async (_, response) => { await sleep(400); response.end(); });`;
const onStop = (text: string): string => `${SLOW} process.on('SIGTERM', () => { ${text} });`;

it('suggests a SIGTERM handler if the server lacks one', async () => {
  const programs = { server: SLOW, client: asking('/orders') };
  const verdict = await verdictOf(programs, { faults });
  expect(verdict).toContain('server has no handler for SIGTERM, and drops the request GET /orders. ');
  const [fix] = /process\.on\(.*\)\)\)/.exec(verdict)!;
  expect(await verdictOf({ ...programs, server: SLOW + fix }, { faults })).toBe('pass');
  expect(await verdictOf(programs, { faults, disable: ['process/stops-gracefully:server'] })).toBe('pass');
});

it.each([
  'server.close(); process.exit();',
  'setTimeout(() => process.exit(), 100);',
  'server.close(() => process.exit()); server.closeAllConnections();',
])('reports the handler %s', async (handler) => {
  const verdict = await verdictOf({ server: onStop(handler), client: asking('/orders') }, { faults });
  expect(verdict).toMatch(/^process\/stops-gracefully: server exits .* drops the request GET \/orders/);
});

it.each([
  ['an idle connection', `serve((_, response) => response.end());`],
  ['events', `serve((_, response) => response.writeHead(200, { 'content-type': 'text/event-stream' }).write(':'));`],
  ['a long poll', `serve((_, response) => setTimeout(() => response.end(), 25_000));`],
])('lets a process exit with %s on a long-lived route', async (_what, server) => {
  const options = { longLived: ['GET /news'] };
  expect(await verdictOf({ server, client: asking('/news?since=7') }, { faults, options })).toBe('pass');
});

it("only warns about a request that outlasts the handler's shutdown timeout", async () => {
  const server = onStop('setTimeout(process.exit, 2000);').replace('400', '4000');
  expect(await verdictOf({ server, client: asking('/news') }, { faults })).toMatch(
    /^warning process\/stops-gracefully/,
  );
});

it('does not blame a server whose client resets the connection during shutdown', async () => {
  const client = `
    await sleep(2000);
    const socket = (await import('node:net')).connect(80, 'server').on('error', () => {});
    socket.write('POST /orders HTTP/1.1\\r\\nHost: server\\r\\n\\r\\n');
    setTimeout(() => socket.resetAndDestroy(), 200);`;
  expect(await verdictOf({ server: onStop('server.close(() => process.exit());'), client }, { faults })).toBe('pass');
});

it.each([
  ['process.exit(1)', 'server.close(() => process.exit())', /^warning process\/stops-gracefully/],
  ['', 'process.exit()', /^process\/stops-gracefully/],
])('only warns after an exit code that onError allows: catch { %s }, and %s', async (onError, handler, verdict) => {
  const server = `
    const save = () => { try { fs.writeFileSync('orders', '1'); } catch { ${onError} } };
    ${onStop(`setTimeout(save, 10); setTimeout(() => ${handler}, 20);`)}`;
  const failing: Fault = {
    kind: 'call-fault',
    nodes: [0],
    call: 'write orders',
    action: 'fail',
    occurrence: 1,
    at: 0,
  };
  const options = { onError: 'report' } as const;
  expect(await verdictOf({ server, client: asking('/orders') }, { faults: [...faults, failing], options })).toMatch(
    verdict,
  );
});

it.each([
  ['n2', false],
  ['client', true],
])('blames a Raft node for a dropped request from %s: %s', async (caller, isBlamed) => {
  const script = `
    import http from 'node:http';
    import { hostname } from 'node:os';
    http.createServer((_, response) => setTimeout(() => response.end(), 400)).listen(80);
    if (hostname() === '${caller}') setTimeout(() => fetch('http://n1/append').catch(() => {}), 2_000);`;
  const slow = processOf('slow', script);
  const checks = [raftKit({ group: 'n', view: () => ({ term: 0, role: 'follower' }), except: ['raft/recovery'] })];
  const scenario = defineScenario({ name: 'deploy', nodes: { n: [2, slow], client: slow }, faults, checks });
  const { violations, remarks = [] } = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(violations.map(({ property }) => property)).toEqual(isBlamed ? ['process/stops-gracefully'] : []);
  expect(remarks).toEqual([]);
});
