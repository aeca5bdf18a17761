/** `process.env`, which turns each value into a string. */
import { inspect } from 'node:util';

export type Environment = Record<string, string | undefined>;

/** Creates `process.env`. It uses accessors because a proxy wouldn't work with `structuredClone` or `postMessage`. */
export function createEnvironment(variables: Readonly<Record<string, string>>): Environment {
  const define = (name: string | symbol, given: unknown): void => {
    // A template literal throws for symbols, just as Node.js does.
    let value = `${given as string}`;
    const set = (next: unknown): void => void (value = `${next as string}`);
    if (`${name as string}` !== '')
      Object.defineProperty(environment, name, { get: () => value, set, enumerable: true, configurable: true });
  };
  const base = Object.defineProperty({}, inspect.custom, { value: () => ({ ...environment }) });
  // Intercepts assignments to variables that don't exist yet.
  const prototype = new Proxy(base, {
    set(target, name, value, receiver) {
      if (receiver !== environment) return Reflect.set(target, name, value, receiver);
      define(name, value);
      return true;
    },
  });
  const environment: Environment = Object.create(prototype);
  for (const [name, value] of Object.entries(variables)) define(name, value);
  return environment;
}
