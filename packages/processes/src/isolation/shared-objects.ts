/** Lists the objects shared by all processes: the global object, classes, prototypes and Node's built-in modules. */
import { isBuiltin } from 'node:module';
import { BARKSIM_DIRECTORY } from '../code-coverage/own-sources.ts';
import { MODULES } from '../confinement/modules.ts';
import { SharedObject } from './shared-object.ts';

/** A deprecated module that isn't checked for patches, because loading it prints a warning. */
const UNLISTED_MODULE = 'punycode';

/** Whether processes share Node's own module object. If not, they get shallow copies and only share its classes. */
export function isSharedModule(name: string): boolean {
  return name !== UNLISTED_MODULE && MODULES[name]!.simulated === undefined;
}

/** Sample values whose prototypes aren't reachable from any global. */
const UNNAMED = {
  ArrayIterator: [].values(),
  MapIterator: new Map().values(),
  SetIterator: new Set().values(),
  StringIterator: ''[Symbol.iterator](),
  AsyncFunction: async () => {},
  GeneratorFunction: function* () {},
  AsyncGeneratorFunction: async function* () {},
};

/**
 * Matches class names like `Readable` and `URL`. Also used to decide which getters are safe to read, since some others,
 * such as `fs.F_OK`, print a warning.
 */
const CLASS_NAME = /^(?:[A-Z]+[a-z]|URL$|JSON$)/;

const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null);

const isPlain = (value: object): boolean => [null, Object.prototype].includes(Object.getPrototypeOf(value) as object);

function isClass(value: Function): boolean {
  const { prototype } = value as { prototype?: unknown };
  return isObject(prototype) && (CLASS_NAME.test(value.name) || Reflect.ownKeys(prototype).length > 1);
}

export class SharedObjects {
  readonly global = new SharedObject('globalThis', globalThis);
  readonly #byObject = new Map<object, SharedObject>([[globalThis, this.global]]);
  /** The objects, keyed by the identifier that programs use for them. A class and its prototype share an entry. */
  readonly #byWord = new Map<string, Set<SharedObject>>();
  readonly #isThorough: boolean;
  readonly #usesInPrograms: RegExp;
  readonly #usesInPackages: RegExp;
  readonly all: readonly SharedObject[];

  /**
   * `simulated` contains the objects that barksim provides to all processes, keyed by name. `moduleOf` returns one of
   * Node's modules. With `isThorough`, plain functions and large tables such as `os.constants` are tracked too.
   */
  constructor(simulated: Readonly<Record<string, object>>, moduleOf: (name: string) => object, isThorough = false) {
    this.#isThorough = isThorough;
    for (const word of ['globalThis', 'global']) this.#byWord.set(word, new Set([this.global]));
    this.#register('the prototype of globalThis', '', Object.getPrototypeOf(globalThis) as object);
    this.#register('Function.prototype', 'Function', Function.prototype);
    for (const name of Object.getOwnPropertyNames(globalThis)) {
      const isBuiltIn = CLASS_NAME.test(name) && !Object.prototype.propertyIsEnumerable.call(globalThis, name);
      if (isBuiltIn) this.#add(name, name, Reflect.get(globalThis, name));
    }
    for (const [name, value] of Object.entries(UNNAMED)) this.#addPrototypes(name, Object.getPrototypeOf(value));
    for (const [name, members] of Object.entries(MODULES)) {
      if (members.passed === undefined || name === UNLISTED_MODULE || !isBuiltin(name)) continue;
      if (isSharedModule(name)) this.#add(`node:${name}`, name.replace(/.*\//, ''), moduleOf(name));
      else this.#addMembers(`node:${name}`, moduleOf(name));
    }
    for (const [name, value] of Object.entries(simulated)) this.#add(name, name, value);
    this.all = [...this.#byObject.values()];
    this.#usesInPrograms = findUses([...this.#byWord.keys()], false);
    this.#usesInPackages = findUses([...this.#byWord.keys()], true);
  }

  /** Looks up a shared object. It's bound up front because a process might patch `Map.prototype.get`. */
  readonly find: (object: object) => SharedObject | undefined = Map.prototype.get.bind(this.#byObject);

  /**
   * Returns the objects that this code might change, because it assigns to one of their members or passes them around.
   * For code in `node_modules`, only assignments count, since some packages pass around every built-in class.
   */
  findNamedIn(source: string, file: string): SharedObject[] {
    const isInPackage = /[\\/]node_modules[\\/]/.test(file) || file.startsWith(BARKSIM_DIRECTORY);
    const uses = isInPackage ? this.#usesInPackages : this.#usesInPrograms;
    const named = new Set<SharedObject>();
    for (const [use, word, assignment] of source.matchAll(uses)) {
      if (use.startsWith('return') || (assignment !== undefined && word! in globalThis)) named.add(this.global);
      for (const shared of this.#byWord.get(word!) ?? []) named.add(shared);
    }
    return [...named];
  }

  /** Tracks an object. `word` is its identifier in source code, such as `Map`. Returns false if already tracked. */
  #register(name: string, word: string, object: object): boolean {
    const isNew = !this.#byObject.has(object);
    if (isNew) this.#byObject.set(object, new SharedObject(name, object));
    if (/^\w+$/.test(word)) this.#byWord.set(word, (this.#byWord.get(word) ?? new Set()).add(this.find(object)!));
    return isNew;
  }

  #add(name: string, word: string, value: unknown): void {
    if (!isObject(value) || (isPlain(value) && Object.isFrozen(value))) return;
    if (this.#register(name, word, value)) this.#addMembers(name, value);
    if (typeof value !== 'function') return;
    const { prototype } = value as { prototype?: unknown };
    if (isObject(prototype) && (CLASS_NAME.test(word) || isClass(value))) {
      this.#register(`${name}.prototype`, word, prototype);
      this.#addPrototypes(name, prototype);
    }
    // Include the parent, such as the real `Date` behind the simulated one.
    const parent = Object.getPrototypeOf(value) as Function | null;
    if (parent !== null && !this.#byObject.has(parent)) this.#add(parent.name, parent.name, parent);
  }

  #addPrototypes(name: string, first: object | null): void {
    for (let each = first; each !== null; each = Object.getPrototypeOf(each) as object | null) {
      const owner = (Object.getOwnPropertyDescriptor(each, 'constructor')?.value as Function | undefined)?.name ?? name;
      this.#register(`${owner}.prototype`, owner, each);
      if (this.#isThorough) this.#addMethods(`${owner}.prototype`, each);
    }
  }

  #addMethods(name: string, prototype: object): void {
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
      if (typeof value === 'function') this.#register(`${name}.${key}`, key, value as Function);
  }

  #addMembers(name: string, owner: object): void {
    for (const key of Object.getOwnPropertyNames(owner)) {
      const property = Object.getOwnPropertyDescriptor(owner, key)!;
      const isRead = 'value' in property || CLASS_NAME.test(key) || key === 'defaultOptions';
      const value: unknown = isRead && key !== 'prototype' ? Reflect.get(owner, key) : undefined;
      if (isObject(value) && this.#isListed(key, value)) this.#add(`${name}.${key}`, key, value);
    }
  }

  /**
   * Whether to track a property's value. Class instances are skipped, because Node.js keeps its own changing state in
   * them. Arrays of strings are tracked.
   */
  #isListed(key: string, value: object): boolean {
    if (key === 'constants') return this.#isThorough;
    if (typeof value === 'function') return this.#isThorough || isClass(value) || Object.keys(value).length > 0;
    return isPlain(value) || (Array.isArray(value) && typeof value[0] === 'string');
  }
}

/**
 * Builds a regular expression that matches comment lines, `return this` inside a string, and any use of `words` that
 * could modify the object with that name. Group 1 is the word, and group 2 matches if the word itself is assigned to.
 */
function findUses(words: readonly string[], isPackage: boolean): RegExp {
  const comment = String.raw`^[ \t]*(?:\/\/|\* ).*`;
  const word = String.raw`(?<![\w$])(${words.join('|')})(?![\w$])`;
  const member = String.raw`(?:\.prototype)?\??\.(?!prototype\b)[\w$]+(?![\w$])`;
  const change = String.raw`\s*(?:[-+*/|&?]*=(?![=>])|\+\+|--)`;
  const isChanged = String.raw`(?<=(?:delete |\+\+|--)[\w$.]+)|(?=(?:${member}|(?:\.prototype)?\[[^\]\n]*\])${change})`;
  const isPassedOn = String.raw`(?<!(?:new|instanceof|extends|typeof) \w+)(?!\(|${member})`;
  if (isPackage) return new RegExp(`${comment}|${word}(?:${isChanged})`, 'gm');
  return new RegExp(
    String.raw`${comment}|return this(?=;?['"\x60])|${word}(?:${isChanged}|${isPassedOn})(\s*=(?!=))?`,
    'gm',
  );
}
