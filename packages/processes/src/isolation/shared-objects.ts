/** Lists the objects that all processes use: the global object, classes, prototypes, and the modules of Node.js. */
import { isBuiltin } from 'node:module';
import { BARKSIM_DIRECTORY } from '../code-coverage/own-sources.ts';
import { MODULES, realModule } from '../confinement/modules.ts';
import { SharedObject } from './shared-object.ts';

/** Prints a warning when it is loaded. */
const UNLISTED_MODULE = 'punycode';

/** Whether processes get Node's own object for a module. Otherwise, each life has a copy with the same classes. */
export function isSharedModule(name: string): boolean {
  return name !== UNLISTED_MODULE && MODULES[name]!.simulated === undefined;
}

/** Prototypes that no global leads to. */
const UNNAMED = {
  ArrayIterator: [].values(),
  MapIterator: new Map().values(),
  SetIterator: new Set().values(),
  StringIterator: ''[Symbol.iterator](),
  AsyncFunction: async () => {},
  GeneratorFunction: function* () {},
  AsyncGeneratorFunction: async function* () {},
};

/** Matches `Readable` and `URL`, but not `F_OK`. Getters with other names may print warnings. */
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
  /** By the word with which programs refer to them. A class and its prototype have the same word. */
  readonly #byWord = new Map<string, Set<SharedObject>>();
  readonly #isThorough: boolean;
  readonly #usesInPrograms: RegExp;
  readonly #usesInPackages: RegExp;
  readonly all: readonly SharedObject[];

  /**
   * `simulated` has what barksim gives to all processes, by name. A thorough list also has each function, and the
   * long tables of constants.
   */
  constructor(simulated: Readonly<Record<string, object>>, isThorough = false) {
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
      if (isSharedModule(name)) this.#add(`node:${name}`, name.replace(/.*\//, ''), realModule(name));
      else this.#addMembers(`node:${name}`, realModule(name) as object);
    }
    for (const [name, value] of Object.entries(simulated)) this.#add(name, name, value);
    this.all = [...this.#byObject.values()];
    this.#usesInPrograms = findUses([...this.#byWord.keys()], false);
    this.#usesInPackages = findUses([...this.#byWord.keys()], true);
  }

  /** Not a method of `Map`, which a process may have replaced. */
  readonly find: (object: object) => SharedObject | undefined = Map.prototype.get.bind(this.#byObject);

  /**
   * Returns the objects that this code may change: it assigns to a member, or passes the object on. In packages, only
   * assignments count, because some pass on every class of the language.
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

  /** Returns whether the object is new. */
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
    // For example, the real `Date` under the simulated one.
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

  /** Instances are not listed, except lists of names: they hold the state of Node.js itself. */
  #isListed(key: string, value: object): boolean {
    if (key === 'constants') return this.#isThorough;
    if (typeof value === 'function') return this.#isThorough || isClass(value) || Object.keys(value).length > 0;
    return isPlain(value) || (Array.isArray(value) && typeof value[0] === 'string');
  }
}

/**
 * Returns an expression that matches comment lines, `return this` in a string, and these words where they may lead to a
 * change. Its groups are the word and an assignment to the word itself.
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
