/** Adds an item to the group for `key`, and returns that group. */
export function addToGroup<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): Item[] {
  let group = groups.get(key);
  if (group === undefined) groups.set(key, (group = []));
  group.push(item);
  return group;
}
