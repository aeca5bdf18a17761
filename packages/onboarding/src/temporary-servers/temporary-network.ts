/** The isolated network that a recorded command runs in. `native/confine/recording.c` implements the client side. */
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { ignoringErrors } from '@barksim/processes';
import {
  confineCommand,
  createServerDirectory,
  inheritedVariables,
  removeTree,
  throughShell,
  type ProjectCopy,
} from '@barksim/servers/internal';
import type { TemporaryServer } from './temporary-server.ts';

const PID_BYTES = 4;
/** Refused DNS queries aren't reported. Clients like nodemailer just fall back to the system resolver. */
const DNS_PORT = 53;

export interface CommandOptions {
  readonly copy: ProjectCopy;
  /** The real folder in which the user would run the command. */
  readonly cwd: string;
  /** Environment variables to add to the ones inherited from the shell. */
  readonly env?: NodeJS.ProcessEnv;
  /** Options for every Node.js process that the command starts. */
  readonly nodeOptions?: string;
}

export interface ConfinedCommand {
  readonly words: readonly string[];
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

export class TemporaryNetwork {
  /** A scratch directory for the sockets and the caller's files. The command can write to it. `close` deletes it. */
  readonly directory: string = fs.realpathSync(createServerDirectory());
  readonly #descriptor = fs.openSync(this.directory, 'r');
  /** A short alias for `directory`, because Unix socket paths are limited to 107 bytes. */
  readonly #shortPath = `/proc/${process.pid}/fd/${this.#descriptor}`;
  readonly #listeners = new Map<number, net.Server>();
  readonly servers: TemporaryServer[] = [];
  readonly #clients = new Set<net.Socket>();

  /** Routes connections to these ports, on any host, to the server. The first server to claim a port keeps it. */
  async add(server: TemporaryServer, ports: readonly number[]): Promise<void> {
    this.servers.push(server);
    for (const port of ports) {
      if (this.#listeners.has(port)) continue;
      const listener = net.createServer((client) => void this.#accept(client, server));
      this.#listeners.set(port, listener);
      await once(listener.listen(`${this.#shortPath}/${port}`), 'listening');
    }
  }

  /** Wraps a command so that it runs in this network and in the project copy. Throws ScenarioError if it can't run. */
  confine(command: readonly string[], { copy, cwd, env, nodeOptions }: CommandOptions): ConfinedCommand {
    const { directory } = this;
    const own = { ...inheritedVariables(), ...env, PWD: copy.pathOf(cwd) };
    return {
      words: throughShell(command, own),
      cwd: own.PWD,
      env: {
        ...confineCommand(own, { directory, project: cwd, writable: [copy.directory, directory], isUserCommand: true }),
        BARKSIM_CONFINE_MODE: 'record',
        BARKSIM_CONFINE_SOCKET: directory,
        BARKSIM_CONFINE_NODE_OPTIONS: nodeOptions,
      },
    };
  }

  /** The ports on which the command's connections were refused, excluding any that it listened on at some point. */
  get refusedPorts(): number[] {
    const notes = fs.readdirSync(this.directory).map((name) => name.split(' '));
    const portsOf = (wanted: string): Set<number> =>
      new Set(notes.flatMap(([kind, , port]) => (kind === wanted ? [Number(port)] : [])));
    const own = portsOf('listens');
    return [...portsOf('refused')].filter((port) => !own.has(port) && port !== DNS_PORT);
  }

  close(): void {
    for (const listener of this.#listeners.values()) listener.close();
    for (const client of this.#clients) client.destroy();
    for (const server of this.servers) server.live?.close();
    fs.closeSync(this.#descriptor);
    ignoringErrors(() => removeTree(this.directory));
  }

  async #accept(client: net.Socket, server: TemporaryServer): Promise<void> {
    this.#clients.add(client);
    client.on('error', () => {}).on('close', () => this.#clients.delete(client));
    server.serve(client, (await readBytes(client, PID_BYTES)).readUInt32BE());
  }
}

/** Reads exactly `count` bytes from a socket. Never settles if the socket ends first. */
async function readBytes(socket: net.Socket, count: number): Promise<Buffer> {
  for (;;) {
    const bytes = socket.read(count) as Buffer | null;
    if (bytes?.length === count) return bytes;
    await new Promise((resolve) => socket.once('readable', resolve));
  }
}
