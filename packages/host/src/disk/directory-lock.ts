/**
 * Keeps a second process out of a directory. Node.js has no `flock`, so the lock is a Unix socket in the directory. It
 * accepts connections from all namespaces of the machine, and only while its process lives.
 *
 * Each process listens on a socket of its own, and then tries the others. Of two processes, the later one therefore finds
 * the earlier one. If they start at the same time, both may give up.
 */
import { hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { SetupError } from '../setup-error.ts';

const SOCKET_NAME = /^lock-[\da-f]{12}$/;
/** The path of a socket has at most 103 bytes on macOS, and 107 on Linux. */
const MAX_DIRECTORY_BYTES = 80;

/** Returns a function that unlocks the directory. Throws SetupError. */
export async function lockDirectory(directory: string): Promise<() => void> {
  const name = `lock-${randomBytes(6).toString('hex')}`;
  const server = net.createServer((socket) => socket.destroy()).unref();
  const unlock = (): void => {
    server.close();
    fs.rmSync(path.join(directory, name), { force: true });
  };
  let reason = 'another process uses it. Stop that process first';
  try {
    if (process.platform === 'win32') {
      // Windows has named pipes instead. They end with their process, and a second one fails with EADDRINUSE.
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

/** The kernel also accepts connections for a paused process. */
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
