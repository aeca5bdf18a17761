/**
 * Makes a class callable without `new`, like Node's older classes. `initialize` runs when an ES5-style subclass calls
 * the constructor on its own instance, as in `net.Socket.call(this)`.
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
