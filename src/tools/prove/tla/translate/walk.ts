import { closureOf } from "../../../../core/base/closure.js";
import { make } from "./code.js";
import type { Code, Node } from "./node.js";

/* Questions about whole trees. Nothing here recurses: a set of n items that may fail is n `let`s deep. */

/** Returns the set and the pattern of each head, then the node's own pattern, then its parts. */
function childrenOf(node: Node): readonly Code[] {
  const parts = "pattern" in node ? [node.pattern, ...node.parts] : node.parts;
  return "heads" in node ? [...node.heads.flatMap(({ set, pattern }) => [set, pattern]), ...parts] : parts;
}

/** Returns the nodes of some trees, a shared one only once. */
export function nodesOf(...roots: readonly Code[]): ReadonlySet<Code> {
  return closureOf(roots, childrenOf);
}

/** Returns the names that a pattern binds. Patterns do not nest. */
export function boundBy(pattern: Code): readonly string[] {
  return [pattern, ...pattern.parts].flatMap((each) => (each.kind === "name" ? each.id : []));
}

/** Replaces each child. `change` also gets the names that the node binds in that child. */
function mapChildren(node: Node, change: (child: Code, bound: readonly string[]) => Code): Node {
  let bound: readonly string[] = [];
  const bind = (pattern: Code): Code => {
    bound = [...bound, ...boundBy(pattern)];
    return change(pattern, bound);
  };
  const heads =
    "heads" in node && node.heads.map((head) => ({ set: change(head.set, bound), pattern: bind(head.pattern) }));
  const pattern = "pattern" in node && bind(node.pattern);
  const parts = node.parts.map((part, i) => change(part, pattern && i < node.parts.length - 1 ? [] : bound));
  return { ...node, ...(heads && { heads }), ...(pattern && { pattern }), parts } as Node;
}

/** Computes a result for each node that has none in `known`, after those of its children. */
function bottomUp<T>(root: Code, known: WeakMap<Code, T>, compute: (node: Code) => T): T {
  const stack = [root];
  for (let node = stack.at(-1); node !== undefined; node = stack.at(-1)) {
    if (known.has(node)) {
      stack.pop();
      continue;
    }
    for (const child of childrenOf(node)) if (!known.has(child)) stack.push(child);
    if (stack.at(-1) === node) known.set(node, compute(node));
  }
  return known.get(root) as T;
}

const free = new WeakMap<Code, ReadonlySet<string>>();

/** Returns the ids that a tree uses and does not bind, also those of functions, variants and types. */
export function freeNames(code: Code): ReadonlySet<string> {
  return bottomUp(code, free, (node) => {
    const names = new Set<string>();
    const add = (child: Code, bound?: readonly string[]): Code => {
      for (const id of free.get(child) ?? []) if (!bound?.includes(id)) names.add(id);
      return child;
    };
    if ("id" in node) names.add(node.id);
    if ("heads" in node || "pattern" in node) mapChildren(node, add);
    else for (const part of node.parts) add(part);
    return names;
  });
}

/** Replaces the free uses of a name. No binder around one may bind a name of `by`. */
export function substitute(code: Code, id: string, by: Code): Code {
  const results = new WeakMap<Code, Code>();
  const replace = (child: Code, bound: readonly string[]): Code => {
    if (bound.includes(id) || !freeNames(child).has(id)) return child;
    if (bound.some((each) => freeNames(by).has(each))) throw new Error(`a binder captures the value of ${id}`);
    return results.get(child) as Code;
  };
  return bottomUp(code, results, (node) => {
    if (!freeNames(node).has(id)) return node;
    return node.kind === "name" ? by : make(mapChildren(node, replace));
  });
}

/** Returns what a node means, apart from its children. */
function labelsOf(node: Node): readonly unknown[] {
  return [
    node.kind,
    node.parts.length,
    "heads" in node && node.heads.length,
    "id" in node && node.id,
    "value" in node && node.value,
    "operator" in node && node.operator,
    "field" in node && node.field,
    "isCut" in node && node.isCut,
    ...("fields" in node ? node.fields : []),
    ...("factors" in node ? [node.offset, ...node.factors] : []),
  ];
}

/** True if two trees differ at most in where they come from. Bound names have to be the same too. */
export function isSameCode(first: Code | undefined, second: Code): boolean {
  const pairs = [[first, second] as const];
  for (const [a, b] of pairs) {
    if (a === b) continue;
    if (a?.length !== b.length) return false;
    const labels = labelsOf(a);
    if (labelsOf(b).some((label, i) => label !== labels[i])) return false;
    const children = childrenOf(a);
    for (const [i, child] of childrenOf(b).entries()) pairs.push([children[i], child]);
  }
  return true;
}
