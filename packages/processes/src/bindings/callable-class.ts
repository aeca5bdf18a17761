/**
 * Lets a class be called without `new`, like the older classes of Node.js. `initialize` is the constructor that older
 * subclasses call on their own object: `net.Socket.call(this)`.
 */
export function callableClass<Class extends new (...args: any[]) => object>(
  target: Class,
  initialize: Function = Object.getPrototypeOf(target) as Function,
): Class {
  return new Proxy(target, {
    apply(_target, self: unknown, args: any[]) {
      if (!(self instanceof target)) return new target(...args);
      return Reflect.apply(initialize, self, args) as unknown;
    },
  });
}
