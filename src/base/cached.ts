/** A `Map` or a `WeakMap`. */
interface Cache<K, V> {
  get(key: K): V | undefined;
  set(key: K, value: V): unknown;
}

export function cached<K, V>(cache: Cache<K, V>, key: K, compute: (key: K) => V): V {
  const existing = cache.get(key);
  if (existing !== undefined) return existing;
  const value = compute(key);
  cache.set(key, value);
  return value;
}
