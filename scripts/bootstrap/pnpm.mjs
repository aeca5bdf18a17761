// @ts-check
/**
 * Runs commands with the pinned version of pnpm. If it is not on PATH, npx downloads it once. Later commands use the
 * copy in npm's cache, and need no network.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { runChild } from './child.mjs';
import { SetupError } from './setup-error.mjs';
import { scratchFile } from './workspace.mjs';

/** A test checks that "packageManager" in package.json has the same version. */
export const PNPM_VERSION = '10.34.9';

/** Retries within seconds. By default, npm waits for more than a minute without a message. */
const FETCH_SETTINGS = {
  npm_config_fetch_retries: '2',
  npm_config_fetch_retry_mintimeout: '1000',
  npm_config_fetch_retry_maxtimeout: '5000',
};

const NETWORK_ERROR =
  /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ENETUNREACH|EHOSTUNREACH|ETIMEDOUT|ERR_SOCKET_TIMEOUT|META_FETCH_FAIL/;

/**
 * Runs a command line in a shell, with the pinned pnpm and the tools of the workspace on PATH. turbo needs pnpm there.
 *
 * @param {string} root the workspace's folder
 * @param {string} commandLine must not contain user input
 * @param {'inherit' | 'keep'} output see `runChild`
 */
export async function runWithPnpm(root, commandLine, output) {
  const env = toolEnvironment(process.env);
  const folders = [await pnpmFolder(root, env), path.join(root, 'node_modules', '.bin'), env.PATH ?? ''];
  return runChild(commandLine, [], {
    cwd: root,
    env: { ...env, PATH: folders.join(path.delimiter) },
    shell: true,
    output,
  });
}

/**
 * @param {string} output of a failed install
 * @returns {boolean} whether the network caused the failure
 */
export function isNetworkError(output) {
  return NETWORK_ERROR.test(output);
}

/** @param {string} details output of the failed command */
export function networkError(details) {
  return new SetupError(
    `${details}\nCannot reach the package registry, which is needed to install dependencies.\n` +
      'Check the connection, and run the command again. To use a proxy, set HTTPS_PROXY.\n' +
      'To use a mirror, run npm config set registry.',
  );
}

/**
 * Removes two variables: `npm run -s` would hide the tools' errors, and NODE_ENV=production would skip their
 * installation.
 *
 * @param {NodeJS.ProcessEnv} env
 * @returns {NodeJS.ProcessEnv}
 */
function toolEnvironment(env) {
  /** @type {NodeJS.ProcessEnv} */
  const result = {
    // Windows spells the name `Path`, and a copy of the environment is case-sensitive.
    ...Object.fromEntries(Object.entries(env).filter(([name]) => name !== 'Path')),
    PATH: env.PATH,
    ...FETCH_SETTINGS,
    npm_config_update_notifier: 'false',
    TURBO_TELEMETRY_DISABLED: '1',
    TURBO_NO_UPDATE_NOTIFIER: '1',
  };
  delete result.npm_config_loglevel;
  delete result.NODE_ENV;
  return result;
}

/**
 * @param {string} root
 * @param {NodeJS.ProcessEnv} env
 * @returns {Promise<string>} the folder with the pinned version of the `pnpm` command
 */
async function pnpmFolder(root, env) {
  const cacheFile = scratchFile(root, 'pnpm-folder');
  const cached = fs.existsSync(cacheFile) ? fs.readFileSync(cacheFile, 'utf8') : '';
  if (isPinnedInstallation(cached)) return cached;
  const onPath = pathFolders(env.PATH).find((folder) => !folder.startsWith(root) && hasPnpmCommand(folder));
  if (onPath !== undefined && versionOnPath(root, env) === PNPM_VERSION) return onPath;
  const fetched = await fetchWithNpx(root, env);
  fs.mkdirSync(path.dirname(cacheFile), { recursive: true });
  fs.writeFileSync(cacheFile, fetched);
  return fetched;
}

/**
 * @param {string} root
 * @param {NodeJS.ProcessEnv} env
 */
async function fetchWithNpx(root, env) {
  const options = ['--yes', '--loglevel=error', '--package', `pnpm@${PNPM_VERSION}`];
  const args = [...options, '--call', 'node -p process.env.PATH'];
  // Running npm's script with Node.js directly needs no shell on any platform.
  const npxScript = path.join(path.dirname(env.npm_execpath ?? ''), 'npx-cli.js');
  const [command, commandArgs] = fs.existsSync(npxScript) ? [process.execPath, [npxScript, ...args]] : ['npx', args];
  const result = await runChild(command, commandArgs, { cwd: root, env, output: 'keep' }).catch((error) => {
    if (error.code !== 'ENOENT') throw error;
    throw new SetupError(
      `Cannot find npx, which is needed to download pnpm ${PNPM_VERSION}.\n` +
        'Install npm (https://nodejs.org) or this version of pnpm, and run the command again.',
    );
  });
  const lastLine = result.output.trimEnd().split('\n').at(-1);
  const folder = pathFolders(lastLine).find(isPinnedInstallation);
  if (result.status === 0 && folder !== undefined) return folder;
  if (isNetworkError(result.output)) throw networkError(result.output);
  throw new SetupError(
    `${result.output.trimEnd()}\nnpx cannot download pnpm ${PNPM_VERSION} (exit status ${result.status}).`,
    result.status > 128 ? result.status : 3,
  );
}

/** @param {string | undefined} searchPath */
function pathFolders(searchPath) {
  return (searchPath ?? '').split(path.delimiter).filter((folder) => folder !== '');
}

/** @param {string} folder */
function hasPnpmCommand(folder) {
  return ['pnpm', 'pnpm.cmd', 'pnpm.exe'].some((name) => fs.existsSync(path.join(folder, name)));
}

/** @param {string} folder the `.bin` folder of an installation by npx */
function isPinnedInstallation(folder) {
  if (folder === '' || !hasPnpmCommand(folder)) return false;
  try {
    return (
      JSON.parse(fs.readFileSync(path.join(folder, '..', 'pnpm', 'package.json'), 'utf8')).version === PNPM_VERSION
    );
  } catch {
    return false;
  }
}

/**
 * @param {string} root
 * @param {NodeJS.ProcessEnv} env
 */
function versionOnPath(root, env) {
  // Otherwise, a newer pnpm would download the pinned version to print it.
  const asItIs = { ...env, npm_config_manage_package_manager_versions: 'false', COREPACK_ENABLE_DOWNLOAD_PROMPT: '0' };
  const asked = spawnSync('pnpm --version', { cwd: root, env: asItIs, shell: true, encoding: 'utf8', timeout: 10_000 });
  return asked.status === 0 ? asked.stdout.trim() : undefined;
}
