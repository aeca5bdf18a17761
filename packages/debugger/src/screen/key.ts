/** A key press as `readline.emitKeypressEvents` reports it. */
export interface Key {
  /** Undefined for most punctuation, such as `:`. */
  readonly name?: string;
  readonly ctrl: boolean;
  readonly sequence: string;
}
