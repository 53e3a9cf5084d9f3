import type { Expr, Name, Node } from "./expressions.js";

/** A line of a model that describes the machine. */
export type MemoryLine = MemoryChoice | LabelList;

/** `memory tso max 8 except inside` */
export interface MemoryChoice extends Node {
  readonly kind: "memory";
  readonly level: "sequential" | "tso" | "safe";
  readonly options: readonly MemoryOption[];
}

export type MemoryOption = Node &
  (
    | { readonly kind: "max" | "up to"; readonly value: Expr }
    | { readonly kind: "except"; readonly names: readonly Name[] }
  );

export interface LabelList extends Node {
  readonly kind: "atomic" | "fence before";
  readonly labels: readonly ListedLabel[];
}

/** `P.wait`, `P.acquire.swap` or `acquire.swap`: a process or a procedure, and a path as after `at`. */
export interface ListedLabel extends Node {
  readonly owner: Name;
  readonly path: Name | undefined;
}
