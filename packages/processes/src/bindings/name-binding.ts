/**
 * Node's `dns` module is built on an internal binding. During a run, the binding's functions resolve host names on the
 * simulated network. This also covers lookups by `net` and `dgram`.
 *
 * Assumes that Node.js looks these functions up on every call, and waits for the request's `oncomplete`.
 */
import { V4MAPPED } from 'node:dns';
import { isIP } from 'node:net';
import process from 'node:process';
import { errnoOf } from '../errors/system-error.ts';
import { currentGuest } from '../guest/current-guest.ts';
import { binding } from '../node-internals/private-parts.ts';

interface Request {
  oncomplete(error: string | number | null, ...results: unknown[]): void;
}

type Server = readonly [address: string, port: number];

export const nameBinding = binding<{ ChannelWrap: { prototype: object }; DNS_ORDER_IPV6_FIRST: number }>(
  'cares_wrap',
  'ChannelWrap',
  'DNS_ORDER_IPV6_FIRST',
  'getaddrinfo',
  'getnameinfo',
);

/** How long a DNS lookup waits for a reply. This is glibc's default. */
const RESOLVER_TIMEOUT_MILLIS = 5_000;
/** The TTL of DNS records. It is short so that DNS caches see the new addresses after a deploy within a single run. */
const TTL_SECONDS = 1;
const DEFAULT_SERVER: Server = ['10.0.0.0', 53];
/** The error that `setServers` returns while a query is pending. */
const PENDING_QUERIES = -1_000;

/** Completes a request on the next tick. During a DNS fault, it times out with `failure` instead. */
function answer(request: Request, failure: string | number, results: readonly unknown[], timeoutMillis: number): void {
  const guest = currentGuest();
  if (!guest.resolvesNames) guest.timers.setTimer(() => request.oncomplete(failure), timeoutMillis, []);
  else process.nextTick(() => request.oncomplete(...(results as [null])));
}

function getaddrinfo(request: Request, name: string, family: number, hints: number, order: number): number {
  const hostNames = currentGuest().hostNames;
  const all = family === 6 && name === 'localhost' ? ['::1'] : hostNames.find(name);
  if (all.length === 0) currentGuest().listener.onUnknownHost?.(name);
  const isMapped = family === 6 && (hints & V4MAPPED) !== 0;
  // Addresses without a route come last (RFC 6724, section 6).
  const addresses = [...all, ...hostNames.ipv6Of(all)]
    .map((address) => (isMapped && isIP(address) === 4 ? `::ffff:${address}` : address))
    .filter((address) => family === 0 || isIP(address) === family);
  if (order === nameBinding.DNS_ORDER_IPV6_FIRST) addresses.sort((left, right) => isIP(right) - isIP(left));
  const results = addresses.length > 0 ? [null, addresses] : [errnoOf('ENOTFOUND')];
  if (name === 'localhost') process.nextTick(() => request.oncomplete(...(results as [null])));
  else answer(request, errnoOf('EAI_AGAIN'), results, RESOLVER_TIMEOUT_MILLIS);
  return 0;
}

function getnameinfo(request: Request, address: string, port: number): number {
  const name = currentGuest().hostNames.nameOf(address);
  const results = name === undefined ? [errnoOf('ENOTFOUND')] : [null, name, String(port)];
  answer(request, errnoOf('EAI_AGAIN'), results, RESOLVER_TIMEOUT_MILLIS);
  return 0;
}

/** Answers a `dns.Resolver`'s queries. The simulated DNS has no MX, TXT or similar records, only addresses. */
class Channel {
  readonly #hostNames = currentGuest().hostNames;
  readonly #timeoutMillis: number;
  readonly #pending = new Set<Request>();
  #servers: readonly Server[] = [DEFAULT_SERVER];

  constructor(timeoutMillis: number, tries: number) {
    this.#timeoutMillis = tries * (timeoutMillis < 0 ? RESOLVER_TIMEOUT_MILLIS : timeoutMillis);
  }

  #answer(request: Request, ...results: unknown[]): number {
    this.#pending.add(request);
    const oncomplete = (...outcome: unknown[]): void => {
      // A canceled request has already been completed.
      if (this.#pending.delete(request)) request.oncomplete(...(outcome as [null]));
    };
    answer({ oncomplete }, 'ETIMEOUT', results, this.#timeoutMillis);
    return 0;
  }

  /** Looks up the name's addresses and replies with the records that `describe` builds from them. */
  #find(request: Request, name: string, describe: (addresses: string[]) => readonly unknown[] | undefined): number {
    const addresses = this.#hostNames.find(name);
    if (addresses.length === 0) return this.#answer(request, 'ENOTFOUND');
    const results = describe(addresses);
    return results === undefined ? this.#answer(request, 'ENODATA') : this.#answer(request, null, ...results);
  }

  query(request: Request, name: string): number {
    return this.#find(request, name, () => undefined);
  }

  queryA(request: Request, name: string): number {
    return this.#find(request, name, (addresses) => [addresses, addresses.map(() => TTL_SECONDS)]);
  }

  queryAaaa(request: Request, name: string): number {
    return this.#find(request, name, (found) => {
      const addresses = this.#hostNames.ipv6Of(found);
      return addresses.length === 0 ? undefined : [addresses, addresses.map(() => TTL_SECONDS)];
    });
  }

  queryAny(request: Request, name: string): number {
    return this.#find(request, name, (addresses) => [
      addresses.map((address) => ({ type: 'A', address, ttl: TTL_SECONDS })),
    ]);
  }

  getHostByAddr(request: Request, address: string): number {
    if (isIP(address) === 0) return errnoOf('EINVAL');
    const name = this.#hostNames.nameOf(address);
    return name === undefined ? this.#answer(request, 'ENOTFOUND') : this.#answer(request, null, [name]);
  }

  cancel(): void {
    const cancelled = [...this.#pending];
    this.#pending.clear();
    for (const request of cancelled) request.oncomplete('ECANCELLED');
  }

  getServers(): Server[] {
    return this.#servers.map(([address, port]) => [address, port]);
  }

  setServers(servers: readonly (readonly [family: number, ...server: Server])[]): number {
    if (this.#pending.size > 0) return PENDING_QUERIES;
    this.#servers = servers.map(([, address, port]) => [address, port]);
    return 0;
  }

  setLocalAddress(...addresses: readonly (string | undefined)[]): void {
    const families = addresses.filter((address) => address !== undefined).map((address) => isIP(address));
    if (families.includes(0) || new Set(families).size < families.length) throw new Error('Invalid IP address.');
  }
}

// Add the queries for other record types, such as `queryMx`.
for (const name of Object.getOwnPropertyNames(nameBinding.ChannelWrap.prototype))
  if (name.startsWith('query') && !(name in Channel.prototype))
    Object.defineProperty(Channel.prototype, name, { value: Channel.prototype.query });

export const SIMULATED_NAME_CALLS = { getaddrinfo, getnameinfo, ChannelWrap: Channel };
