/** `node:dns`: Node's own functions, which `name-binding.ts` connects to the simulated network. */
import dns from 'node:dns';
import { promisify } from 'node:util';
import { imitateMembers, imitatePromisify } from '../confinement/imitate.ts';
import { denyMembers } from '../confinement/modules.ts';
import type { Guest } from '../guest/guest.ts';
import { DNS_HINTS } from '../node-internals/linux-constants.ts';
import { required } from '../node-internals/private-parts.ts';

type Functions = Record<string, (...args: any[]) => any>;

/** Exposes Node's internal `_handle`, which performs a resolver's queries, so that two resolvers can share a handle. */
type Resolver = (dns.Resolver | dns.promises.Resolver) & { _handle: unknown };

/** Returns a resolver's methods, such as `resolve4`, as bound functions. */
function functionsOf(resolver: Resolver): Functions {
  const functions: Functions = {};
  for (let each = Object.getPrototypeOf(resolver); each !== Object.prototype; each = Object.getPrototypeOf(each))
    for (const name of Object.getOwnPropertyNames(each))
      if (name !== 'constructor') functions[name] ??= (resolver as unknown as Functions)[name]!.bind(resolver);
  return functions;
}

/** Converts the `hints` in an argument from Linux's flags to this machine's. Node.js rejects invalid ones. */
function withHostHints(options: any): unknown {
  const { hints } = options ?? {};
  const names = (['V4MAPPED', 'ALL', 'ADDRCONFIG'] as const).filter(
    (name) => typeof hints === 'number' && (hints & DNS_HINTS[name]) !== 0,
  );
  const sumIn = (flags: Pick<typeof dns, keyof typeof DNS_HINTS>): number =>
    names.reduce((sum, name) => sum + flags[name], 0);
  if (names.length === 0 || hints !== sumIn(DNS_HINTS)) return options;
  return { ...options, hints: sumIn(dns) };
}

/** Returns `dns.lookup` with the simulated process's own default result order, which Node.js stores globally. */
export function createLookup(guest: Pick<Guest, 'dnsOrder'>): typeof dns.lookup {
  function lookup(...args: unknown[]): unknown {
    const realOrder = dns.getDefaultResultOrder();
    dns.setDefaultResultOrder(guest.dnsOrder);
    try {
      return Reflect.apply(dns.lookup, dns, args.map(withHostHints));
    } finally {
      dns.setDefaultResultOrder(realOrder);
    }
  }
  imitatePromisify(lookup, dns.lookup);
  return lookup as typeof dns.lookup;
}

export function createDns(guest: Pick<Guest, 'dnsOrder'>): typeof dns {
  // Node's default resolver is global, so each simulated process needs its own.
  const resolver = new dns.Resolver() as Resolver;
  const promised = new dns.promises.Resolver() as Resolver;
  promised._handle = required('dns.Resolver._handle', resolver._handle);
  const lookup = createLookup(guest);
  const shared = {
    /** Switches to a new handle, because queries in flight keep using the old servers. */
    setServers(servers: readonly string[]) {
      const next = new dns.Resolver() as Resolver;
      next.setServers(servers);
      resolver._handle = promised._handle = next._handle;
    },
    setDefaultResultOrder(given: Parameters<typeof dns.setDefaultResultOrder>[0]) {
      // Let Node.js throw its own error for an invalid order.
      if (!['verbatim', 'ipv4first', 'ipv6first'].includes(given)) dns.setDefaultResultOrder(given);
      guest.dnsOrder = given;
    },
    getDefaultResultOrder: () => guest.dnsOrder,
  };
  // Node's promise-based functions may still hold references to the real binding.
  const promises = {
    ...dns.promises,
    ...functionsOf(promised),
    ...shared,
    lookup: promisify(lookup),
    lookupService: promisify(dns.lookupService),
  };
  return {
    ...dns,
    ...DNS_HINTS,
    ...functionsOf(resolver),
    ...shared,
    lookup,
    promises: denyMembers('dns/promises', imitateMembers(promises, dns.promises)),
  } as unknown as typeof dns;
}
