/** Host names and addresses on the simulated network. Every node name and group name is a host name. */
import { isIP } from 'node:net';
import type { NodeId } from '@barksim/sim-core';
import type { Guest } from './guest.ts';

const LOOPBACK = /^(?:127\.|::1$|::ffff:127\.)/;
/** Matches the wildcard addresses. */
const UNSPECIFIED = /^(?:0\.0\.0\.0|::)$/;

export function isLocalhost(address: string): boolean {
  return LOOPBACK.test(address) || UNSPECIFIED.test(address);
}

/** The prefix for simulated IPv6 addresses, which are never reachable (RFC 3849). */
export const IPV6_PREFIX = '2001:db8::';

/** Returns a node's IPv4 address. The second octet counts how many times a deploy has changed it. */
export function addressOfNode(id: NodeId, addressChanges = 0): string {
  return `10.${addressChanges & 255}.${(id + 1) >> 8}.${(id + 1) & 255}`;
}

export class HostNames {
  readonly #guest: Guest;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  addressOf(id: NodeId): string {
    return addressOfNode(id, this.#guest.probe.lookUp(id).addressChanges);
  }

  /**
   * Resolves a host name. Like many DNS servers, it rotates a group's addresses to start at a random one. Like
   * Kubernetes, it leaves out instances that a deploy is replacing, unless there are no others.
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

  /** Returns IPv6 counterparts for a host's IPv4 addresses, or an empty list unless a fault has enabled them. */
  ipv6Of(addresses: readonly string[]): string[] {
    const ofNodes = addresses.filter((address) => !isLocalhost(address) && isIP(address) === 4);
    if (ofNodes.length === 0 || this.#guest.listener.findsIpv6?.() !== true) return [];
    return ofNodes.map((address) => IPV6_PREFIX + address.replaceAll('.', ':'));
  }

  nameOf(address: string): string | undefined {
    return LOOPBACK.test(address) ? 'localhost' : this.#guest.options.hostNames[this.nodeAt(address) ?? -1];
  }

  /** For a `localhost` address, returns the node that the scenario maps this port to. */
  nodeAtLocalPort(address: string, port: number): NodeId | undefined {
    const node = this.#guest.options.localhost?.get(port);
    return node !== undefined && isLocalhost(address) ? node : undefined;
  }

  /** Whether a socket bound to this address and port is unreachable from other nodes. */
  isPrivate(address: string, port: number): boolean {
    return LOOPBACK.test(address) && this.nodeAtLocalPort(address, port) !== this.#guest.nodeId;
  }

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
