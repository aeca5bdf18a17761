/**
 * Prevents two processes from using the same directory. Node.js doesn't have `flock`, so the lock is a Unix socket in
 * the directory. The socket is reachable from every namespace on the machine, and stops accepting connections when its
 * process dies.
 *
 * Each process listens on its own socket before trying to connect to the others, so a later process always finds an
 * earlier one. If two start at the same time, both might give up.
 */
import { hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { SetupError } from '../setup-error.ts';

const SOCKET_NAME = /^lock-[\da-f]{12}$/;
/** Socket paths are limited to 103 bytes on macOS and 107 on Linux. */
const MAX_DIRECTORY_BYTES = 80;

/** Locks a directory and returns a function that unlocks it. Throws SetupError if it can't get the lock. */
export async function lockDirectory(directory: string): Promise<() => void> {
  const name = `lock-${randomBytes(6).toString('hex')}`;
  const server = net.createServer((socket) => socket.destroy()).unref();
  const unlock = (): void => {
    server.close();
    fs.rmSync(path.join(directory, name), { force: true });
  };
  let reason = 'another process is using it. Stop that process first';
  try {
    if (process.platform === 'win32') {
      // On Windows, use a named pipe. It disappears with its process, and a second listener fails with EADDRINUSE.
      await once(server.listen(`\\\\.\\pipe\\barksim-${hash('sha256', fs.realpathSync(directory))}`), 'listening');
      return unlock;
    }
    if (await withShortPath(directory, (short) => acquire(server, short, name))) return unlock;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== 'EADDRINUSE') reason = message;
  }
  unlock();
  throw new SetupError(`cannot lock ${directory}: ${reason}`);
}

async function acquire(server: net.Server, directory: string, name: string): Promise<boolean> {
  await once(server.listen({ path: path.join(directory, name), exclusive: true }), 'listening');
  for (const other of fs.readdirSync(directory)) {
    if (other === name || !SOCKET_NAME.test(other)) continue;
    if (await isListening(path.join(directory, other))) return false;
    fs.rmSync(path.join(directory, other), { force: true });
  }
  // Another process may have removed the socket between `bind` and `listen`.
  return fs.existsSync(path.join(directory, name));
}

/**
 * Whether the socket's owner is alive. This works for a paused process too, since the kernel accepts the connection.
 */
async function isListening(file: string): Promise<boolean> {
  const socket = net.connect(file);
  try {
    await once(socket, 'connect');
    return true;
  } catch (error) {
    return !['ECONNREFUSED', 'ENOENT', 'ENOTSOCK'].includes((error as NodeJS.ErrnoException).code!);
  } finally {
    socket.destroy();
  }
}

async function withShortPath<Result>(directory: string, use: (short: string) => Promise<Result>): Promise<Result> {
  if (Buffer.byteLength(directory) <= MAX_DIRECTORY_BYTES) return use(directory);
  const link = path.join(os.tmpdir(), `barksim-${randomBytes(6).toString('hex')}`);
  fs.symlinkSync(path.resolve(directory), link);
  return use(link).finally(() => fs.unlinkSync(link));
}
