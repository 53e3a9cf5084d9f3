import { present } from "../../core/base/present.js";
import { asLabelStep } from "../../core/contracts/label-step.js";
import { inTimeSlices } from "../../core/contracts/time-slices.js";
import { hasStep } from "../../core/contracts/transition-system.js";
import { formatChoices, formatHiddenAccesses, formatStep } from "../../core/report/step.js";
import { inLanguage } from "../../core/report/values.js";
import { languageOf } from "../../speed/language.js";
import { Traversal } from "../../speed/search/traversal.js";
import { storedEngineOf } from "./engine-of.js";
import { GraphBuilder, stepName } from "./graph-builder.js";
import type { Grouping } from "./graph-grouping.js";
import type { GraphOptions, StateGraph } from "./state-graph.js";
import { sentenceOf } from "./step-sentence.js";

/** Builds the graph by the interpreter, breadth first. Without expressions, each state is a node. */
export async function buildInterpretedGraph(
  grouping: Grouping,
  { maxNodes, signal }: GraphOptions & { readonly maxNodes: number },
): Promise<Pick<StateGraph, "nodes" | "edges" | "states" | "isComplete">> {
  const { model, by } = grouping;
  const engine = storedEngineOf(model);
  const { system, stepInvariants } = engine;
  const builder = new GraphBuilder(grouping);
  /** The node of each state, by its number. */
  const nodeOf: number[] = [];
  const endingOf = (state: unknown, id: number): { readonly isEnd: boolean; readonly isDeadlock: boolean } => {
    const isStuck = !traversal.isOutside(id) && !hasStep(system, state);
    const mayTerminate = isStuck ? system.mayTerminate(state) : undefined;
    return { isEnd: mayTerminate === true, isDeadlock: mayTerminate === false };
  };
  const expand = (state: unknown, id: number): void => {
    const from = present(nodeOf[id]);
    for (const { step, next } of engine.branches(state, true)) {
      if (next === undefined) continue;
      const whole = [formatStep(asLabelStep(step)) + formatChoices(step), ...formatHiddenAccesses(step)].join(", ");
      const to = present(nodeOf[traversal.add(next, 0, id)]);
      // The values in a step of a timed spec would be ages.
      if (by.length === 0 && !model.time) builder.connect(from, to, { kind: whole, name: whole }, sentenceOf(step));
      else builder.connect(from, to, stepName(step, engine));
      for (const [index, claim] of stepInvariants.entries())
        if (system.stepInvariant(index, state, next) === false)
          builder.addBrokenStep(from, present(model.claims[claim]).name);
    }
  };
  const traversal: Traversal<unknown> = new Traversal(system, {
    discover: (state, id, isInitial) => nodeOf.push(builder.add(state, 1, { isInitial, ...endingOf(state, id) })),
    mayContinue: () => builder.size <= maxNodes && signal?.aborted !== true,
    expand: (state, id) => inLanguage(languageOf(model).name, () => expand(state, id)),
  });
  system.initial({ state: (state) => traversal.add(state) >= 0, fault: () => true });
  await inTimeSlices(traversal, () => {});
  return builder.graph(traversal.isComplete && builder.size <= maxNodes);
}
