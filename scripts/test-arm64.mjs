// @ts-check
/**
 * `npm run test:arm64`: tests the packed barksim on an emulated arm64 machine that has no compiler. It compares the
 * supervisor's system calls with the kernel's, and runs seeds with PostgreSQL and Redis twice.
 *
 * It needs Debian, and `npm run install-test-tools -- --arm64`. The machine stays in node_modules/.cache.
 */
import fs from 'node:fs';
import path from 'node:path';
import { spawnSync } from 'node:child_process';
import { prepareMachine, runIn, runInMachine } from './arm64/machine.mjs';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';
import { packPackages } from './packages/pack-packages.mjs';

const COMPILER = 'aarch64-linux-gnu-gcc';
const MACHINE = path.join(WORKSPACE_ROOT, 'node_modules/.cache/barksim-arm64');
const PROJECT = path.join(MACHINE, 'project');
const CALL_TESTS = path.join(WORKSPACE_ROOT, 'packages/servers/test/supervisor');
const ROLLDOWN = path.join(WORKSPACE_ROOT, 'packages/barksim/node_modules/.bin/rolldown');
/** The test goes here so that its relative path `../../native` points to the shipped supervisor. */
const COMPARE_CALLS = 'node_modules/barksim/bundle/test/supervisor/compare-calls.mjs';

const SCRIPT = `
node ${COMPARE_CALLS} "$PWD/calls"
node node_modules/.bin/barksim fuzz servers --seeds 2 --strict --no-shrink --seed-time 20m
`;

async function createProject() {
  fs.rmSync(PROJECT, { recursive: true, force: true });
  fs.cpSync(path.join(WORKSPACE_ROOT, 'scripts/arm64/project'), PROJECT, { recursive: true });
  fs.writeFileSync(path.join(PROJECT, 'run'), SCRIPT);
  runIn(PROJECT, ['npm', 'install', '--cpu=arm64', '--ignore-scripts', ...(await packPackages(['barksim'], MACHINE))]);
  runIn(PROJECT, [COMPILER, '-pthread', '-o', 'calls', path.join(CALL_TESTS, 'calls.c')]);
  const installed = fs.readdirSync(path.join(PROJECT, 'node_modules')).map((name) => `--external=${name}`);
  const options = ['--platform', 'node', ...installed, '--no-codeSplitting', '-o', COMPARE_CALLS];
  runIn(PROJECT, [ROLLDOWN, path.join(CALL_TESTS, 'compare-calls.ts'), ...options]);
}

const missing = [COMPILER, 'qemu-system-aarch64', 'cpio'].filter((name) => spawnSync(name, ['--version']).status !== 0);
if (missing.length > 0) {
  console.error(`Not installed: ${missing.join(', ')}. Run \`npm run install-test-tools -- --arm64\` on Debian.`);
  process.exit(3);
}
console.log('Preparing the machine ...');
prepareMachine(MACHINE, ['postgresql', 'redis-server']);
console.log('Packing barksim ...');
await createProject();
console.log('Booting. The tests take a few minutes ...');
process.exitCode = runInMachine(MACHINE, PROJECT) ? 0 : 1;
