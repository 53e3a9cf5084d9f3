/** Returns at most `most` items, in their order. Each key gets an item before any key gets another. */
export function takeVaried<T>(items: readonly T[], most: number, keyOf: (item: T) => string): T[] {
  const counts = new Map<string, number>();
  const ranked = items.map((item, at) => {
    const key = keyOf(item);
    const turn = counts.get(key) ?? 0;
    counts.set(key, turn + 1);
    return { item, at, turn };
  });
  const taken = ranked.sort((one, other) => one.turn - other.turn).slice(0, most);
  return taken.sort((one, other) => one.at - other.at).map(({ item }) => item);
}
