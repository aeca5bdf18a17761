/** Replaces better-sqlite3's native `Statement` class, which the package hands to programs without a wrapper. */
import type { SqliteValue } from '../guest/guest-listener.ts';
import type { Connection } from './connection.ts';
import { toRowObject, type Column, type Statement } from './statement.ts';
import { toSqlValue } from './values.ts';

/** The state that a database shares with its statements. */
export interface DatabaseState {
  readonly connection: Connection;
  readonly log: ((sql: string) => void) | null;
  /** Whether a statement is running. Used to reject re-entrant calls from user-defined SQL functions. */
  isBusy: boolean;
  iteratorCount: number;
  /** Whether writes are allowed while an iterator is open. */
  isUnsafe: boolean;
  hasSafeIntegers: boolean;
}

/** Returns the connection. Throws if it's closed, a statement is running, or an open iterator rules out this `use`. */
export function checkUsable(state: DatabaseState, use: 'read' | 'write' | 'exclusive'): Connection {
  if (!state.connection.isOpen) throw new TypeError('The database connection is not open');
  const allowsIterators = use === 'read' || (use === 'write' && state.isUnsafe);
  if (state.isBusy || (state.iteratorCount > 0 && !allowsIterators))
    throw new TypeError('This database connection is busy executing a query');
  return state.connection;
}

/** Parses a toggle method's optional boolean argument, which defaults to true. */
export function readSwitch(args: readonly unknown[]): boolean {
  if (args.length > 0 && typeof args[0] !== 'boolean') throw new TypeError('Expected first argument to be a boolean');
  return args[0] !== false;
}

export function fromSql(value: SqliteValue, hasSafeIntegers: boolean): unknown {
  if (value instanceof Uint8Array) return Buffer.from(value.buffer);
  return typeof value === 'bigint' && !hasSafeIntegers ? Number(value) : value;
}

const SHAPES = {
  flat: toRowObject,
  pluck: (values: unknown[]) => values[0],
  raw: (values: unknown[]) => values,
  expand(values: unknown[], columns: readonly Column[]) {
    const tables: Record<string, Record<string, unknown>> = {};
    for (const [at, { name, table }] of columns.entries()) (tables[table ?? '$'] ??= {})[name] = values[at];
    return tables;
  },
};

const WITHOUT_EFFECT = /[\s;]+|--.*|\/\*[^]*?(?:\*\/|$)/g;

export class AddonStatement {
  readonly reader: boolean;
  readonly readonly: boolean;
  readonly source: string;
  readonly database: object;
  readonly #state: DatabaseState;
  readonly #statement: Statement;
  #shape: keyof typeof SHAPES = 'flat';
  #hasSafeIntegers: boolean;
  #isBound = false;
  #isIterating = false;

  constructor(state: DatabaseState, source: string, database: object, isPragma: boolean) {
    const { statement, rest } = checkUsable(state, isPragma ? 'write' : 'read').prepare(source);
    if (statement === undefined) throw new RangeError('The supplied SQL string contains no statements');
    if (rest.replace(WITHOUT_EFFECT, '') !== '')
      throw new RangeError('The supplied SQL string contains more than one statement');
    this.reader = isPragma || statement.columns.length > 0;
    this.readonly = statement.isReadOnly;
    this.source = source;
    this.database = database;
    this.#state = state;
    this.#statement = statement;
    this.#hasSafeIntegers = state.hasSafeIntegers;
  }

  get busy(): boolean {
    return this.#isIterating;
  }

  #check(use: 'read' | 'write'): Connection {
    if (this.#isIterating && this.#state.connection.isOpen)
      throw new TypeError('This statement is busy executing a query');
    return checkUsable(this.#state, use);
  }

  #start(use: 'read' | 'write', args: readonly unknown[]): void {
    if (use === 'read' && !this.reader) throw new TypeError('This statement does not return data. Use run() instead');
    this.#check(use);
    if (!this.#isBound) bindAll(this.#statement, args);
    else if (args.length > 0) throw new TypeError('This statement already has bound parameters');
    this.#state.log?.(this.#statement.expandedSql);
  }

  #whileBusy<Result>(work: () => Result): Result {
    this.#state.isBusy = true;
    try {
      return work();
    } finally {
      this.#state.isBusy = false;
    }
  }

  *#rows(): Generator<unknown, undefined> {
    let columns: readonly Column[] | undefined;
    for (const row of this.#statement.rows()) {
      const values = row.map((value) => fromSql(value, this.#hasSafeIntegers));
      yield SHAPES[this.#shape](values, (columns ??= this.#statement.columns));
    }
  }

  run(...args: unknown[]): object {
    this.#start('write', args);
    const changes = this.#whileBusy(() => this.#statement.run());
    return { changes, lastInsertRowid: fromSql(this.#state.connection.lastInsertRowid, this.#hasSafeIntegers) };
  }

  get(...args: unknown[]): unknown {
    this.#start('read', args);
    return this.#whileBusy(() => {
      const [first] = this.#rows();
      return first;
    });
  }

  all(...args: unknown[]): unknown[] {
    this.#start('read', args);
    return this.#whileBusy(() => [...this.#rows()]);
  }

  iterate(...args: unknown[]): IterableIterator<unknown> {
    this.#start('read', args);
    const rows = this.#rows();
    let isOpen = true;
    this.#isIterating = true;
    this.#state.iteratorCount += 1;
    const advance = (step: () => IteratorResult<unknown>): IteratorResult<unknown> => {
      let result: IteratorResult<unknown> | undefined;
      try {
        return (result = this.#whileBusy(step));
      } finally {
        if (isOpen && result?.done !== false) {
          isOpen = this.#isIterating = false;
          this.#state.iteratorCount -= 1;
        }
      }
    };
    const iterator = {
      statement: this,
      next: () => advance(() => rows.next()),
      return: () => advance(() => rows.return(undefined)),
      [Symbol.iterator]: () => iterator,
    };
    return iterator;
  }

  bind(...args: unknown[]): this {
    if (this.#isBound) throw new TypeError('The bind() method can only be invoked once per statement object');
    this.#check('read');
    bindAll(this.#statement, args);
    this.#isBound = true;
    return this;
  }

  #checkReader(method: string): void {
    if (!this.reader) throw new TypeError(`The ${method}() method is only for statements that return data`);
  }

  #switchShape(shape: keyof typeof SHAPES, args: readonly unknown[]): this {
    this.#checkReader(shape);
    this.#check('read');
    if (readSwitch(args)) this.#shape = shape;
    else if (this.#shape === shape) this.#shape = 'flat';
    return this;
  }

  pluck(...args: unknown[]): this {
    return this.#switchShape('pluck', args);
  }

  expand(...args: unknown[]): this {
    return this.#switchShape('expand', args);
  }

  raw(...args: unknown[]): this {
    return this.#switchShape('raw', args);
  }

  safeIntegers(...args: unknown[]): this {
    this.#check('read');
    this.#hasSafeIntegers = readSwitch(args);
    return this;
  }

  columns(): Column[] {
    this.#checkReader('columns');
    checkUsable(this.#state, 'read');
    return this.#statement.columns;
  }

  toString(): string {
    return this.#isBound && !this.#statement.isFinalized ? this.#statement.expandedSql : this.source;
  }
}

/** Binds values and arrays of values to the anonymous parameters in order, and one plain object to the named ones. */
function bindAll(statement: Statement, args: readonly unknown[]): void {
  const isNamed = (value: unknown): boolean =>
    typeof value === 'object' && value !== null && !Array.isArray(value) && !ArrayBuffer.isView(value);
  const [named, another] = args.filter(isNamed) as (Readonly<Record<string, unknown>> | undefined)[];
  if (named !== undefined && ![Object.prototype, null].includes(Object.getPrototypeOf(named)))
    throw new TypeError('SQLite3 can only bind numbers, strings, bigints, buffers, and null');
  if (another !== undefined) throw new TypeError('You cannot specify named parameters in two different objects');
  const anonymous = args.filter((value) => !isNamed(value)).flat();
  const names = statement.parameters.map((name) => name?.slice(1));
  const anonymousCount = names.filter((name) => name === undefined).length;
  if (anonymous.length > anonymousCount) throw new RangeError('Too many parameter values were provided');
  if (named === undefined && anonymousCount < names.length) throw new TypeError('Missing named parameters');
  if (anonymous.length < anonymousCount) throw new RangeError('Too few parameter values were provided');
  for (const [at, name] of names.entries()) {
    if (name !== undefined && !Object.hasOwn(named!, name)) throw new RangeError(`Missing named parameter "${name}"`);
    const given = name === undefined ? anonymous.shift() : named![name];
    const value = toSqlValue(given ?? null);
    if (value !== undefined) statement.bind(at, value);
    else if (typeof given === 'bigint') throw new RangeError('The bound string, buffer, or bigint is too big');
    else throw new TypeError('SQLite3 can only bind numbers, strings, bigints, buffers, and null');
  }
}
