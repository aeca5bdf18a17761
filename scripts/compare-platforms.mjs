// @ts-check
/**
 * `npm run compare-platforms`: installs barksim for another platform, and checks that failures from Linux replay there
 * with the same fingerprint, and that a process observes the same. Exits with 1 if not, and with 3 without a tool.
 *
 * By default it tries Windows under Wine, with one failure for each kind of node. `-- --on arm64` and `-- --on user`
 * choose another platform, and `-- --all` adds twenty failures from the zoos and the gallery. `-- --tarballs FOLDER`
 * uses what `npm run check-packages -- --out FOLDER` has packed.
 */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { parseArgs } from 'node:util';
// oxlint-disable-next-line eslint/no-restricted-imports -- a test compares the same observations on one machine
import { OBSERVING_FILES, readObservations } from '../packages/processes/test/confinement/observing-files.mjs';
import { OLDEST_NODE } from './bootstrap/node-version.mjs';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';
import { packageName } from './node-versions/node-binary.mjs';
import { packPackages, tarballsIn } from './packages/pack-packages.mjs';
import { LINUX, PLATFORMS } from './platforms/platforms.mjs';
import { UserFolder } from './user-projects/user-folder.mjs';

/** @import { Platform } from './platforms/platforms.mjs' */

const BARKSIM = 'node_modules/barksim/bundle/main.js';
const VIOLATED = 1;

/** Arguments for `barksim fuzz`: a state machine, a Node.js process and a WebAssembly module. */
const KINDS = ['raft/swarm --bug E6', 'notes', 'dice'];
const ZOO = [
  ...'E8 E14 R2 R10 F1 N7 M5'.split(' ').map((bug) => `raft/swarm --bug ${bug}`),
  ...'V2 D7 G1'.split(' ').map((bug) => `barkfs/swarm --bug ${bug}`),
];
const GALLERY = 'adm-zip aedes atomically cacache kafkajs lockfile nedb rhea tus-server winston'.split(' ');

const { values } = parseArgs({
  options: { on: { type: 'string', default: 'windows' }, all: { type: 'boolean' }, tarballs: { type: 'string' } },
});
const entries = values.all ? GALLERY : [];
const other = PLATFORMS[values.on];
if (other === undefined) {
  console.error(`Unknown platform '${values.on}': expected ${Object.keys(PLATFORMS).join(', ')}.`);
  process.exit(2);
}
const missing = other.needs.find((program) => spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0);
if (missing !== undefined) {
  console.error(`Cannot find ${missing}. On Debian for x64, run \`npm run install-test-tools -- --emulators\`.`);
  process.exit(3);
}

const root = new UserFolder(values.on, []);
const pathIn = (/** @type {Platform} */ { folder }, file = '') => path.join(root.path, folder, file);

/** @type {(platform: Platform, line: string, status?: number) => Promise<string>} */
const run = (platform, line, status) => root.run(`cd '${platform.folder}' && ${line}`, status);

/** @type {(platform: Platform, args: string, status?: number) => Promise<string>} */
const barksim = (platform, args, status) => run(platform, platform.node(`${BARKSIM} ${args}`), status);

/** @type {(platform: Platform, tarball: string) => Promise<void>} */
async function createProject(platform, tarball) {
  const copy = (/** @type {string} */ from, /** @type {string} */ to) =>
    fs.cpSync(path.join(WORKSPACE_ROOT, from), pathIn(platform, to), {
      recursive: true,
      filter: (file) => path.basename(file) !== 'node_modules',
    });
  copy('scripts/platforms/project', '');
  for (const name of entries) copy(`packages/gallery/entries/${name}`, `gallery/${name}`);
  const files = Object.entries(OBSERVING_FILES).map(([file, text]) => [`${platform.folder}/observer/${file}`, text]);
  root.write({ ...Object.fromEntries(files), [`${platform.folder}/package.json`]: '{}' });

  const wabt = await createRequire(path.join(WORKSPACE_ROOT, 'packages/processes/'))('wabt')();
  const dice = wabt.parseWat('dice.wat', fs.readFileSync(pathIn(platform, 'src/dice.wat'), 'utf8'));
  fs.writeFileSync(pathIn(platform, 'src/dice.wasm'), dice.toBinary({}).buffer);

  // Both sides get the same release, because stack traces show the line numbers of Node's own code.
  const node = `${packageName(platform.os, platform.cpu)}@${OLDEST_NODE}`;
  const install = `npm install --os=${platform.os} --cpu=${platform.cpu} --force --ignore-scripts --no-bin-links`;
  await run(platform, `${install} ${tarball} ${node}`);
  for (const name of entries) await run(platform, `cd gallery/${name} && ${install}`);
}

/** Finds failures on Linux. Returns the arguments for replaying each. */
async function findFailures() {
  const campaigns = [...KINDS, ...(values.all ? ZOO : [])];
  const replays = entries.map((name) => `gallery/${name}/failure.json --scenario gallery/${name}/entry.sim.ts`);
  for (const [index, campaign] of campaigns.entries()) {
    const folder = `failures/${index}`;
    await barksim(LINUX, `fuzz ${campaign} --seeds 5000 --bail --workers 1 --no-shrink --out ${folder}`, VIOLATED);
    replays.push(`${folder}/${fs.readdirSync(pathIn(LINUX, folder)).find((file) => file.endsWith('.json'))}`);
  }
  return replays;
}

/** @type {(platform: Platform, args: string) => Promise<string>} */
async function replay(platform, args) {
  // Under an emulator, a BarkFS replay can take longer than the usual limit.
  const output = await barksim(platform, `replay ${args} --seed-time 10m`, VIOLATED);
  return /fingerprint\s+([\da-f]{16})/.exec(output)?.[1] ?? assert.fail(`${output}\nExpected a fingerprint.`);
}

async function observe(/** @type {Platform} */ platform) {
  const args =
    'run app=observer/main.mjs --seed no-faults --notes --disable requests/succeed --disable process/stays-up';
  // The output is too long for `run` to return.
  await run(platform, `(${platform.node(`${BARKSIM} ${args}`)}) >../observations`);
  return readObservations(root.read('observations'));
}

try {
  const [tarball] = values.tarballs
    ? tarballsIn(values.tarballs, ['barksim'])
    : await packPackages(['barksim'], root.path);
  for (const platform of [LINUX, other]) await createProject(platform, tarball);
  const replays = await findFailures();
  fs.cpSync(pathIn(LINUX, 'failures'), pathIn(other, 'failures'), { recursive: true });
  for (const line of other.setUp ?? []) await run(other, line);

  assert.deepEqual(await observe(other), await observe(LINUX));
  for (const args of replays) assert.equal(await replay(other, args), await replay(LINUX, args), args);
  if (other.paste !== undefined) {
    const output = await barksim(other, "fuzz notes --bail --no-shrink --out 'my (new) failures'", VIOLATED);
    const [, line] = /^Replay: (.*)/m.exec(output) ?? assert.fail(`${output}\nExpected a command.`);
    assert.match(await run(other, other.paste(line), VIOLATED), /^Violated/m);
  }
  console.log(`A process observes the same, and ${replays.length} failures have the same fingerprints.`);
} catch (error) {
  console.error(/** @type {Error} */ (error).message);
  process.exitCode = 1;
} finally {
  if (other.tearDown !== undefined && fs.existsSync(pathIn(other))) await run(other, other.tearDown);
  root.remove();
}
