/** A `Map` or a `WeakMap`. */
interface MapLike<K, V> {
  get(key: K): V | undefined;
  set(key: K, value: V): unknown;
}

/** Returns the value of a key, after creating and storing it if the key is absent. */
export function getOrAdd<K, V>(map: MapLike<K, V>, key: K, create: () => V): V {
  const existing = map.get(key);
  if (existing !== undefined) return existing;
  const created = create();
  map.set(key, created);
  return created;
}

/** `Map.groupBy`, which Node 20 lacks. */
export function groupBy<K, T>(items: Iterable<T>, keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    // Create the array as `[item]` to save memory. Pushing to an empty array reserves 17 slots, and many
    // groups have only one item.
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}
