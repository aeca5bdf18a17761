// Describes the functions that a program can reach from some globals and modules.

/** Only sloppy functions have `arguments` and `caller`. The other names are private to Node.js, or lead back. */
const SKIPPED_KEY = /^(?:_.*|arguments|caller|constructor|withoutStackTrace)$/;
/** Programs can name these. Node.js keeps its other symbols to itself. */
const SYMBOLS = [Symbol.toPrimitive, Symbol.iterator, Symbol.asyncIterator, Symbol.for('nodejs.util.promisify.custom')];
/** Enough for `node:fs.ReadStream.prototype.close`. */
const MAX_DEPTH = 3;

function attempt(read) {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Includes the inherited ones, because a replacement may be a subclass of its original. */
function propertiesOf(owner) {
  if ([null, Object.prototype, Function.prototype, Array.prototype, Error].includes(owner)) return {};
  return { ...propertiesOf(Object.getPrototypeOf(owner)), ...Object.getOwnPropertyDescriptors(owner) };
}

/** Returns the traits of each function, by its path. `refused` has the paths to leave out. */
export function describeBuiltIns({ globals, modules, refused }) {
  const functions = {};

  function visit(path, value, property, parents) {
    if (Object(value) !== value || parents.includes(value) || refused.includes(path)) return;
    if (typeof value === 'function')
      functions[path] = {
        name: value.name,
        length: value.length,
        new: attempt(() => new new Proxy(value, { construct: () => ({}) })()) !== undefined,
        enumerable: property.enumerable,
        writable: property.writable ?? property.set !== undefined,
        configurable: property.configurable,
      };
    if (parents.length === MAX_DEPTH) return;
    const properties = { ...propertiesOf(value), ...Object.getOwnPropertyDescriptors(value) };
    for (const key of [...Object.keys(properties).filter((each) => !SKIPPED_KEY.test(each)), ...SYMBOLS]) {
      if (properties[key] === undefined) continue;
      // The getters of a prototype need an instance.
      const member = path.endsWith('.prototype') ? properties[key].value : attempt(() => value[key]);
      visit(`${path}.${key.description?.replace(/.*\./, '@') ?? key}`, member, properties[key], [...parents, value]);
    }
  }

  for (const name of globals) visit(name, globalThis[name], Object.getOwnPropertyDescriptor(globalThis, name), []);
  for (const name of modules) visit(name, process.getBuiltinModule(name), {}, []);
  return functions;
}
