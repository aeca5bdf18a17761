// Describes the functions that a program can reach from the given globals and modules.

/** Only sloppy-mode functions have `arguments` and `caller`. The other names are Node.js internals or form cycles. */
const SKIPPED_KEY = /^(?:_.*|arguments|caller|constructor|withoutStackTrace)$/;
/** The symbols that programs can access. Node's other symbols are private. */
const SYMBOLS = [Symbol.toPrimitive, Symbol.iterator, Symbol.asyncIterator, Symbol.for('nodejs.util.promisify.custom')];
/** Deep enough to reach `node:fs.ReadStream.prototype.close`. */
const MAX_DEPTH = 3;

function attempt(read) {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Returns own and inherited properties, because a replacement can be a subclass of the original. */
function propertiesOf(owner) {
  if ([null, Object.prototype, Function.prototype, Array.prototype, Error].includes(owner)) return {};
  return { ...propertiesOf(Object.getPrototypeOf(owner)), ...Object.getOwnPropertyDescriptors(owner) };
}

/** Returns each function's traits, keyed by path. `refused` lists the paths to skip. */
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
      // Getters on a prototype can't be called without an instance.
      const member = path.endsWith('.prototype') ? properties[key].value : attempt(() => value[key]);
      visit(`${path}.${key.description?.replace(/.*\./, '@') ?? key}`, member, properties[key], [...parents, value]);
    }
  }

  for (const name of globals) visit(name, globalThis[name], Object.getOwnPropertyDescriptor(globalThis, name), []);
  for (const name of modules) visit(name, process.getBuiltinModule(name), {}, []);
  return functions;
}
