/**
 * A real server under the scheduler of `native/scheduler.c`. Requests and replies go through two named pipes, which unlike
 * sockets can be read synchronously. The scheduler kills the server and removes its directory when the pipes close.
 */
import { spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ScenarioError, type Micros } from '@barksim/sim-core';
import { captureImage, restoreImage, type Image } from './image.ts';
import type { Installation } from './installation.ts';
import { copyLibrary } from './library.ts';
import {
  createServerDirectory,
  fullTemporaryFolder,
  inTemporaryFolder,
  REQUESTS,
  SERVER_ENVIRONMENT,
  SERVER_USER,
} from './server-directory.ts';
import { ServerError } from './server-error.ts';

/** In the order of `enum operation`. `boot` first kills a server that still runs. */
const OPERATIONS = ['boot', 'kill', 'tick', 'open', 'send', 'close', 'signal'] as const;
/** In the order of `enum record_kind`. */
const RECORD_KINDS = ['data', 'closed', 'exited', 'synced', 'busy', 'disk-full', 'done'] as const;
const REQUEST_BYTES = 40;
const RECORD_BYTES = 16;
/** A busy scheduler reports four times in a second of wall-clock time. */
const PATIENCE_SECONDS = 20;
const SHOWN_LOG_LINES = 8;
const SHOWN_INPUT_LENGTH = 200;

export interface ServerRequest {
  readonly operation: (typeof OPERATIONS)[number];
  /** Numbered from 0 in each boot. Without it, a signal is for the main process. */
  readonly connection?: number;
  /** The seed of `boot`, or the number of a signal. */
  readonly argument?: number;
  /** One character for each byte. */
  readonly bytes?: string;
  readonly monotonicMicros: Micros;
  /** Since 1970. */
  readonly wallMicros: number;
  /** The duration of a sync that starts now. */
  readonly syncMicros: Micros;
}

/** The bytes that the server has sent on one connection. */
export interface ServerOutput {
  readonly connection: number;
  bytes: string;
  isClosed: boolean;
}

/** The effects of a request, until all processes of the server sleep. */
export interface ServerReply {
  /** In the order of the connections. */
  readonly outputs: readonly ServerOutput[];
  /** The monotonic time at which it needs a `tick`. */
  readonly wakeMicros: Micros | null;
  readonly hasExited: boolean;
  /** Whether a sync has started. */
  readonly hasSynced: boolean;
}

/** How to start a server. Paths are relative to its data directory. */
export interface Launch {
  readonly installation: Installation;
  readonly args: readonly string[];
  readonly socket: string;
}

export class ScheduledServer {
  readonly directory = createServerDirectory();
  /** The library, at a path that the server can read. */
  readonly library = path.join(this.directory, 'lockstep.so');
  /** False after an error, and if a request was cut off because its run was terminated. */
  isUsable = true;
  readonly #name: string;
  readonly #image: Image;
  readonly #data = path.join(this.directory, 'data');
  readonly #log = path.join(this.directory, 'log');
  readonly #requests: number;
  readonly #replies: number;
  readonly #buffer = Buffer.alloc(1 << 16);
  /** Bytes of the reply that are not parsed yet. */
  #unread = Buffer.alloc(0);

  /** Starts the scheduler. The server itself starts with the request `boot`. */
  constructor({ installation, args, socket }: Launch, image: Image) {
    this.#name = installation.name;
    this.#image = image;
    const env = { ...SERVER_ENVIRONMENT, LD_PRELOAD: '../lockstep.so' };
    const options = { ...SERVER_USER, cwd: this.#data };
    const prepare = (): [log: number, requests: Pipe, replies: Pipe] => {
      copyLibrary(this.library);
      restoreImage(this.#data, image);
      // A server that ignores the library would start for real.
      checkPreloading(installation, { ...options, env });
      const pipeAt = (name: string): Pipe => createPipe(path.join(this.directory, name));
      return [fs.openSync(this.#log, 'a'), pipeAt(REQUESTS), pipeAt('replies')];
    };
    let log, requests, replies;
    try {
      [log, requests, replies] = inTemporaryFolder(prepare);
    } catch (error) {
      fs.rmSync(this.directory, { recursive: true });
      throw error;
    }
    spawn(installation.binary, args, {
      ...options,
      env: { ...env, LOCKSTEP_MODE: 'serve', LOCKSTEP_SOCKET: socket, LOCKSTEP_DIRECTORY: this.directory },
      stdio: ['ignore', log, log, requests.reading, replies.writing],
      // Ctrl-C must not reach the server before barksim has ended the run.
      detached: true,
    }).unref();
    for (const descriptor of [log, requests.reading, replies.writing]) fs.closeSync(descriptor);
    this.#requests = requests.writing;
    this.#replies = replies.reading;
  }

  /** Kills the server, and restores its data directory. */
  reset(): void {
    this.exchange({ operation: 'kill', monotonicMicros: 0, wallMicros: 0, syncMicros: 0 });
    inTemporaryFolder(() => restoreImage(this.#data, this.#image));
  }

  captureImage(): Image {
    return captureImage(this.#data);
  }

  /** Blocks until the server sleeps again. Throws ServerError if it hangs or fails, or if the disk is full. */
  exchange(request: ServerRequest): ServerReply {
    this.isUsable = false;
    try {
      fs.writeFileSync(this.#requests, encodeRequest(request));
    } catch (error) {
      this.#fail(`has ended unexpectedly, or was killed from outside (${(error as NodeJS.ErrnoException).code})`);
    }
    const reply = this.#readReply(request);
    // The lines of a successful start would hide the cause of a later error.
    if (request.operation === 'boot') fs.truncateSync(this.#log);
    this.isUsable = true;
    return reply;
  }

  close(): void {
    fs.closeSync(this.#requests);
    fs.closeSync(this.#replies);
  }

  #readReply({ operation, bytes = '' }: ServerRequest): ServerReply {
    const outputs = new Map<number, ServerOutput>();
    let [hasExited, hasSynced, busyCount] = [false, false, 0];
    for (;;) {
      const header = this.#read(RECORD_BYTES);
      const [kind, value] = [RECORD_KINDS[header.readInt32LE(0)], Number(header.readBigInt64LE(8))];
      if (kind === 'done') {
        const ordered = [...outputs.values()].sort((left, right) => left.connection - right.connection);
        return { outputs: ordered, wakeMicros: value < 0 ? null : value, hasExited, hasSynced };
      }
      if (kind === 'disk-full') throw fullTemporaryFolder();
      if (kind === 'busy') {
        busyCount += 1;
        if (busyCount > 4 * PATIENCE_SECONDS) this.#fail(describeHang(bytes));
      } else if (kind === 'synced') {
        hasSynced = true;
      } else if (kind === 'exited') {
        if (value !== 0 || operation === 'boot') this.#fail(operation === 'boot' ? 'does not start' : 'has failed');
        hasExited = true;
      } else {
        if (!outputs.has(value)) outputs.set(value, { connection: value, bytes: '', isClosed: false });
        const output = outputs.get(value)!;
        output.bytes += this.#read(header.readUInt32LE(4)).toString('latin1');
        output.isClosed ||= kind === 'closed';
      }
    }
  }

  #read(length: number): Buffer {
    while (this.#unread.length < length) {
      const count = fs.readSync(this.#replies, this.#buffer);
      if (count === 0) this.#fail('has ended unexpectedly, or was killed from outside');
      this.#unread = Buffer.concat([this.#unread, this.#buffer.subarray(0, count)]);
    }
    const bytes = this.#unread.subarray(0, length);
    this.#unread = this.#unread.subarray(length);
    return bytes;
  }

  #fail(problem: string): never {
    const log = fs.existsSync(this.#log) ? fs.readFileSync(this.#log, 'utf8').trim() : '';
    const lines = log.split('\n').slice(-SHOWN_LOG_LINES);
    throw new ServerError(`${this.#name} ${problem}${log === '' ? '' : `. Its log ends with:${quoteLines(lines)}`}`);
  }
}

/** Returns the output of a program for an error message. The command line prints such lines as lines. */
export function quoteLines(lines: readonly string[]): string {
  return lines.map((line) => `\n  | ${line.replaceAll('\t', '  ')}`).join('');
}

/** Returns the start of the printable parts of a client's bytes, for an error message. */
export function summarizeInput(bytes: string): string {
  const text = bytes.replace(/[^ -~]+/g, ' ').trim();
  // The mask recognizes the start of a credential only before this mark.
  return text.length > SHOWN_INPUT_LENGTH ? `${text.slice(0, SHOWN_INPUT_LENGTH)}…` : text;
}

function describeHang(input: string): string {
  const text = summarizeInput(input);
  const cause = 'Its clock stands still while it computes, so a loop that waits for the time never ends';
  return `is still busy after ${PATIENCE_SECONDS} s of wall-clock time${text && ` with "${text}"`}. ${cause}`;
}

function encodeRequest(request: ServerRequest): Buffer {
  const { operation, connection = -1, argument = 0, bytes = '' } = request;
  const buffer = Buffer.allocUnsafe(REQUEST_BYTES + bytes.length);
  buffer.writeInt32LE(OPERATIONS.indexOf(operation), 0);
  buffer.writeInt32LE(connection, 4);
  buffer.writeUInt32LE(argument, 8);
  buffer.writeUInt32LE(bytes.length, 12);
  buffer.writeBigInt64LE(BigInt(request.monotonicMicros), 16);
  buffer.writeBigInt64LE(BigInt(request.wallMicros), 24);
  buffer.writeBigInt64LE(BigInt(request.syncMicros), 32);
  buffer.write(bytes, REQUEST_BYTES, 'latin1');
  return buffer;
}

function checkPreloading({ binary }: Installation, options: { readonly env: object }): void {
  const env = { ...options.env, LOCKSTEP_MODE: 'probe' };
  const { stdout, stderr, error } = spawnSync(binary, ['--version'], { ...options, env, encoding: 'utf8' });
  if (error === undefined && stdout.startsWith('lockstep\n')) return;
  const problem =
    error === undefined
      ? `does not load the library of barksim (${stderr.trim() || 'it may be linked statically'}): expected a build for glibc, and a TMPDIR that allows programs`
      : `cannot start (${error.message}). For root, servers run as the user nobody, who must be able to read it`;
  throw new ScenarioError(`${binary} ${problem}`, undefined);
}

interface Pipe {
  readonly reading: number;
  readonly writing: number;
}

function createPipe(file: string): Pipe {
  spawnSync('mkfifo', [file], { env: SERVER_ENVIRONMENT });
  // Opening one end blocks until the other one is open.
  const both = fs.openSync(file, 'r+');
  const ends = { reading: fs.openSync(file, 'r'), writing: fs.openSync(file, fs.constants.O_WRONLY) };
  fs.closeSync(both);
  return ends;
}
