/**
 * Remembers the errors after which a call may or may not have taken effect: the network errors of `fetch`, and all
 * rejections inside `attempt`. It knows them by their identity, and never looks at their class or message.
 */
export class UnknownOutcomes {
  readonly #errors = new WeakSet<object>();
  /** A client may reject with a string. */
  readonly #primitives = new Set<unknown>();

  add(error: unknown): void {
    if (Object(error) === error) this.#errors.add(error as object);
    else this.#primitives.add(error);
  }

  has(error: unknown): boolean {
    return this.#errors.has(error as object) || this.#primitives.has(error);
  }
}
