/**
 * True if some nodes form a cycle by the edges that remain among them. `edgesAmong` may drop more edges for fewer
 * nodes, so each strongly connected component is examined again.
 */
export function hasLastingCycle(
  nodes: readonly number[],
  edgesAmong: (nodes: readonly number[]) => (node: number) => readonly number[],
): boolean {
  const targetsOf = edgesAmong(nodes);
  const next = new Map(nodes.map((node) => [node, targetsOf(node).filter((target) => nodes.includes(target))]));
  const reach = new Map(nodes.map((node) => [node, new Set(next.get(node))]));
  for (const reached of reach.values())
    for (const node of reached) for (const target of next.get(node) ?? []) reached.add(target);
  return nodes.some((node) => {
    const component = nodes.filter((other) => reach.get(node)?.has(other) && reach.get(other)?.has(node));
    return component[0] === node && (component.length === nodes.length || hasLastingCycle(component, edgesAmong));
  });
}
