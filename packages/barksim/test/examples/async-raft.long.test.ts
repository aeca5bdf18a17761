/** The Raft kit with the correct Raft in `examples/async-raft`. `npm run nightly` runs more seeds. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { IS_NIGHTLY, sized, workingDirectory } from '../../../../test-kit.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const EXAMPLE = fileURLToPath(new URL('../../../../examples/async-raft', import.meta.url));
const GRPC = fileURLToPath(new URL('../../../processes/node_modules/@grpc', import.meta.url));
const SEEDS = String(sized(1, 3));
const TRANSPORTS = ['udp', 'tcp', 'http', 'grpc'];
const TIMEOUT_MILLIS = 3_600_000;

beforeEach(installPackages);
beforeEach(() => {
  fs.cpSync(EXAMPLE, workingDirectory(), { recursive: true });
  fs.mkdirSync(path.join(workingDirectory(), 'src/node_modules'));
  fs.symlinkSync(GRPC, path.join(workingDirectory(), 'src/node_modules/@grpc'));
});

it.each([...TRANSPORTS, 'long-timeouts'])(
  'a correct async Raft passes: %s',
  { timeout: TIMEOUT_MILLIS },
  async (name) => {
    // A campaign starts with a long run without faults. Before a merge, one transport is enough for that.
    const isCampaign = IS_NIGHTLY || name === 'tcp';
    const args = isCampaign ? ['fuzz', name, '--seeds', SEEDS, '--no-shrink'] : ['run', name];
    expect(await barksim(args)).toMatchObject({ status: 0 });
  },
);

it.each(TRANSPORTS)('a vote that is sent without being stored is found over %s', async (name) => {
  const file = path.join(workingDirectory(), 'src/raft.mjs');
  const source = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, source.replace('await this.#setTerm(term, from, this.role);', 'this.votedFor = from;'));
  const { stdout } = await barksim(['fuzz', name, '--seeds', '1', '--bail', '--no-shrink']);
  expect(stdout).toContain('Violation raft/durable-vote');
});

it('a deploy may drop a request of another Raft node, but not one of a client', async () => {
  const script = `
    import http from 'node:http';
    import { hostname } from 'node:os';
    import { expose } from 'barksim/inside';
    expose('raft', () => ({ term: 0, role: 'follower' }));
    http.createServer((_, response) => setTimeout(() => response.end(), 400)).listen(80);
    if (hostname() === process.env.CALLER) setTimeout(() => fetch('http://n1/append').catch(() => {}), 2_000);`;
  const scenarios = `
    import { defineScenario, nodeProcess } from 'barksim';
    import { raftKit } from 'barksim/raft';
    const calledBy = (CALLER) => defineScenario({
      name: CALLER,
      nodes: { n: [2, nodeProcess('./slow.mjs', { env: { CALLER } })], client: nodeProcess('./slow.mjs', { env: { CALLER } }) },
      faults: [{ kind: 'deploy', nodes: [0], at: 2_000_000, until: 6_000_000, graceMicros: 3_000_000 }],
      checks: [raftKit({ group: 'n', view: (state) => state.exposed.raft, except: ['raft/recovery'] })],
    });
    export const [peer, client] = [calledBy('n2'), calledBy('client')];`;
  fs.writeFileSync(path.join(workingDirectory(), 'slow.mjs'), script);
  fs.writeFileSync(path.join(workingDirectory(), 'sim/deploy.sim.mjs'), scenarios);
  expect((await barksim(['run', 'n2'])).stdout).not.toContain('process/stops-gracefully:');
  expect((await barksim(['run', 'client'])).stdout).toContain('Violation process/stops-gracefully');
});
