import assert from 'node:assert/strict';
import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const names = ['router', 'logger', 'parser', 'mailer', 'linter', 'bundler'];

async function install(name) {
  const { body } = await request('GET', `http://mirror/packages/${name}`);
  assert.equal(body.length, 40_000, `the package ${name} has ${body.length} bytes`);
}

export const [bug, control] = withControl('mirror', 'mirror/mirror.mjs', (mirror) => ({
  nodes: { registry: stub('mirror/registry.mjs'), mirror: nodeProcess(mirror) },
  workload: { install: ({ random }) => install(random.pick(names)) },
  async finalCheck() {
    for (const name of names) await install(name);
  },
}));
