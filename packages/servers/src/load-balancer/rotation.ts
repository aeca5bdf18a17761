/** Chooses a backend instance for each request, round-robin. */
import { lookup } from 'node:dns/promises';
import net from 'node:net';

const CONNECT_TIMEOUT_MILLIS = 1_000;
/** How long an instance stays at the back of the rotation after a failed connection attempt. */
const PENALTY_MILLIS = 1_000;

export class Rotation {
  readonly #group: string;
  readonly #port: number;
  readonly #failedMillis = new Map<string, number>();
  #turn = 0;

  constructor(group: string, port: number) {
    this.#group = group;
    this.#port = port;
  }

  /** Connects to the next instance that accepts. Rejects if none does. */
  async connect(): Promise<net.Socket> {
    // Looking up a group name omits the instances that are being redeployed.
    const found = await lookup(this.#group, { all: true });
    const addresses = found.map(({ address }) => address).toSorted();
    const first = this.#turn++ % addresses.length;
    const inTurn = [...addresses.slice(first), ...addresses.slice(0, first)];
    for (const address of inTurn.toSorted((left, right) => this.#penaltyOf(left) - this.#penaltyOf(right))) {
      const socket = await tryToConnect(address, this.#port);
      if (socket !== undefined) return socket;
      this.#failedMillis.set(address, performance.now());
    }
    throw new Error(`no instance of ${this.#group} accepts connections at port ${this.#port}`);
  }

  #penaltyOf(address: string): number {
    return Number(performance.now() - (this.#failedMillis.get(address) ?? -Infinity) < PENALTY_MILLIS);
  }
}

function tryToConnect(host: string, port: number): Promise<net.Socket | undefined> {
  return new Promise((resolve) => {
    const socket = net.connect({ host, port, noDelay: true });
    const timer = setTimeout(() => socket.destroy(new Error('timeout')), CONNECT_TIMEOUT_MILLIS);
    const settle = (result: net.Socket | undefined): void => {
      clearTimeout(timer);
      resolve(result);
    };
    socket.on('connect', () => settle(socket)).on('error', () => settle(undefined));
  });
}
