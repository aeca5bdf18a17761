/** A server of a scenario that runs outside of the simulation, on wall-clock time, while `barksim record` needs it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Mail } from '../smtp/mail.ts';
import { restoreImage, type Image } from '../supervised/image.ts';
import type { Launch } from '../supervised/launch.ts';
import { createServerDirectory, SERVER_ENVIRONMENT, SERVER_USER } from '../supervised/server-directory.ts';
import { ServerError } from '../supervised/server-error.ts';
import type { Fixtures, IsDirect } from './fixtures.ts';

export interface TemporaryServer {
  /** Takes over a connection from the process `pid`. */
  serve(client: net.Socket, pid: number): void;
  /** Only databases have it. Returns the rows of the writes that `isDirect` accepts. */
  fixtures?(isDirect: IsDirect): Promise<Fixtures>;
  stop?(): Promise<void>;
}

export interface TemporaryOptions {
  /** The absolute paths of the rows of an earlier recording. A database starts without them. */
  readonly rowsFiles: readonly string[];
  readonly onMail: (mail: Mail) => void;
}

/** The field `temporary` of a node. */
export interface TemporarySetup {
  readonly port: number;
  start(options: TemporaryOptions): Promise<TemporaryServer> | TemporaryServer;
}

export interface ServerProcess extends Required<Omit<TemporaryServer, 'fixtures'>> {
  readonly socket: string;
  readonly logFile: string;
}

/** Stops the server and removes its directory once standard input closes, and so also if barksim is killed. */
const WATCHDOG = `
  exec 3<&0
  "$@" & server=$!
  { read -r _ <&3; kill -INT $server; } &
  wait $server
  echo ended > ../ended
  wait
  rm -rf "$0"`;
const POLL_MILLIS = 20;

interface ProcessHooks {
  /** The Unix socket of the server, relative to its data directory. The launch must open no TCP port. */
  readonly socket: string;
  /** Gets the data directory, once the socket exists. */
  readonly isReady?: (data: string) => boolean;
  /** Changes the bytes of a client. */
  readonly adaptInput?: (bytes: string) => string;
}

/** Starts a real server from its image. Rejects with ServerError if the server ends. */
export async function startServerProcess(
  { launch, image }: { readonly launch: Launch; readonly image: Image },
  { socket: socketName, isReady = () => true, adaptInput = (bytes) => bytes }: ProcessHooks,
): Promise<ServerProcess> {
  const directory = createServerDirectory();
  const [data, logFile] = [path.join(directory, 'data'), path.join(directory, 'log')];
  restoreImage(data, image);
  const [log, opened] = [fs.openSync(logFile, 'a'), fs.openSync(directory, 'r')];
  // The path of a socket has at most 107 bytes, and that of the directory may be longer.
  const socket = path.join(`/proc/${process.pid}/fd/${opened}/data`, socketName);
  const child = spawn('/bin/sh', ['-c', WATCHDOG, directory, launch.installation.binary, ...launch.args], {
    ...SERVER_USER,
    cwd: data,
    env: { ...SERVER_ENVIRONMENT, ...launch.env },
    stdio: ['pipe', log, log],
    // The server outlasts the Ctrl-C that ends the command.
    detached: true,
  });
  await once(child, 'spawn');
  const exit = once(child, 'exit');
  const stop = async (): Promise<void> => {
    child.stdin!.end();
    await exit;
    for (const descriptor of [log, opened]) fs.closeSync(descriptor);
  };
  while (!(fs.existsSync(socket) && isReady(data))) {
    await sleep(POLL_MILLIS);
    if (!fs.existsSync(path.join(directory, 'ended'))) continue;
    const output = fs.readFileSync(logFile, 'utf8').trim();
    await stop();
    throw new ServerError(`the temporary ${launch.installation.name} has not started: ${output}`);
  }
  return { socket, logFile, stop, serve: (client) => forward(client, socket, adaptInput) };
}

function forward(client: net.Socket, socket: string, adaptInput: (bytes: string) => string): void {
  const server = net.connect(socket).on('error', () => client.destroy());
  client.on('close', () => server.destroySoon());
  client.on('data', (bytes: Buffer) => server.write(adaptInput(bytes.toString('latin1')), 'latin1'));
  server.pipe(client);
}

/** Returns the next bytes of a socket. Never settles if it ends before them. */
export async function readBytes(socket: net.Socket, count: number): Promise<Buffer> {
  for (;;) {
    const bytes = socket.read(count) as Buffer | null;
    if (bytes?.length === count) return bytes;
    await new Promise((resolve) => socket.once('readable', resolve));
  }
}
