/** Thrown when a process calls into the runtime after it has exited, which its queued promise reactions can do. */
export class ProcessEnded extends Error {
  readonly #isEnding = true;

  /** A program can throw a proxy, whose traps the usual check would run. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return typeof value === 'object' && value !== null && #isEnding in value;
  }

  constructor() {
    super('this process has ended');
    this.name = 'ProcessEnded';
  }
}
