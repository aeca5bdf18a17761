/** Implements the hooks that barksim inserts into user code, and tracks which user function is running. */

/** One call to a user function. Its last three fields are updated by the `StopListener`, not by the tracker. */
export interface TrackedCall {
  readonly file: string;
  readonly functionName: string;
  /** The function's line range. */
  readonly firstLine: number;
  readonly lastLine: number;
  /** The caller on the stack. */
  below: TrackedCall | undefined;
  /** Whether the call is off the stack, because it is suspended or has returned. */
  isWaiting: boolean;
  /**
   * An id for the call's current uninterrupted stretch of execution, such as the code between two `await`s. It is -1
   * until the stretch runs its first statement.
   */
  stretch: number;
  firstStretch: number;
  lastStop: number;
}

export interface StoppingModule {
  readonly statements: Readonly<Record<string, readonly (readonly [first: number, last: number])[]>>;
  readonly compiledNames: Readonly<Record<string, CompiledNames>>;
}

/** Maps names in a module's source to the expressions that the compiler or bundler replaced them with. */
export type CompiledNames = Readonly<Record<string, string>>;

/** An expression whose value a line uses. */
export interface ReadSite {
  /** Unique within the module. */
  readonly id: number;
  readonly line: number;
  /** The expression's source text. For a condition or a computed return value, a keyword such as `if` or `return`. */
  readonly label: string;
  readonly isCondition: boolean;
}

/** Observes each statement that user code executes during a replay. */
export interface StopListener {
  /** Used to ignore user code that runs outside the nodes' handlers, such as the scenario's checks. */
  readonly world: { readonly isInHandler: boolean };
  onStop(call: TrackedCall, line: number): void;
  onRead?(call: TrackedCall, site: ReadSite, value: unknown): void;
}

export class StopTracker {
  listener: StopListener | undefined;
  /**
   * Disables tracking while the debugger is paused. Otherwise, V8 would see the tracker's updates as side effects, and
   * refuse to evaluate expressions that must have none.
   */
  isFrozen = false;
  /** The innermost call on the stack. */
  current: TrackedCall | undefined;
  /** For each file, maps every statement's first line to its last. */
  readonly statements = new Map<string, Map<number, number>>();
  /** The identifiers that the compiler renamed in each file, keyed by path. */
  readonly compiledNames = new Map<string, CompiledNames>();
  readonly #isHidden: () => boolean;

  /** `isHidden` returns whether barksim itself is calling user code, such as an `expose` callback. */
  constructor(isHidden: () => boolean) {
    this.#isHidden = isHidden;
  }

  addModule({ statements, compiledNames }: StoppingModule): void {
    for (const [file, ranges] of Object.entries(statements)) {
      const known = this.statements.getOrInsert(file, new Map());
      for (const [first, last] of ranges) known.set(first, Math.max(last, known.get(first) ?? 0));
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
