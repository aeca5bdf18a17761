/** Tests the Raft kit against the correct Raft in `examples/async-raft`. `npm run nightly` runs more seeds. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { IS_NIGHTLY, sized, workingDirectory } from '../../../../testing/test-kit.ts';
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
    // A campaign starts with a long fault-free run, so only the nightly run does one for every transport.
    const isCampaign = IS_NIGHTLY || name === 'tcp';
    const args = isCampaign ? ['fuzz', name, '--seeds', SEEDS, '--no-shrink'] : ['run', name];
    expect(await barksim(args)).toMatchObject({ status: 0 });
  },
);

it.each(TRANSPORTS)('catches a vote that is sent over %s without being stored', async (name) => {
  const file = path.join(workingDirectory(), 'src/raft.mjs');
  const source = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, source.replace('await this.#setTerm(term, from, this.role);', 'this.votedFor = from;'));
  const { stdout } = await barksim(['fuzz', name, '--seeds', '1', '--bail', '--no-shrink']);
  expect(stdout).toContain('Violated: raft/durable-vote');
});
