/** Returns a proxy for `target` with the given members replaced. */
export function override<Target extends object>(target: Target, changes: Partial<Target>): Target {
  return new Proxy(target, {
    get(object, name) {
      if (name in changes) return changes[name as keyof Target];
      const member: unknown = Reflect.get(object, name);
      return typeof member === 'function' ? member.bind(object) : member;
    },
  });
}
