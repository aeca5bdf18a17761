/** Finds the earlier requests that a request needs, so that it can run without the rest of its recording. */
import { isFromMail, type LinkedExchange } from './link.ts';

/**
 * How many requests to keep from each end of a long dependency chain. The start usually has the login, and the end has
 * the latest changes.
 */
const CHAIN_END = 8;
const RELATED_END = 3;

export class Prerequisites {
  readonly #exchanges: readonly LinkedExchange[];
  readonly #ancestors = new Map<number, ReadonlySet<number>>();

  constructor(exchanges: readonly LinkedExchange[]) {
    this.#exchanges = exchanges;
    for (const { number, links } of exchanges)
      this.#ancestors.set(number, new Set([...links.values()].flatMap(({ from }) => this.#lineOf(from))));
  }

  dependsOn(later: number, earlier: number): boolean {
    return this.#ancestors.get(later)!.has(earlier);
  }

  /** Returns the requests that this one takes values from, directly or indirectly, in recorded order. */
  linkedTo({ number }: LinkedExchange): LinkedExchange[] {
    return endsOf(
      this.#exchanges.filter((each) => this.dependsOn(number, each.number)),
      CHAIN_END,
    );
  }

  /**
   * Like `linkedTo`, but adds earlier writes that depend on the same requests as the target. For example, a checkout
   * needs the request that filled the cart, even though it doesn't use any value from it.
   */
  relatedTo(target: LinkedExchange): LinkedExchange[] {
    const sources = this.#ancestors.get(target.number)!;
    const writes = this.#exchanges.filter(({ number, hasWritten, route, links }) => {
      // Following a link in an email counts as a write, even though it's a GET.
      const isWrite = hasWritten || [...links.values()].some(isFromMail);
      const isCandidate = number < target.number && route !== target.route && !sources.has(number);
      if (!isWrite || !isCandidate) return false;
      return sources.size === 0 || this.#lineOf(number).some((each) => sources.has(each));
    });
    const all = new Set([
      ...this.linkedTo(target),
      ...endsOf(writes, RELATED_END).flatMap((each) => [...this.linkedTo(each), each]),
    ]);
    return this.#exchanges.filter((each) => all.has(each));
  }

  #lineOf(number: number): number[] {
    return [number, ...this.#ancestors.get(number)!];
  }
}

function endsOf<Item>(items: readonly Item[], count: number): Item[] {
  return items.filter((_, at) => at < count || at >= items.length - count);
}
