/** A replacement for `Map.groupBy`, which is missing in Node 20. */
export function groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) addToGroup(groups, keyOf(item), item);
  return groups;
}

/** Adds an item to the group for `key`, and returns that group. */
export function addToGroup<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): Item[] {
  let group = groups.get(key);
  if (group === undefined) groups.set(key, (group = []));
  group.push(item);
  return group;
}
