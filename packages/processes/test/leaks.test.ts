/** Runs depend only on their seed. When one doesn't, the diagnosis points to the responsible code. */
import { expect, it } from 'vitest';
import { callFromEventLoop, recordTrail, runSeed, type Scenario } from '@barksim/sim-core';
import { runPrograms, scenarioOf } from './support/run-programs.ts';

/** Expressions that would depend on the machine, the time or earlier runs in real Node.js. */
const SEEDED: Readonly<Record<string, string>> = {
  'the real global object': `Function('return this')().process.pid`,
  "a program's global variables": `(globalThis.count = (globalThis.count ?? 0) + 1)`,
  'uninitialized memory': `Buffer.allocUnsafeSlow(100_000).some((byte) => byte !== 0)`,
  'multipart form boundaries': `await send(new FormData())`,
  'performance marks': `performance.mark('start').startTime`,
  'random bytes': `(await import('node:crypto')).randomBytes(8).toString('hex')`,
  'the time zone': `new Date(0).toString()`,
  'diagnostics channel subscribers': `await import('node:diagnostics_channel').then(({ channel }) => {
    const orders = channel('orders');
    const hadSubscribers = orders.hasSubscribers;
    orders.subscribe(() => {});
    return hadSubscribers;
  })`,
};

it.each(Object.entries(SEEDED))('runs do not depend on %s', async (_what, expression) => {
  const main = `
    import http from 'node:http';
    const send = async (body) => {
      const server = http.createServer((request, response) => request.pipe(response)).listen(80);
      const response = await fetch('http://localhost/', { method: 'POST', body });
      server.close();
      return response.text();
    };
    console.log(String(${expression}));`;
  const first = await runPrograms({ main });
  const second = await runPrograms({ main });
  expect(first.report.violations).toEqual([]);
  expect(second.output['main']).toEqual(first.output['main']);
});

/** Nondeterministic programs, each with its expected diagnosis. */
const LEAKS: Readonly<Record<string, [program: string, suspect: RegExp]>> = {
  'a property of a built-in function': [
    `\nArray.prototype.map.served = (Array.prototype.map.served ?? 0) + 1;`,
    /^all processes and later runs see the change to Array\.prototype\.map\.served \(.*main\.ts:2\)$/,
  ],
  'a blob URL': [
    `\nURL.createObjectURL(new Blob(['x']));`,
    /^createObjectURL from node:url uses real randomness \(.*main\.ts:2\)$/,
  ],
};

const suspectsOf = (scenario: Scenario): Promise<readonly string[]> =>
  callFromEventLoop(() => recordTrail(scenario, '1', {}).suspects);

it.each(Object.entries(LEAKS))('the diagnosis reports %s and its source line', async (_what, [main, suspect]) => {
  expect(await suspectsOf(scenarioOf({ main }))).toEqual([expect.stringMatching(suspect)]);
});

it('the diagnosis finds nothing in an ordinary server', async () => {
  const scenario = scenarioOf({
    server: `import http from 'node:http'; http.createServer((_request, response) => response.end('x')).listen(80);`,
    client: `setTimeout(async () => console.log(await (await fetch('http://server/')).text()), 100);`,
  });
  expect(await suspectsOf(scenario)).toEqual([]);
  expect((await callFromEventLoop(() => runSeed(scenario, '1'))).verdict).toBe('pass');
});
