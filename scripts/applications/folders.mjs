// @ts-check
/** Installs the cases' dependencies, and prepares a folder for each case in `applications/work`. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { DATABASE_PORT, databaseOf, hostsOf } from '../../applications/case.mjs';
import { runChild } from '../bootstrap/child.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

/** @import { Case } from '../../applications/case.mjs' */

export const APPLICATIONS = path.join(WORKSPACE_ROOT, 'applications');
export const WORK = path.join(APPLICATIONS, 'work');
const LOCK_FILE = path.join(APPLICATIONS, 'package-lock.json');
const PATH = [path.join(APPLICATIONS, 'node_modules', '.bin'), process.env['PATH']].join(path.delimiter);
const ES_PACKAGE = '{ "private": true, "type": "module" }\n';

/**
 * Runs a setup command. Throws with its output if it fails.
 *
 * @param {readonly [string, ...string[]]} command
 * @param {string} cwd
 * @param {NodeJS.ProcessEnv} [variables]
 */
export async function run([program, ...args], cwd, variables) {
  const { status, output } = await runChild(program, args, {
    cwd,
    env: { ...process.env, PATH, ...variables },
    output: 'keep',
  });
  if (status !== 0)
    throw new Error(`${output}\n"${program} ${args.join(' ')}" exited with status ${status} in ${cwd}.`);
}

/**
 * Does `work` unless it has been done for the same inputs.
 *
 * @param {string} stampFile remembers the inputs
 * @param {readonly (string | Buffer)[]} inputs
 * @param {() => Promise<void>} work
 */
async function unlessDone(stampFile, inputs, work) {
  const stamp = inputs.reduce((hash, input) => hash.update(input), createHash('sha256')).digest('hex');
  if (fs.existsSync(stampFile) && fs.readFileSync(stampFile, 'utf8') === stamp) return;
  fs.rmSync(stampFile, { force: true });
  await work();
  fs.writeFileSync(stampFile, stamp);
}

export function installPackages() {
  return unlessDone(path.join(APPLICATIONS, 'node_modules', '.stamp'), [fs.readFileSync(LOCK_FILE)], async () => {
    console.error("Installing the cases' dependencies ...");
    await run(['npm', 'ci', '--no-audit', '--no-fund'], APPLICATIONS);
  });
}

/**
 * Installs barksim separately, so that a new tarball doesn't mean reinstalling everything.
 *
 * @param {string} tarball
 */
export function installBarksim(tarball) {
  const modules = path.join(WORK, 'node_modules');
  return unlessDone(path.join(modules, '.stamp'), [fs.readFileSync(tarball)], async () => {
    fs.rmSync(modules, { recursive: true, force: true });
    fs.mkdirSync(modules, { recursive: true });
    fs.writeFileSync(path.join(WORK, 'package.json'), ES_PACKAGE);
    await run(['npm', 'install', '--no-save', '--no-audit', '--no-fund', tarball], WORK);
  });
}

/** Copies the programs that the cases share, and generates a TLS key and certificate for them. */
export async function prepareSharedFolder() {
  const folder = path.join(WORK, 'shared');
  fs.cpSync(path.join(APPLICATIONS, 'shared'), folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'package.json'), ES_PACKAGE);
  if (fs.existsSync(path.join(folder, 'cert.pem'))) return;
  const options =
    '-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=cloud -keyout key.pem -out cert.pem';
  await run(['openssl', 'req', ...options.split(' ')], folder);
}

/** @param {string} folder */
function readFiles(folder) {
  if (!fs.existsSync(folder)) return [];
  const files = fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => path.join(folder, name));
  return files.filter((file) => fs.statSync(file).isFile()).flatMap((file) => [file, fs.readFileSync(file)]);
}

/**
 * Sets the case up as a standalone project with a scenario, and returns its folder.
 *
 * @param {Case} each
 */
export async function prepareCase(each) {
  const { name, build, env } = each;
  const source = path.join(APPLICATIONS, 'programs', name);
  const folder = path.join(WORK, 'programs', name);
  const inputs = [fs.readFileSync(LOCK_FILE), String(build), ...readFiles(source)];
  await unlessDone(`${folder}.stamp`, inputs, async () => {
    fs.rmSync(folder, { recursive: true, force: true });
    fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(path.join(folder, 'package.json'), ES_PACKAGE);
    if (fs.existsSync(source)) fs.cpSync(source, folder, { recursive: true });
    if (build !== undefined) await run(build, folder, env);
  });
  fs.cpSync(path.join(APPLICATIONS, 'simulation'), folder, { recursive: true });
  const settings = { name, hosts: hostsOf(each), database: databaseOf(each), port: Number(DATABASE_PORT) };
  fs.writeFileSync(path.join(folder, 'case.json'), JSON.stringify(settings));
  return folder;
}
