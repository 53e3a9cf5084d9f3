import { inTimeSlices } from "../engine/time-slices.js";
import { interpret } from "../interpreter/engine.js";
import { describeBranches } from "../interpreter/explain/step.js";
import type { State } from "../interpreter/semantics/frame.js";
import { Interpreter } from "../interpreter/semantics/interpreter.js";
import { programOf } from "../interpreter/semantics/program.js";
import type { Expr, Model } from "../model/ir.js";
import { formatChoices, formatStep } from "../report/step.js";
import { Traversal } from "../search/traversal.js";
import { present } from "../values/value.js";
import { GraphBuilder, stepName } from "./graph-builder.js";
import type { GraphOptions, StateGraph } from "./state-graph.js";

/** Builds the graph by the interpreter, breadth first. Without expressions, each state is a node. */
export async function buildInterpretedGraph(
  model: Model,
  by: readonly string[],
  expressions: readonly Expr[],
  { maxNodes, signal }: GraphOptions & { readonly maxNodes: number },
): Promise<Pick<StateGraph, "nodes" | "edges" | "states" | "isComplete">> {
  const engine = interpret(model, [...model.claims.keys()]);
  const { system } = engine;
  const interpreter = new Interpreter(programOf(model));
  const semantics = engine.temporal();
  const stepInvariants = model.claims.flatMap(({ kind }, claim) => (kind === "step invariant" ? [claim] : []));
  const builder = new GraphBuilder(engine, by, expressions);
  /** The node of each state, by its number. */
  const nodeOf: number[] = [];
  const endingOf = (state: State, id: number): { readonly isEnd: boolean; readonly isDeadlock: boolean } => {
    let isStuck = !traversal.isOutside(id);
    const onBranch = (): boolean => {
      isStuck = false;
      return false;
    };
    if (isStuck) system.successors(state, { step: onBranch, fault: onBranch });
    const mayTerminate = isStuck ? system.mayTerminate(state) : undefined;
    return { isEnd: mayTerminate === true, isDeadlock: mayTerminate === false };
  };
  const expand = (state: State, id: number): void => {
    const from = present(nodeOf[id]);
    for (const { step, next } of describeBranches(interpreter, state)) {
      if (next === undefined) continue;
      const whole = formatStep(step) + formatChoices(step);
      const to = present(nodeOf[traversal.add(next, 0, id)]);
      builder.connect(from, to, by.length === 0 ? { kind: whole, name: whole } : stepName(step, model));
      for (const claim of stepInvariants)
        if (semantics.stepInvariant(claim, state, next) === false)
          builder.addBrokenStep(from, present(model.claims[claim]).name);
    }
  };
  const traversal: Traversal<State> = new Traversal(system, {
    discover: (state, id, isInitial) => nodeOf.push(builder.add(state, 1, { isInitial, ...endingOf(state, id) })),
    mayContinue: () => builder.size <= maxNodes && signal?.aborted !== true,
    expand,
  });
  system.initial({ state: (state) => traversal.add(state) >= 0, fault: () => true });
  await inTimeSlices(traversal, () => {});
  return builder.graph(traversal.isComplete && builder.size <= maxNodes);
}
