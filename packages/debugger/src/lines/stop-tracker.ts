/** Gets the calls that barksim has added to the user's code, and knows which of the user's functions is running. */

/** A call of a function of the user. The fields after `isWaiting` belong to the listener. */
export interface TrackedCall {
  readonly file: string;
  readonly functionName: string;
  /** The lines of the function. */
  readonly firstLine: number;
  readonly lastLine: number;
  /** The next call on the stack. */
  below: TrackedCall | undefined;
  /** Whether it is not on the stack. */
  isWaiting: boolean;
  /** The stretch since it has started or last waited, or -1 before the first stop of that stretch. */
  stretch: number;
  firstStretch: number;
  lastStop: number;
}

export interface StoppingModule {
  readonly statements: Readonly<Record<string, readonly (readonly [first: number, last: number])[]>>;
  readonly compiledNames: Readonly<Record<string, CompiledNames>>;
}

/** The expressions that a compiler or a bundler has written for the names of a module. */
export type CompiledNames = Readonly<Record<string, string>>;

/** An expression whose value a line uses. */
export interface ReadSite {
  /** Unique in its module. */
  readonly id: number;
  readonly line: number;
  /** The code of a read, or the keyword of a condition or a result. */
  readonly label: string;
  readonly isCondition: boolean;
}

/** Gets the stops of one execution. */
export interface StopListener {
  /**
   * Outside of handlers, the code belongs to the scenario: to a check, a view, a role or a narrator. It has no stops.
   */
  readonly world: { readonly isInHandler: boolean };
  onStop(call: TrackedCall, line: number): void;
  onRead?(call: TrackedCall, site: ReadSite, value: unknown): void;
}

export class StopTracker {
  listener: StopListener | undefined;
  /** While it is set, the tracker changes nothing. V8 would take that for a side effect of an expression. */
  isFrozen = false;
  /** The innermost call on the stack. */
  current: TrackedCall | undefined;
  /** The first and last lines of the statements, by file. */
  readonly statements = new Map<string, Map<number, number>>();
  /** By file. */
  readonly compiledNames = new Map<string, CompiledNames>();
  readonly #isHidden: () => boolean;

  /** `isHidden` tells whether barksim itself is calling the user's code, such as a function of `expose`. */
  constructor(isHidden: () => boolean) {
    this.#isHidden = isHidden;
  }

  addModule({ statements, compiledNames }: StoppingModule): void {
    for (const [file, ranges] of Object.entries(statements)) {
      const known = this.statements.get(file) ?? new Map<number, number>();
      for (const [first, last] of ranges) known.set(first, Math.max(last, known.get(first) ?? 0));
      this.statements.set(file, known);
      this.compiledNames.set(file, { ...this.compiledNames.get(file), ...compiledNames[file] });
    }
  }

  enter(file: string, functionName: string, firstLine: number, lastLine: number): TrackedCall | undefined {
    if (this.isFrozen || this.#isHidden()) return undefined;
    const below = this.current;
    return (this.current = {
      file,
      functionName,
      firstLine,
      lastLine,
      below,
      isWaiting: false,
      stretch: -1,
      firstStretch: -1,
      lastStop: -1,
    });
  }

  reach(call: TrackedCall | undefined, line: number): void {
    if (call === undefined || this.isFrozen) return;
    this.resume(call, undefined);
    if (this.listener?.world.isInHandler === true) this.listener.onStop(call, line);
  }

  read<Value>(call: TrackedCall | undefined, site: ReadSite, value: Value): Value {
    if (call !== undefined && this.listener?.world.isInHandler === true) this.listener.onRead?.(call, site, value);
    return value;
  }

  leave<Value>(call: TrackedCall | undefined, value?: Value): Value | undefined {
    if (call === undefined || call.isWaiting || this.isFrozen) return value;
    call.isWaiting = true;
    this.current = call.below;
    return value;
  }

  resume<Value>(call: TrackedCall | undefined, value: Value): Value {
    if (call === undefined || this.isFrozen) return value;
    if (call.isWaiting) {
      call.isWaiting = false;
      call.below = this.current === call ? undefined : this.current;
      call.stretch = -1;
    }
    this.current = call;
    return value;
  }
}
