// @ts-check
/** Runs a child process. */
import { spawn } from 'node:child_process';
import os from 'node:os';

const KEPT_CHARACTERS = 20_000;

/**
 * @typedef {object} ChildResult
 * @property {number} status exit status, or 128 + n after signal n, as in a shell
 * @property {string} output the end of its output, unless `output` is `inherit`
 */

/**
 * @param {string} command a program, or a command line if `shell` is set
 * @param {readonly string[]} args
 * @param {{ cwd: string, env?: NodeJS.ProcessEnv, shell?: boolean, output: 'inherit' | 'keep' }} options
 *   `inherit`: the child uses the streams of this process. `keep`: its output is only returned.
 * @returns {Promise<ChildResult>}
 */
export function runChild(command, args, options) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, {
      cwd: options.cwd,
      env: options.env ?? process.env,
      shell: options.shell ?? false,
      stdio: options.output === 'inherit' ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    });
    let output = '';
    /** @param {Buffer} chunk */
    const keep = (chunk) => {
      output = (output + chunk.toString()).slice(-KEPT_CHARACTERS);
    };
    child.stdout?.on('data', keep);
    child.stderr?.on('data', keep);

    // A terminal sends SIGINT to the child too, so this process only waits. Other signals have to be forwarded.
    const ignore = () => {};
    const forwards = /** @type {const} */ (['SIGTERM', 'SIGHUP']).map((signal) => {
      const forward = () => child.kill(signal);
      process.on(signal, forward);
      return () => process.removeListener(signal, forward);
    });
    process.on('SIGINT', ignore);
    const settle = () => {
      process.removeListener('SIGINT', ignore);
      for (const remove of forwards) remove();
    };
    child.on('error', (error) => {
      settle();
      reject(error);
    });
    child.on('close', (code, signal) => {
      settle();
      resolve({ status: code ?? 128 + (os.constants.signals[signal ?? 'SIGKILL'] ?? 0), output });
    });
  });
}
