// @ts-check
/** Runs child processes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import os from 'node:os';
import path from 'node:path';
import { WORKSPACE_ROOT } from './workspace.mjs';

const KEPT_CHARACTERS = 20_000;
/** Where npm installs the pinned pnpm, relative to the root. */
export const PNPM_PREFIX = '.barksim/pnpm';

const TOOL_SETTINGS = {
  // Without a network, npm would otherwise keep retrying silently for over a minute.
  npm_config_fetch_retry_mintimeout: '1000',
  npm_config_fetch_retry_maxtimeout: '5000',
  npm_config_update_notifier: 'false',
  // `npm run -s` would hide the tools' errors.
  npm_config_loglevel: undefined,
  NODE_ENV: undefined,
  TURBO_TELEMETRY_DISABLED: '1',
  TURBO_NO_UPDATE_NOTIFIER: '1',
};

/**
 * Returns the exit status, which is 128 + n after signal n. With `output: 'keep'`, it also returns the tail of the
 * child's output instead of printing it.
 *
 * @param {string} command a program, or a command line if `shell` is set
 * @param {readonly string[]} args
 * @param {{ cwd: string, env?: NodeJS.ProcessEnv, shell?: boolean, output: 'inherit' | 'keep' }} options
 */
export async function runChild(command, args, { output: mode, ...options }) {
  const child = spawn(command, args, { ...options, stdio: mode === 'inherit' ? mode : ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk) => (output = (output + chunk).slice(-KEPT_CHARACTERS)));

  // The terminal sends SIGINT to the child too, so we only have to wait for it to exit.
  const ignore = () => {};
  const forward = (/** @type {NodeJS.Signals} */ signal) => child.kill(signal);
  process.on('SIGINT', ignore).on('SIGTERM', forward).on('SIGHUP', forward);
  try {
    await once(child, 'close');
    return { status: child.exitCode ?? 128 + os.constants.signals[child.signalCode ?? 'SIGKILL'], output };
  } finally {
    process.off('SIGINT', ignore).off('SIGTERM', forward).off('SIGHUP', forward);
  }
}

/**
 * Runs a shell command in the root, with the pinned pnpm and the workspace's tools on the PATH.
 *
 * @param {string} commandLine
 * @param {'inherit' | 'keep'} output
 */
export function runTool(commandLine, output) {
  const folders = [PNPM_PREFIX, '.'].map((prefix) => path.join(WORKSPACE_ROOT, prefix, 'node_modules', '.bin'));
  const env = { ...process.env, ...TOOL_SETTINGS, PATH: [...folders, process.env.PATH].join(path.delimiter) };
  return runChild(commandLine, [], { cwd: WORKSPACE_ROOT, env, shell: true, output });
}
