/** The Raft kit with the correct Raft in `examples/async-raft`. `npm run nightly` runs more seeds. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { installPackages } from './support/install-packages.ts';
import { barksim, workingDirectory } from './support/spawn-barksim.ts';

const EXAMPLE = fileURLToPath(new URL('../../../examples/async-raft', import.meta.url));
const GRPC = fileURLToPath(new URL('../../processes/node_modules/@grpc', import.meta.url));
const SEEDS = '3';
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
    expect(await barksim(['fuzz', name, '--seeds', SEEDS, '--no-shrink'])).toMatchObject({ status: 0 });
  },
);

it.each(TRANSPORTS)('a vote that is sent without being stored is found over %s', async (name) => {
  const file = path.join(workingDirectory(), 'src/raft.mjs');
  const source = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, source.replace('await this.#setTerm(term, from, this.role);', 'this.votedFor = from;'));
  const { stdout } = await barksim(['fuzz', name, '--seeds', '1', '--bail', '--no-shrink', '--workers', '1']);
  expect(stdout).toContain('Violation raft/durable-vote');
});
