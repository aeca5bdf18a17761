/** All that the command of `barksim record` can reach. `native/confine/recording.c` is the other side. */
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
/** Clients such as nodemailer try a name server first, and then the resolver of the system, which knows every name. */
const DNS_PORT = 53;

export interface CommandOptions {
  readonly copy: ProjectCopy;
  /** The real folder in which the user would run the command. */
  readonly cwd: string;
  /** Variables besides those of the shell. */
  readonly env?: NodeJS.ProcessEnv;
  /** For all its Node.js processes. */
  readonly nodeOptions?: string;
}

export interface ConfinedCommand {
  readonly words: readonly string[];
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

export class TemporaryNetwork {
  /** Also has room for files of the caller. The command can write to it, and `close` removes it. */
  readonly directory: string = fs.realpathSync(createServerDirectory());
  readonly #descriptor = fs.openSync(this.directory, 'r');
  /** The path of a socket has at most 107 bytes, and that of the directory may be longer. */
  readonly #shortPath = `/proc/${process.pid}/fd/${this.#descriptor}`;
  readonly #listeners = new Map<number, net.Server>();
  readonly #servers: TemporaryServer[] = [];
  readonly #clients = new Set<net.Socket>();

  /** Leads connections to these ports of any host to the server. A port stays with its first server. */
  async add(server: TemporaryServer, ports: readonly number[]): Promise<void> {
    this.#servers.push(server);
    for (const port of ports) {
      if (this.#listeners.has(port)) continue;
      const listener = net.createServer((client) => void this.#accept(client, server));
      this.#listeners.set(port, listener);
      await once(listener.listen(`${this.#shortPath}/${port}`), 'listening');
    }
  }

  /** Returns how to run a command in this network and in a copy. Throws ScenarioError if it cannot run. */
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

  /** The ports to which the command has tried to connect, and on which it has never listened. */
  get refusedPorts(): number[] {
    const notes = fs.readdirSync(this.directory).map((name) => name.split(' '));
    const portsOf = (wanted: string): Set<number> =>
      new Set(notes.flatMap(([kind, , port]) => (kind === wanted ? [Number(port)] : [])));
    const own = portsOf('listens');
    return [...portsOf('refused')].filter((port) => !own.has(port) && port !== DNS_PORT);
  }

  /** Throws the error of a server that has failed. Its clients have only seen their connections end. */
  checkServers(): void {
    for (const server of this.#servers) server.live?.check();
  }

  close(): void {
    for (const listener of this.#listeners.values()) listener.close();
    for (const client of this.#clients) client.destroy();
    for (const server of this.#servers) server.live?.close();
    fs.closeSync(this.#descriptor);
    ignoringErrors(() => removeTree(this.directory));
  }

  async #accept(client: net.Socket, server: TemporaryServer): Promise<void> {
    this.#clients.add(client);
    client.on('error', () => {}).on('close', () => this.#clients.delete(client));
    server.serve(client, (await readBytes(client, PID_BYTES)).readUInt32BE());
  }
}

/** Returns the next bytes of a socket. Never settles if it ends before them. */
async function readBytes(socket: net.Socket, count: number): Promise<Buffer> {
  for (;;) {
    const bytes = socket.read(count) as Buffer | null;
    if (bytes?.length === count) return bytes;
    await new Promise((resolve) => socket.once('readable', resolve));
  }
}
