/** All that the command of `barksim record` can reach. `native/preload/recording.c` is the other side. */
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { copyLibrary, LIBRARY } from '../real/native.ts';
import { createServerDirectory, inheritedVariables } from '../real/server-directory.ts';
import { readBytes, type TemporaryServer } from './temporary-server.ts';

const PID_BYTES = 4;
/** Clients such as nodemailer try a name server first, and then the resolver of the system, which knows every name. */
const DNS_PORT = 53;

export class TemporaryNetwork {
  /** Also has room for files of the caller. `close` removes it. */
  readonly directory: string = createServerDirectory();
  readonly #descriptor = fs.openSync(this.directory, 'r');
  /** The path of a socket has at most 107 bytes, and one in LD_PRELOAD cannot contain spaces. */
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

  /** Returns the words and the variables that run a command in this network. Its Node.js processes get `nodeOptions`. */
  confine(
    command: readonly string[],
    env: NodeJS.ProcessEnv,
    nodeOptions: string,
  ): { words: string[]; env: NodeJS.ProcessEnv } {
    copyLibrary(this.directory);
    // The shell loads the filter also for a static program. Linux only warns if it cannot preload a library.
    const script = `[ "$(BARKSIM_PRELOAD_MODE=probe /bin/sh -c :)" = loaded ] && exec "$@"
      echo 'barksim cannot keep this command away from other databases: set TMPDIR to a folder that allows programs' >&2
      exit 126`;
    return {
      words: ['/bin/sh', '-c', script, 'barksim', ...command],
      env: {
        ...inheritedVariables(),
        ...env,
        LD_PRELOAD: `${this.#shortPath}/${LIBRARY}`,
        BARKSIM_PRELOAD_MODE: 'record',
        BARKSIM_PRELOAD_SOCKET: this.#shortPath,
        BARKSIM_PRELOAD_NODE_OPTIONS: nodeOptions,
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

  async close(): Promise<void> {
    for (const listener of this.#listeners.values()) listener.close();
    for (const client of this.#clients) client.destroy();
    for (const server of this.#servers) await server.stop?.();
    fs.closeSync(this.#descriptor);
    fs.rmSync(this.directory, { recursive: true, force: true });
  }

  async #accept(client: net.Socket, server: TemporaryServer): Promise<void> {
    this.#clients.add(client);
    client.on('error', () => {}).on('close', () => this.#clients.delete(client));
    server.serve(client, (await readBytes(client, PID_BYTES)).readUInt32BE());
  }
}
