/** Manages the temporary directory for a real server's data, pipes and log. Only its owner can access it. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ignoringErrors } from '@barksim/processes';
import { ScenarioError } from '@barksim/sim-core';
import { isDiskFull, isSystemError, ServerError } from './server-error.ts';

const PREFIX = 'barksim-server-';
/** The free space below which we blame an error on a full disk. It isn't 0, since a failing program may clean up. */
const NEARLY_FULL = { bytes: 16 << 20, files: 500 };
/** The named pipe that carries barksim's requests to the process that supervises the server. */
export const REQUESTS = 'requests';

/** Options for `spawn`. If barksim runs as root, servers run as `nobody`, because PostgreSQL refuses to run as root. */
export const SERVER_USER: { readonly uid?: number; readonly gid?: number } =
  process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

/** A server's base environment. Nothing is inherited, so the user's environment can't affect a run. */
export const SERVER_ENVIRONMENT = { PATH: '/usr/bin:/bin', TZ: 'UTC', LC_ALL: 'C' };

/** Returns the environment for a user's command, minus variables like PGSERVICE that point to real databases. */
export function inheritedVariables(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^PG[A-Z]/.test(name)));
}

export function giveToServer(file: string): void {
  if (SERVER_USER.uid !== undefined) fs.chownSync(file, SERVER_USER.uid, SERVER_USER.gid!);
}

/** Removes a file or a directory, if it exists. Unlike `rmSync`, it also empties directories that are read-only. */
export function removeTree(file: string): void {
  const status = fs.lstatSync(file, { throwIfNoEntry: false });
  if (status === undefined) return;
  if (!status.isDirectory()) return fs.unlinkSync(file);
  if (status.uid === process.getuid?.()) fs.chmodSync(file, 0o700);
  for (const name of fs.readdirSync(file)) removeTree(path.join(file, name));
  fs.rmdirSync(file);
}

/**
 * Removes a large server directory in the background. It is first renamed to include the cleanup process's pid, so that
 * `removeStaleDirectories` leaves it alone while that process is running.
 */
export function removeInBackground(directory: string): void {
  const script = `taken="$1$$$2"; mv "$0" "$taken" && exec rm -rf "$taken"`;
  const args = [directory, path.join(directory, '..', PREFIX), directory.slice(directory.lastIndexOf('-'))];
  spawn('/bin/sh', ['-c', script, ...args], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref();
}

/** Creates a server directory, and cleans up any that were left behind by killed supervisors. */
export function createServerDirectory(): string {
  return inTemporaryFolder(() => {
    removeStaleDirectories();
    const directory = fs.mkdtempSync(path.resolve(os.tmpdir(), `${PREFIX}${process.pid}-`));
    giveToServer(directory);
    return directory;
  });
}

/** Calls `use` with a new directory, and then removes it. */
export function withServerDirectory<Result>(use: (directory: string) => Result): Result {
  const directory = createServerDirectory();
  try {
    return inTemporaryFolder(() => use(directory));
  } finally {
    fs.rmSync(directory, { recursive: true });
  }
}

/** Calls `use`, and turns errors caused by a full or unusable temporary folder into helpful messages. */
export function inTemporaryFolder<Result>(use: () => Result): Result {
  try {
    return use();
  } catch (error) {
    if (error instanceof ServerError) throw error;
    if (isDiskFull(error) || isNearlyFull()) throw fullTemporaryFolder();
    if (!isSystemError(error)) throw error;
    const problem = `cannot use the temporary folder ${os.tmpdir()} (${error.message})`;
    throw new ScenarioError(`${problem}: set TMPDIR to a folder that you can write to`);
  }
}

export function fullTemporaryFolder(): ServerError {
  const problem = `the temporary folder ${os.tmpdir()} is full, and real servers keep their files there`;
  return new ServerError(`${problem}: free some space, or set TMPDIR to another folder`);
}

function isNearlyFull(): boolean {
  if (!fs.existsSync(os.tmpdir())) return false;
  const { blocks, bavail, bsize, files, ffree } = fs.statfsSync(os.tmpdir());
  // A file system without a limit has a total of 0.
  return (blocks > 0 && bavail * bsize < NEARLY_FULL.bytes) || (files > 0 && ffree < NEARLY_FULL.files);
}

function removeStaleDirectories(): void {
  for (const name of fs.readdirSync(os.tmpdir())) {
    const [, pid] = new RegExp(`^${PREFIX}(\\d+)-\\w{6}$`).exec(name) ?? [];
    const directory = path.join(os.tmpdir(), name);
    // Check the pipe too, because a process in another container doesn't appear to be running.
    if (pid === undefined || isRunning(Number(pid)) || hasReader(path.join(directory, REQUESTS))) continue;
    // The directory may belong to another user.
    ignoringErrors(() => removeTree(directory));
  }
}

export function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function hasReader(pipe: string): boolean {
  try {
    fs.closeSync(fs.openSync(pipe, fs.constants.O_WRONLY | fs.constants.O_NONBLOCK));
    return true;
  } catch {
    return false;
  }
}
