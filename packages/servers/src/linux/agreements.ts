/** The option `agree`: checks that the nodes of a cluster print no lines that contradict each other. */
import type { DeviceHost } from '@barksim/services/internal';
import { ContractError } from '@barksim/sim-core';

/** The first line with a key. */
interface Claim {
  readonly node: string;
  readonly value: string;
  readonly text: string;
}

export class Agreements {
  readonly #patterns: readonly (readonly [name: string, pattern: RegExp])[];
  /** For each run: by group, check and key. */
  readonly #claims = new WeakMap<object, Map<string, Claim>>();

  /** Throws ContractError if a pattern has other groups than `key` and `value`, or no `key`. */
  constructor(patterns: Readonly<Record<string, RegExp>>) {
    this.#patterns = Object.entries(patterns).map(([name, pattern]) => [name, readPattern(name, pattern)]);
  }

  /** Returns the check of the lines that one life of a node prints. */
  watch({ name: node, place, probe }: DeviceHost, run: object): (line: string) => void {
    if (!this.#claims.has(run)) this.#claims.set(run, new Map());
    const claims = this.#claims.get(run)!;
    for (const [name] of this.#patterns) probe.declareCheck(name);
    return (line) => {
      for (const [name, pattern] of this.#patterns) {
        const match = pattern.exec(line);
        const { key, value } = match?.groups ?? {};
        if (key === undefined) continue;
        const id = JSON.stringify([place.peers[0], name, key]);
        const claim = { node, value: value ?? node, text: match![0] };
        if (!claims.has(id)) claims.set(id, claim);
        const first = claims.get(id)!;
        const expected = `all lines with one key ${value === undefined ? 'come from one node' : 'have one value'}`;
        const seen = `${node} prints "${claim.text}", but ${first.node} has printed "${first.text}"`;
        probe.always(claim.value === first.value, name, expected, seen);
      }
    };
  }
}

/** Returns a pattern that keeps no position between lines. */
function readPattern(name: string, pattern: RegExp): RegExp {
  if (pattern instanceof RegExp) {
    const flags = pattern.flags.replaceAll(/[gy]/g, '');
    const groups = Object.keys(new RegExp(`${pattern.source}|`, flags).exec('')!.groups ?? {});
    if (['key', 'key,value'].includes(groups.sort().join())) return new RegExp(pattern, flags);
  }
  throw new ContractError(
    String.raw`invalid pattern of '${name}' in agree: expected a regular expression with the group key, and optionally value, such as /leads term (?<key>\d+)/`,
  );
}
