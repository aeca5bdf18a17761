/** The temporary directory of a real server: its data, its pipes and its log. Only its owner can enter it. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ScenarioError } from '@barksim/sim-core';
import { isDiskFull, isSystemError, ServerError } from './server-error.ts';

const PREFIX = 'barksim-server-';
/** A program that fails for lack of space may first remove what it was writing, such as a whole database. */
const NEARLY_FULL = { bytes: 16 << 20, files: 500 };
/** The pipe from which the supervisor reads. */
export const REQUESTS = 'requests';

/** Options for `spawn`. PostgreSQL refuses to run as root, so servers then run as the user nobody. */
export const SERVER_USER: { readonly uid?: number; readonly gid?: number } =
  process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

/** The whole environment of a server. Nothing of the user's may change a run. */
export const SERVER_ENVIRONMENT = { PATH: '/usr/bin:/bin', TZ: 'UTC', LC_ALL: 'C' };

/** Returns the variables for a command of the user. Those such as PGSERVICE belong to the user's own databases. */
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

/** For a large directory of `createServerDirectory`. It takes the id of its remover, so it is stale only after that one. */
export function removeInBackground(directory: string): void {
  const script = `taken="$1$$$2"; mv "$0" "$taken" && exec rm -rf "$taken"`;
  const args = [directory, path.join(directory, '..', PREFIX), directory.slice(directory.lastIndexOf('-'))];
  spawn('/bin/sh', ['-c', script, ...args], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref();
}

/** Also removes the directories of earlier runs that were killed together with their supervisor. */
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

/** Calls `use`, which writes to the temporary folder, itself or through a program. Explains the errors of that folder. */
export function inTemporaryFolder<Result>(use: () => Result): Result {
  try {
    return use();
  } catch (error) {
    if (error instanceof ServerError) throw error;
    if (isDiskFull(error) || isNearlyFull()) throw fullTemporaryFolder();
    if (!isSystemError(error)) throw error;
    const problem = `cannot use the temporary folder ${os.tmpdir()} (${error.message})`;
    throw new ScenarioError(`${problem}: set TMPDIR to a folder that you can write to`, undefined);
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
    // A process of another container seems to have ended.
    if (pid === undefined || isRunning(Number(pid)) || hasReader(path.join(directory, REQUESTS))) continue;
    try {
      removeTree(directory);
    } catch {
      // It belongs to another user.
    }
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
