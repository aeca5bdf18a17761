/** Copies `examples/async-raft` into the test project, replacing `barksim` imports with the underlying packages. */
import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { workingDirectory } from '../../../../testing/test-kit.ts';

export const SCENARIO = 'sim/raft.sim.mjs';
const PACKAGES = path.join(import.meta.dirname, '../../..');
const IMPORTS = `import { always, defineScenario } from '@barksim/authoring';
  import { durableFile } from '@barksim/processes';
  import { nodeProcess } from '@barksim/services';`;

export function edit(name: string, before: string | RegExp, after: string): void {
  const file = path.join(workingDirectory(), name);
  const source = fs.readFileSync(file, 'utf8');
  expect(source).toMatch(before);
  fs.writeFileSync(file, source.replace(before, after));
}

/** The copy only exports the scenario for this transport. */
export function copyRaft(transport: string): void {
  fs.cpSync(path.join(PACKAGES, '../examples/async-raft'), workingDirectory(), { recursive: true });
  const modules = path.join(workingDirectory(), 'node_modules');
  fs.mkdirSync(modules, { recursive: true });
  fs.symlinkSync(PACKAGES, path.join(modules, '@barksim'));
  fs.symlinkSync(path.join(PACKAGES, 'processes/node_modules/@grpc'), path.join(modules, '@grpc'));
  edit(SCENARIO, /import .* from 'barksim';/, IMPORTS);
  edit(SCENARIO, 'barksim/raft', '@barksim/authoring/raft');
  edit(SCENARIO, new RegExp(`export const (?!${transport} ).*`, 'g'), '');
}
