/** The handle for a UDP socket. */
import { isIP } from 'node:net';
import type { NodeId } from '@barksim/sim-core';
import { bytesOf } from '../../bytes.ts';
import { notSimulated } from '../../errors/not-simulated.ts';
import { errnoOf } from '../../errors/system-error.ts';
import { AsyncScope } from '../../guest/async-scope.ts';
import type { Guest, GuestHandle } from '../../guest/guest.ts';
import { isLocalhost } from '../../guest/host-names.ts';
import { binding } from '../../node-internals/private-parts.ts';
import type { Datagram, UdpSocket } from '../../udp/udp-stack.ts';
import { BaseHandle, writeAddress } from './base-handle.ts';

const MAX_BYTES = 65_507;
const BUFFER_BYTES = 212_992;
const { UV_UDP_REUSEADDR, UV_UDP_REUSEPORT } = binding('udp_wrap', 'constants').constants;

const MULTICAST = /^2(?:2[4-9]|3\d)\./;
const BROADCAST = /^(?:255\.255\.255\.255|10\.0\.255\.255)$/;

export class UdpHandle extends BaseHandle implements GuestHandle, UdpSocket {
  /** The callback for received datagrams, which Node's `dgram` assigns. */
  onmessage: ((size: number, handle: this, bytes: Buffer, from: object) => void) | null = null;
  fd = -1;
  port = 0;
  readonly hasDescriptor = true;
  readonly groups = new Set<string>();
  /** `sharedBy` and `share` are set if cluster workers share the port. `share` returns the port to bind to. */
  sharedBy: object | undefined = undefined;
  share: ((address: string, port: number) => number) | undefined = undefined;
  readonly #guest: Guest;
  readonly #scope: AsyncScope;
  #address = '0.0.0.0';
  #peer: { readonly address: string; readonly port: number } | undefined = undefined;
  #isReceiving = false;
  #canBroadcast = false;
  /** Whether multicast datagrams reach this machine (`isLooped`) and other machines (`leaves`). */
  readonly #multicast = { isLooped: true, leaves: true };
  readonly #bufferBytes = new Map<boolean, number>();

  constructor(guest: Guest) {
    super();
    this.#guest = guest;
    this.#scope = new AsyncScope(guest, 'UDPWRAP');
  }

  get keepsRunning(): boolean {
    return this.hasRef() && this.#isReceiving;
  }

  /** `givenPort` can be of any type, because Node.js passes on whatever the program supplied. */
  bind(address: string, givenPort: unknown, flags: number): number {
    const port = Number(givenPort) >>> 0;
    const { nodeId, tcp, udp, hostNames } = this.#guest;
    if (hostNames.nodeAt(address) !== nodeId && !MULTICAST.test(address)) return errnoOf('EADDRNOTAVAIL');
    if (this.#guest.descriptors.areUsedUp) return errnoOf('EMFILE');
    if (udp.isBound(port, this.sharedBy) && (flags & (UV_UDP_REUSEADDR | UV_UDP_REUSEPORT)) === 0)
      return errnoOf('EADDRINUSE');
    this.#address = address;
    this.port = this.share?.(address, port) ?? (port === 0 ? tcp.choosePort() : port);
    return 0;
  }

  bind6(address: string, port: unknown, flags: number): number {
    return this.bind(address, port, flags);
  }

  recvStart(): number {
    this.#isReceiving = true;
    this.#guest.udp.sockets.add(this);
    this.#guest.handles.add(this);
    return 0;
  }

  recvStop(): number {
    this.#isReceiving = false;
    this.#guest.udp.sockets.delete(this);
    this.#guest.handles.delete(this);
    return 0;
  }

  receive(from: NodeId, { fromPort, bytes, isToLocalhost }: Datagram): void {
    const { nodeId, hostNames } = this.#guest;
    const isLocal = isToLocalhost ?? from === nodeId;
    if (!isLocal && hostNames.isPrivate(this.#address, this.port)) return;
    const loopback = this.#address.includes(':') ? '::1' : '127.0.0.1';
    const address = isLocal ? loopback : hostNames.addressOf(from);
    const peer = this.#peer;
    if (peer !== undefined) {
      const isPeerAddress = isLocal ? isLocalhost(peer.address) : peer.address === address;
      if (!isPeerAddress || peer.port !== fromPort) return;
    }
    const data = Buffer.from(bytes, 'latin1');
    const sender = { address, family: address === '::1' ? 'IPv6' : 'IPv4', port: fromPort };
    this.#scope.call(() => this.onmessage?.(data.length, this, data, sender));
  }

  connect(address: string, port: number): number {
    this.#peer = { address, port };
    return 0;
  }

  connect6(address: string, port: number): number {
    return this.connect(address, port);
  }

  disconnect(): number {
    this.#peer = undefined;
    return 0;
  }

  /** Sends a datagram. Returns an errno, or the byte count plus one, which tells Node.js that the send is complete. */
  send(
    _request: object,
    chunks: readonly Uint8Array[],
    _count: number,
    port: number | boolean,
    address?: string,
  ): number {
    const { nodeId, udp, hostNames } = this.#guest;
    const target = typeof port === 'number' ? { port, address: address! } : this.#peer!;
    const bytes = chunks.map((chunk) => bytesOf(chunk).toString('latin1')).join('');
    if (bytes.length > MAX_BYTES) return errnoOf('EMSGSIZE');
    const isBroadcast = BROADCAST.test(target.address);
    if (isBroadcast && !this.#canBroadcast) return errnoOf('EACCES');
    const group = MULTICAST.test(target.address) ? { group: target.address } : {};
    const isLocal = isLocalhost(target.address);
    const peer = isLocal ? this.#findLocalPeer(target.address, target.port) : hostNames.nodeAt(target.address);
    const route = isLocal && peer !== nodeId ? ({ isToLocalhost: true } as const) : group;
    const datagram: Datagram = { type: 'udp', port: target.port, fromPort: this.port, ...route, bytes };
    const { isLooped, leaves } = this.#multicast;
    const reaches = (node: NodeId): boolean => {
      if ('group' in group) return node === nodeId ? isLooped : leaves;
      return isBroadcast || node === peer;
    };
    for (const node of this.#guest.options.hostNames.keys()) if (reaches(node)) udp.send(node, datagram);
    return bytes.length + 1;
  }

  #findLocalPeer(address: string, port: number): NodeId {
    const { nodeId, udp, hostNames } = this.#guest;
    return hostNames.nodeAtLocalPort(address, port) ?? udp.localSenders.get(port) ?? nodeId;
  }

  send6(request: object, chunks: readonly Uint8Array[], count: number, port: number, address: string): number {
    return this.send(request, chunks, count, port, address);
  }

  close(callback?: () => void): void {
    this.recvStop();
    if (callback === undefined) this.#scope.end();
    else this.#guest.timers.setImmediate(() => this.#scope.callOnce(callback, this), []);
  }

  getsockname(output: object): number {
    if (this.port === 0) return errnoOf('EBADF');
    return writeAddress(output, this.#address, this.port);
  }

  getpeername(output: object): number {
    if (this.#peer === undefined) return errnoOf('ENOTCONN');
    return writeAddress(output, this.#peer.address, this.#peer.port);
  }

  addMembership(group: string): number {
    if (!MULTICAST.test(group)) return errnoOf('EINVAL');
    this.groups.add(group);
    return 0;
  }

  dropMembership(group: string): number {
    return this.groups.delete(group) ? 0 : errnoOf(MULTICAST.test(group) ? 'EADDRNOTAVAIL' : 'EINVAL');
  }

  addSourceSpecificMembership(): never {
    return notSimulated('dgram.Socket.addSourceSpecificMembership', 'use addMembership')();
  }

  dropSourceSpecificMembership(): number {
    return errnoOf('EADDRNOTAVAIL');
  }

  setBroadcast(isOn: boolean): number {
    this.#canBroadcast = isOn;
    return this.#checkOption(true);
  }

  setTTL(hops: number): number {
    return this.#checkOption(hops >= 1 && hops <= 255);
  }

  setMulticastTTL(hops: number): number {
    const status = this.#checkOption(hops >= 0 && hops <= 255);
    if (status === 0) this.#multicast.leaves = hops > 0;
    return status;
  }

  setMulticastLoopback(isOn: boolean): number {
    this.#multicast.isLooped = isOn;
    return this.#checkOption(true);
  }

  setMulticastInterface(address: string): number {
    return this.#checkOption(isIP(address) !== 0 && !MULTICAST.test(address));
  }

  /** Returns the status of setting an option, which fails unless the socket is bound. */
  #checkOption(isValid: boolean): number {
    if (this.port === 0) return errnoOf('EBADF');
    return isValid ? 0 : errnoOf('EINVAL');
  }

  /** Gets or sets a buffer's size. Like Linux, it doubles the requested size. */
  bufferSize(size: number, isReceiving: boolean): number {
    if (size > 0) this.#bufferBytes.set(isReceiving, 2 * size);
    return this.#bufferBytes.get(isReceiving) ?? BUFFER_BYTES;
  }

  getSendQueueSize(): number {
    return 0;
  }

  getSendQueueCount(): number {
    return 0;
  }
}
