/** The names and addresses of a simulated network. Host names are the names of the nodes and of their groups. */
import { isIP } from 'node:net';
import type { NodeId } from '@barksim/sim-core';
import type { Guest } from './guest.ts';

const LOOPBACK = /^(?:127\.|::1$|::ffff:127\.)/;
/** Stands for all addresses of a host. */
const UNSPECIFIED = /^(?:0\.0\.0\.0|::)$/;

/** Whether a packet to this address stays on a real machine. */
export function isLocalhost(address: string): boolean {
  return LOOPBACK.test(address) || UNSPECIFIED.test(address);
}

/** The network has no route to these addresses (RFC 3849). */
export const IPV6_PREFIX = '2001:db8::';

/** The second number counts how often a deploy has given the node a new address. */
export function addressOfNode(id: NodeId, addressChanges = 0): string {
  return `10.${addressChanges & 255}.${(id + 1) >> 8}.${(id + 1) & 255}`;
}

export class HostNames {
  readonly #guest: Guest;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get ownAddress(): string {
    return this.addressOf(this.#guest.nodeId);
  }

  addressOf(id: NodeId): string {
    return addressOfNode(id, this.#guest.probe.lookUp(id).addressChanges);
  }

  /**
   * Returns the addresses of a name. Like many DNS servers, starts those of a group at a random one. Like Kubernetes, leaves
   * out an instance that a deploy is replacing, unless it is the only one.
   */
  find(name: string): string[] {
    if (name.toLowerCase() === 'localhost') return ['127.0.0.1'];
    if (isIP(name) !== 0) return [name];
    const { hostNames, groups = {} } = this.#guest.options;
    const isWanted = (each: string): boolean => each.toLowerCase() === name.toLowerCase().replace(/\.$/, '');
    const id = hostNames.findIndex(isWanted);
    const all = id >= 0 ? [id] : (Object.entries(groups).find(([group]) => isWanted(group))?.[1] ?? []);
    const inRotation = all.filter((each) => this.#guest.probe.lookUp(each).isInRotation);
    const ids = inRotation.length > 0 ? inRotation : all;
    const first = ids.length > 1 ? this.#guest.randomUint32() % ids.length : 0;
    return [...ids.slice(first), ...ids.slice(0, first)].map((each) => this.addressOf(each));
  }

  /** Returns the IPv6 addresses of a name, given the result of `find`. Usually it has none. */
  ipv6Of(addresses: readonly string[]): string[] {
    const ofNodes = addresses.filter((address) => !isLocalhost(address) && isIP(address) === 4);
    if (ofNodes.length === 0 || this.#guest.listener.findsIpv6?.() !== true) return [];
    return ofNodes.map((address) => IPV6_PREFIX + address.replaceAll('.', ':'));
  }

  /** Returns the host name of an address, or undefined if there is no such host. */
  nameOf(address: string): string | undefined {
    return LOOPBACK.test(address) ? 'localhost' : this.#guest.options.hostNames[this.nodeAt(address) ?? -1];
  }

  /** Returns the node that the scenario declares for this port, if the address is one of `localhost`. */
  nodeAtLocalPort(address: string, port: number): NodeId | undefined {
    const node = this.#guest.options.localhost?.get(port);
    return node !== undefined && isLocalhost(address) ? node : undefined;
  }

  /** Whether a socket with this address and port is out of reach for other nodes. */
  isPrivate(address: string, port: number): boolean {
    return LOOPBACK.test(address) && this.nodeAtLocalPort(address, port) !== this.#guest.nodeId;
  }

  /** Returns the node with this address, or undefined if there is none. */
  nodeAt(address: string): NodeId | undefined {
    if (isLocalhost(address)) return this.#guest.nodeId;
    const [, plain, changes, network, host] = /^(?:::ffff:)?(10\.(\d+)\.(\d+)\.(\d+))$/.exec(address) ?? [];
    const id = Number(network) * 256 + Number(host) - 1;
    const name = this.#guest.options.hostNames[id];
    if (name === undefined) return undefined;
    if (this.addressOf(id) === plain) return id;
    const isOld = Number(changes) < this.#guest.probe.lookUp(id).addressChanges;
    if (isOld) this.#guest.note(() => `uses the address ${plain}, which ${name} had before a deploy`);
    return undefined;
  }
}
