/**
 * Whether two plain values are equal. Ignores field order and undefined fields, since serialization can change both.
 */
export function isSameData(one: any, other: any): boolean {
  if (one === other || Object.is(one, other)) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (Symbol.iterator in one !== Symbol.iterator in other) return false;
  if (Symbol.iterator in one) {
    const items = [...one];
    const others = [...other];
    return items.length === others.length && items.every((item, position) => isSameData(item, others[position]));
  }
  return (
    Object.keys(one).every((key) => isSameData(one[key], other[key])) &&
    Object.keys(other).every((key) => key in one || other[key] === undefined)
  );
}
