/** Members with scores, in the order of their scores. */

export type Scored = readonly [member: string, score: number];

export class SortedSet {
  readonly #scores: Map<string, number>;
  /** Undefined after a change. */
  #sorted: readonly Scored[] | undefined = undefined;

  constructor(members: Iterable<Scored> = []) {
    this.#scores = new Map(members);
  }

  get size(): number {
    return this.#scores.size;
  }

  score(member: string): number | undefined {
    return this.#scores.get(member);
  }

  set(member: string, score: number): void {
    this.#scores.set(member, score);
    this.#sorted = undefined;
  }

  delete(member: string): boolean {
    this.#sorted = undefined;
    return this.#scores.delete(member);
  }

  /** Members with the same score are in the order of their bytes. */
  sorted(): readonly Scored[] {
    this.#sorted ??= [...this.#scores].toSorted(([a, scoreA], [b, scoreB]) => scoreA - scoreB || (a < b ? -1 : 1));
    return this.#sorted;
  }
}
