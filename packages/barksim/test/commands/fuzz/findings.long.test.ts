/** Tests that one finding doesn't hide another. Covers titles, warnings and `rules.accept`. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { workingDirectory } from '../../../../../testing/test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';

/** A shop whose second, third and fourth orders each fail differently. The client's check only sees the count. */
const SHOP = `
  import fs from 'node:fs';
  import http from 'node:http';
  http.createServer((request, response) => {
    fs.appendFileSync('orders', '.');
    const count = fs.readFileSync('orders').length;
    if (count === 2) throw new Error('order ' + Date.now() + ' is odd');
    if (count === 3) console.error('AssertionError: only printed');
    if (count === 4) process.exit(3);
    response.end(String(count));
  }).listen(80);`;
const CLIENT = `
  import http from 'node:http';
  import { always } from 'barksim/inside';
  const check = (text) => always(Number(text) < Number(process.env.LIMIT), 'few orders');
  const order = () => http.get('http://shop', { agent: false }, (reply) => reply.on('data', check));
  setInterval(() => order().on('error', String), 1200);`;

const THROWS = 'process/no-crash: shop throws Error: order * is odd in shop.js';
const EXITS = 'process/no-crash: shop exits with code 3';
const PRINTS = 'process/assertions: shop prints an AssertionError';
const ACCEPTED = { rules: { accept: { [THROWS]: 'known', [EXITS]: 'known' } } };

const write = (file: string, text: string): void => fs.writeFileSync(path.join(workingDirectory(), file), text);

function writeScenario(options: object, limit = Infinity): void {
  write(
    'shop.sim.js',
    `import { defineScenario, nodeProcess, stub } from 'barksim';
    const nodes = { shop: nodeProcess('shop.js'), client: stub('client.js', { env: { LIMIT: '${limit}' } }) };
    export default defineScenario({ name: 'shop', nodes, faults: [], ...${JSON.stringify(options)} });`,
  );
}

const fuzz = (...args: string[]) => barksim(['fuzz', 'shop', '--seeds', '2', ...args]);
const titlesIn = (list: readonly { title?: string; property?: string }[]): unknown[] => [
  ...new Set(list.map(({ title, property }) => title ?? property)),
];

beforeEach(() => {
  installPackages();
  write('package.json', '{"type":"module"}');
  write('shop.js', SHOP);
  write('client.js', CLIENT);
});

it("lists each finding once with a file that replays it, starting with the scenario's own check", async () => {
  writeScenario({}, 6);
  const ended = await fuzz('--json');
  const { failures } = parsed(ended);
  expect([ended.status, titlesIn(failures)]).toEqual([1, ['few orders', THROWS, EXITS]]);
  const { file } = failures.find(({ title }: { title?: string }) => title === EXITS);
  expect(await barksim(['replay', file])).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/shop exits with code 3[^]*Reproduced/),
  });
  writeScenario(ACCEPTED);
  expect(await barksim(['replay', file])).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Accepted/) });
});

it('passes with accepted findings and a warning, and points out an accepted finding that never occurs', async () => {
  writeScenario({
    rules: { accept: { ...ACCEPTED.rules.accept, 'process/answers: shop does not answer GET /': 'fixed since' } },
  });
  const { status, stdout } = await fuzz();
  expect(status).toBe(0);
  expect(stdout).toContain(`Warning ${PRINTS} (2 seeds`);
  expect(stdout).toContain(`${EXITS} (2 seeds`);
  expect(stdout).toContain('process/answers: shop does not answer GET / (never occurred');
});

it('matches any word for a *, but does not accept other findings from the same rule', async () => {
  writeScenario({ rules: { accept: { [THROWS.replace('odd', '*')]: 'known' } } });
  expect(titlesIn(parsed(await fuzz('--json')).failures)).toEqual([EXITS]);
});

it('fails on a warning if failOnWarnings is set', async () => {
  writeScenario({ rules: { ...ACCEPTED.rules, failOnWarnings: true } });
  expect(titlesIn(parsed(await fuzz('--json')).failures)).toEqual([PRINTS]);
});
