/** Returns the roots and all that `next` leads to from them, in breadth-first order. */
export function closureOf<T>(roots: Iterable<T>, next: (item: T) => Iterable<T> | undefined): Set<T> {
  const reached = new Set(roots);
  // Iteration over a set includes the elements added meanwhile.
  for (const item of reached) for (const each of next(item) ?? []) reached.add(each);
  return reached;
}
