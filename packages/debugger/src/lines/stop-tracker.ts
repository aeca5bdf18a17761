/** Implements the hooks that barksim inserts into user code, and tracks which user function is running. */

/** One call to a user function. The listener maintains the fields after `isWaiting`. */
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
  /** Identifies the part of the call since it started or last resumed. -1 until that part runs a statement. */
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
  /** The expression's source text, or the keyword that introduces a condition or result. */
  readonly label: string;
  readonly isCondition: boolean;
}

/** Observes each statement that user code executes during a replay. */
export interface StopListener {
  /** Used to ignore code that runs outside handlers, such as the scenario's checks, views, roles and narrators. */
  readonly world: { readonly isInHandler: boolean };
  onStop(call: TrackedCall, line: number): void;
  onRead?(call: TrackedCall, site: ReadSite, value: unknown): void;
}

export class StopTracker {
  listener: StopListener | undefined;
  /** Disables tracking while paused. Otherwise V8 would treat the tracker's updates as an expression's side effects. */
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
