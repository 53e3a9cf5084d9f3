/**
 * Returns the strongly connected components that contain a cycle, each with its nodes in the order of `nodes`
 * (R. E. Tarjan, 1972). It uses no recursion, because a chain of declarations may be long.
 */
export function cyclicComponents<T>(nodes: readonly T[], successorsOf: (node: T) => Iterable<T>): readonly T[][] {
  const positions = new Map(nodes.map((node, position) => [node, position]));
  const numbers = new Map<T, number>();
  const open: T[] = [];
  const path: { readonly node: T; readonly next: Iterator<T>; readonly at: number; low: number }[] = [];
  const selfLoops = new Set<T>();
  const components: T[][] = [];
  const enter = (node: T): void => {
    numbers.set(node, open.length);
    path.push({ node, next: successorsOf(node)[Symbol.iterator](), at: open.length, low: open.length });
    open.push(node);
  };
  for (const root of nodes) {
    if (!numbers.has(root)) enter(root);
    for (let visit = path.at(-1); visit !== undefined; visit = path.at(-1)) {
      const next = visit.next.next();
      if (next.done !== true) {
        const number = numbers.get(next.value);
        if (next.value === visit.node) selfLoops.add(visit.node);
        if (number === undefined) enter(next.value);
        else visit.low = Math.min(visit.low, number);
        continue;
      }
      path.pop();
      const parent = path.at(-1);
      if (parent !== undefined) parent.low = Math.min(parent.low, visit.low);
      if (visit.low < visit.at) continue;
      const members = open.splice(visit.at);
      for (const member of members) numbers.set(member, Number.POSITIVE_INFINITY);
      if (members.length > 1 || selfLoops.has(visit.node))
        components.push(members.sort((a, b) => (positions.get(a) ?? 0) - (positions.get(b) ?? 0)));
    }
  }
  return components;
}
