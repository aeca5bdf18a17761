/** A per-key mutex: tasks with the same key run one at a time. */
export class Turns {
  /** The most recently queued task for each key. */
  readonly #last = new Map<string, Promise<unknown>>();

  run<Result>(key: string, work: () => Promise<Result>): Promise<Result> {
    const turn = this.#last.get(key)?.then(work, work) ?? work();
    this.#last.set(key, turn);
    return turn.finally(() => this.#last.get(key) === turn && this.#last.delete(key));
  }
}
