// @ts-check
/** A case's control runs its programs as real processes, to show that the case works outside the simulation. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { hostsOf } from '../../applications/case.mjs';
import { WORK } from './folders.mjs';

/** @import { ChildProcess } from 'node:child_process' */
/** @import { Case, Program } from '../../applications/case.mjs' */

const TIMEOUT_MILLIS = 120_000;
const SHOWN_CHARACTERS = 1_500;

/**
 * @param {Program} program
 * @param {string} cwd
 * @param {readonly string[] | undefined} nodeArgs replaces the file and its Node.js options
 */
function start({ file, args = [], nodeOptions = [], env }, cwd, nodeArgs = [...nodeOptions, file]) {
  const variables = {
    PATH: process.env['PATH'],
    HOME: cwd,
    NODE_ENV: 'production',
    NODE_OPTIONS: `--require ${JSON.stringify(path.join(WORK, 'shared', 'loopback.cjs'))}`,
    NODE_TLS_REJECT_UNAUTHORIZED: '0',
    PATIENCE_MILLIS: '20000',
    ...env,
  };
  // It gets its own process group, so that `stop` also kills its children.
  return spawn(process.execPath, [...nodeArgs, ...args], { cwd, env: variables, detached: true });
}

/** @param {ChildProcess} child */
async function stop(child) {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  process.kill(-child.pid, 'SIGKILL');
  await once(child, 'close');
}

/**
 * Returns why the control failed, or undefined if it passed. Uses a copy of the folder, because programs write files.
 *
 * @param {Case} each
 * @param {string} folder
 * @returns {Promise<string | undefined>}
 */
export async function runControl(each, folder) {
  const cwd = path.join(WORK, 'controls', each.name);
  fs.rmSync(cwd, { recursive: true, force: true });
  fs.cpSync(folder, cwd, { recursive: true, verbatimSymlinks: true });
  const children = Object.entries(hostsOf(each)).flatMap(([host, programs]) =>
    programs.map((program) => start(program, cwd, host === 'app' ? each.controlArgs : undefined)),
  );
  // The terminal does not send its signal to other process groups.
  const interrupt = () => void Promise.all(children.map(stop)).then(() => process.exit(130));
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt);
  let output = '';
  /** @type {string | undefined} */
  const problem = await new Promise((resolve) => {
    setTimeout(resolve, TIMEOUT_MILLIS, `no correct response in ${TIMEOUT_MILLIS / 1_000} s`).unref();
    /** @param {Buffer} chunk */
    const read = (chunk) => {
      output += chunk.toString();
      if (output.includes('right answer: ')) resolve(undefined);
    };
    for (const child of children) {
      child.stdout.on('data', read);
      child.stderr.on('data', read);
      child.on('close', (code) => resolve(`${child.spawnargs.slice(1).join(' ')} exited with status ${code}`));
    }
  });
  await Promise.all(children.map(stop));
  process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  fs.rmSync(cwd, { recursive: true });
  if (problem === undefined) return undefined;
  return `${problem}\n${[...new Set(output.split('\n'))].join('\n').slice(-SHOWN_CHARACTERS)}`;
}
