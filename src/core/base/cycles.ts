import { cyclicComponents } from "./components.js";

/**
 * True if some nodes form a cycle by the edges that remain among them. `edgesAmong` may drop more edges for fewer
 * nodes, so each strongly connected component is examined again.
 */
export function hasLastingCycle(
  nodes: readonly number[],
  edgesAmong: (nodes: readonly number[]) => (node: number) => readonly number[],
): boolean {
  const targetsOf = edgesAmong(nodes);
  const components = cyclicComponents(nodes, (node) => targetsOf(node).filter((target) => nodes.includes(target)));
  return components.some((component) => component.length === nodes.length || hasLastingCycle(component, edgesAmong));
}
