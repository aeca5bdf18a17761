/** Records which parts of a state are read, by wrapping each accessed object in a Proxy. */
import type { StatePath } from './state-path.ts';

/** Reading more than this many of an object's fields or elements counts as reading the whole object. */
const MAX_PARTS = 8;

/** Immer reads this key when it copies a draft, for example into a message. */
const DRAFT_STATE = Symbol.for('immer-state');

const CHANGING_METHODS: ReadonlySet<PropertyKey> = new Set(['set', 'add', 'delete', 'clear']);

type Step = StatePath[number];

/** Tracks the accesses to one value in the state. */
class Reached {
  readonly path: StatePath;
  readonly parts = new Map<Step, Reached>();
  /** The parts that were written. Reading them back doesn't create a dependency on an earlier event. */
  readonly written = new Set<Step>();
  isReadWhole = false;

  constructor(path: StatePath) {
    this.path = path;
  }

  part(step: Step): Reached {
    const part = this.parts.get(step) ?? new Reached([...this.path, step]);
    if (!this.written.has(step)) this.parts.set(step, part);
    return part;
  }

  /** Lists the paths that were read. Accessing an object only to write to it doesn't count as a read. */
  listReads(): StatePath[] {
    if (this.parts.size > MAX_PARTS && this.path.length > 0) return [this.path];
    const isWhole = this.isReadWhole || this.parts.size + this.written.size === 0;
    const ofParts = [...this.parts.values()].flatMap((part) => part.listReads());
    return isWhole && this.path.length > 0 ? [this.path, ...ofParts] : ofParts;
  }
}

interface WatchOptions {
  /** Whether an object belongs to the state and should be watched. By default, all objects are watched. */
  readonly isPartOfState?: (value: object) => boolean;
}

export class StateWatcher {
  /** A proxy for the state that records reads until `stop` is called. */
  readonly state: unknown;
  readonly #root = new Reached([]);
  readonly #proxies = new Map<unknown, object>();
  readonly #originals = new Map<unknown, unknown>();
  readonly #options: WatchOptions;
  #isWatching = true;

  constructor(state: unknown, options: WatchOptions = {}) {
    this.#options = options;
    this.state = this.#watch(state, this.#root);
  }

  /** Stops watching and returns the paths that were read, in order of first access. */
  stop(): StatePath[] {
    this.#isWatching = false;
    return this.#root.listReads();
  }

  #watch(value: unknown, reached: Reached): unknown {
    if (typeof value !== 'object' || value === null || this.#originals.has(value)) return value;
    // Frozen objects can't be watched, because a Proxy has to return their properties unwrapped.
    if (this.#options.isPartOfState?.(value) === false || Object.isFrozen(value)) return value;
    const known = this.#proxies.get(value);
    if (known !== undefined) return known;
    const isCollection = value instanceof Map || value instanceof Set;
    const proxy: object = new Proxy(value, isCollection ? this.#collectionTraps(reached) : this.#objectTraps(reached));
    this.#proxies.set(value, proxy);
    this.#originals.set(proxy, value);
    return proxy;
  }

  #originalOf(value: unknown): unknown {
    return this.#originals.get(value) ?? value;
  }

  #read(owner: Reached, step: Step, value: unknown): unknown {
    return this.#watch(value, owner.part(step));
  }

  #objectTraps(reached: Reached): ProxyHandler<object> {
    const stepOf = (target: object, key: string): Step =>
      Array.isArray(target) && key !== 'length' ? Number(key) : key;
    return {
      get: (target, key) => {
        const value: unknown = Reflect.get(target, key);
        if (key === DRAFT_STATE) reached.isReadWhole = true;
        const isData = typeof key !== 'symbol' && key !== 'toJSON' && typeof value !== 'function';
        return this.#isWatching && isData ? this.#read(reached, stepOf(target, key), value) : value;
      },
      has: (target, key) => {
        if (this.#isWatching && typeof key === 'string') reached.part(stepOf(target, key));
        return Reflect.has(target, key);
      },
      ownKeys: (target) => {
        reached.isReadWhole = true;
        return Reflect.ownKeys(target);
      },
      set: (target, key, value) => {
        if (this.#isWatching && typeof key === 'string') reached.written.add(stepOf(target, key));
        return Reflect.set(target, key, this.#originalOf(value));
      },
      deleteProperty: (target, key) => {
        if (this.#isWatching && typeof key === 'string') reached.written.add(stepOf(target, key));
        return Reflect.deleteProperty(target, key);
      },
    };
  }

  /** Forwards Map and Set methods to the original collection, because they don't work on a Proxy. */
  #collectionTraps(reached: Reached): ProxyHandler<any> {
    return {
      get: (target, name) => {
        const member: unknown = target[name];
        if (typeof member === 'function' && name !== 'constructor')
          return (...args: unknown[]) => this.#call(target, name, args, reached);
        reached.isReadWhole = true;
        return member;
      },
    };
  }

  #call(target: any, name: PropertyKey, args: readonly unknown[], reached: Reached): unknown {
    const call = (): any => target[name](...args.map((arg) => this.#originalOf(arg)));
    if (!this.#isWatching) return call();
    const isMap = target instanceof Map;
    const isStep = (key: unknown): key is Step => isMap && (typeof key === 'string' || typeof key === 'number');
    const read = (key: unknown, value: unknown): unknown =>
      isStep(key) ? this.#read(reached, key, value) : this.#watch(value, new Reached(reached.path));
    const [key] = args;
    if (CHANGING_METHODS.has(name)) {
      reached.written.add(isStep(key) ? key : 'size');
      return call();
    }
    if (name === 'get' || name === 'has') {
      reached.isReadWhole ||= !isStep(key);
      return read(key, call());
    }
    reached.isReadWhole = true;
    function* entries(): Generator<[unknown, unknown]> {
      for (const [each, value] of target.entries()) {
        const watched = read(each, value);
        yield [isMap ? each : watched, watched];
      }
    }
    function* column(position: 0 | 1): Generator {
      for (const entry of entries()) yield entry[position];
    }
    if (name === 'entries' || (name === Symbol.iterator && isMap)) return entries();
    if (name === 'values' || name === Symbol.iterator || (name === 'keys' && !isMap)) return column(1);
    if (name !== 'forEach') return call();
    for (const [each, value] of entries()) (key as Function).call(args[1], value, each, this.#proxies.get(target));
    return undefined;
  }
}
