import { closureOf } from "../../base/closure.js";
import { cyclicComponents } from "../../base/components.js";
import type { Binding, Definition, Expr, ExprNode, Model } from "../ir.js";
import { allParts, eachExpr, namesBoundBy } from "../visit.js";

/*
 * The call graph of a model. A call within a strongly connected component is a `recursiveCall`, and any other is a
 * `call`. An analysis that follows only `call` nodes therefore ends, but has not seen the other definitions of a
 * component: at a `recursiveCall` it must assume the worst, or read `Component.reached`.
 */

export type Call = ExprNode<"call" | "recursiveCall">;

export function isCall(expr: Expr): expr is Call {
  return expr.kind === "call" || expr.kind === "recursiveCall";
}

/** Definitions that call each other, or one that calls itself. */
export interface Component {
  /** Indices into `Model.definitions`. */
  readonly members: readonly number[];
}

export interface CallGraph {
  /** By index of the definition. Only recursive definitions have an entry. */
  readonly componentOf: ReadonlyMap<number, Component>;
  /** The expressions that may be evaluated while a recursive call is in progress. */
  readonly belowRecursion: ReadonlySet<Expr>;
}

const graphs = new WeakMap<readonly Definition[], CallGraph>();

export function callGraphOf({ definitions }: Pick<Model, "definitions">): CallGraph {
  return graphs.getOrInsertComputed(definitions, buildCallGraph);
}

export function isRecursive(definition: number, model: Pick<Model, "definitions">): boolean {
  return model.definitions[definition]?.result !== undefined;
}

function buildCallGraph(definitions: readonly Definition[]): CallGraph {
  const at = (indices: Iterable<number>) => [...indices].flatMap((index) => definitions[index] ?? []);
  const callees = definitions.map(({ body }) => {
    const called = new Set<number>();
    eachExpr(body, (expr) => isCall(expr) && called.add(expr.definition));
    return called;
  });
  const cycles = cyclicComponents([...definitions.keys()], (index) => callees[index] ?? []);
  const belowRecursion = new Set<Expr>();
  for (const { body } of at(closureOf(cycles.flat(), (index) => callees[index])))
    eachExpr(body, (expr) => belowRecursion.add(expr));
  const components = cycles.map((members): Component => ({ members }));
  const componentOf = new Map(components.flatMap((each) => each.members.map((member) => [member, each] as const)));
  return { componentOf, belowRecursion };
}

/** Returns the parameters, and all names that are bound inside the body. */
export function bindingsIn({ parameters, body }: Pick<Definition, "parameters" | "body">): readonly Binding[] {
  return [...new Set([...parameters, ...allParts(body, []).flatMap(namesBoundBy)])];
}
