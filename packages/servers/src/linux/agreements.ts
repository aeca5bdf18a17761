/** Implements the `agree` option, which checks that a cluster's nodes never print contradictory lines. */
import type { DeviceHost } from '@barksim/services/internal';
import { ContractError } from '@barksim/sim-core';
import { withoutPadding } from '@barksim/wire';

/** The first output line that captured a given `key`. Later lines with that key must agree with it. */
interface Claim {
  readonly node: string;
  readonly value: string;
  readonly text: string;
}

export class Agreements {
  readonly #patterns: readonly (readonly [name: string, pattern: RegExp])[];
  /** Keyed by run, then by node group, check name and `key`. */
  readonly #claims = new WeakMap<object, Map<string, Claim>>();

  /** Throws ContractError unless each pattern's named capture groups are `key` and, optionally, `value`. */
  constructor(patterns: Readonly<Record<string, RegExp>>) {
    this.#patterns = Object.entries(patterns).map(([name, pattern]) => [name, readPattern(name, pattern)]);
  }

  /** Returns a function that checks each line a node prints during one boot. */
  watch({ name: node, place, probe }: DeviceHost, run: object): (line: string) => void {
    const claims = this.#claims.getOrInsert(run, new Map());
    for (const [name] of this.#patterns) probe.declareCheck(name);
    return (line) => {
      for (const [name, pattern] of this.#patterns) {
        const match = pattern.exec(line);
        const { key, value } = match?.groups ?? {};
        if (key === undefined) continue;
        const id = JSON.stringify([place.peers[0], name, key]);
        const claim = { node, value: value ?? node, text: withoutPadding(match![0]) };
        const first = claims.getOrInsert(id, claim);
        const requirement = value === undefined ? 'come from the same node' : 'have the same value';
        const expected = `all lines with the same key ${requirement}`;
        const seen = `${node} prints "${claim.text}", but ${first.node} printed "${first.text}"`;
        probe.always(claim.value === first.value, name, expected, seen);
      }
    };
  }
}

/** Validates a pattern and removes the flags that would carry `lastIndex` over from line to line. */
function readPattern(name: string, pattern: RegExp): RegExp {
  if (pattern instanceof RegExp) {
    const flags = pattern.flags.replaceAll(/[gy]/g, '');
    const groups = Object.keys(new RegExp(`${pattern.source}|`, flags).exec('')!.groups ?? {});
    if (['key', 'key,value'].includes(groups.sort().join())) return new RegExp(pattern, flags);
  }
  throw new ContractError(
    `invalid pattern for '${name}' in agree: expected a regular expression with a group named key ` +
      String.raw`and an optional group named value, such as /leads term (?<key>\d+)/`,
  );
}
