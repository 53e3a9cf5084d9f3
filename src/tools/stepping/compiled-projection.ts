import { CompiledSearch } from "../../check/compiled-search.js";
import { present } from "../../core/base/present.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { TraceStep } from "../../core/contracts/result.js";
import type { ViewChange } from "../../core/contracts/temporal.js";
import { inTimeSlices } from "../../core/contracts/time-slices.js";
import { engineFactoryOf, languageOf } from "../../speed/language.js";
import { isInConstraints } from "../../speed/search/traversal.js";
import { storedEngineOf } from "./engine-of.js";
import { GraphBuilder, stepName } from "./graph-builder.js";
import type { GraphOptions, StateGraph } from "./state-graph.js";

/*
 * Projects the state graph of a compiled search. Compiled code groups the states by the values of the expressions and
 * of everything that marks a node. The interpreter then evaluates one state of each group.
 */

/** A node has one or more groups. Above this many groups per allowed node, the interpreter takes over. */
const GROUPS_PER_NODE = 64;

/** The same for the kinds of steps between groups. */
const MAX_STEPS = 1 << 20;

interface Group {
  /** The first state, and the number of states. */
  readonly first: number;
  states: number;
  isInitial: boolean;
}

/**
 * @throws Unsupported if the compiled engine does not support the spec, if the search hit an error, or if there are too
 * many groups
 */
export async function projectCompiled(
  model: Outline,
  by: readonly string[],
  { maxNodes, signal, workers, threads }: GraphOptions & { readonly maxNodes: number },
): Promise<Pick<StateGraph, "nodes" | "edges" | "states" | "isComplete">> {
  const grouping = languageOf(model).grouping?.compile(model, by, true);
  if (grouping === undefined || "diagnostics" in grouping) throw new Unsupported("these expressions", undefined);
  const { model: copy, parts } = grouping;
  const [language, engine] = [languageOf(copy), storedEngineOf(copy)];
  const { system, stepInvariants } = engine;
  // Compiled views know only the deadlocks without successors.
  if (system.hasCrashes) throw new Unsupported("a spec with crashes", undefined);
  const compiled = language.compile(copy, stepInvariants);
  const stop = (): boolean => signal?.aborted === true;
  const options = { continueAfterViolation: true, retainStates: true, stop, workers: threads && workers, threads };
  const search = new CompiledSearch(engineFactoryOf(copy)(copy, stepInvariants), compiled, options);
  await inTimeSlices(search, () => {});
  const builder = new GraphBuilder({ ...grouping, by });
  if (search.counters.end === "stopped") return builder.graph(false);
  if (search.counters.end !== "exhausted") throw new RangeError("Out of memory: the states do not fit");
  // A state whose steps all end in errors is not a deadlock. Compiled code does not distinguish them.
  if (search.verdicts.faults.length > 0) throw new Unsupported("a spec with errors", undefined);
  // The search finds one such step for each invariant, and the interpreter all states that have one.
  if (search.verdicts.violatingSteps.some((found) => found !== undefined))
    throw new Unsupported("violated step invariants", undefined);

  const steps = new Map<string, ViewChange>();
  const view = search.groupStates(parts, (change) => {
    const { before, after, transition, actor } = change;
    steps.set(`${before} ${after} ${transition} ${actor}`, change);
    return steps.size < MAX_STEPS;
  });
  await inTimeSlices({ advance: (blocks) => view.advance(blocks) && !stop() }, () => {});

  const groups = new Map<number, Group>();
  const maxGroups = maxNodes * GROUPS_PER_NODE;
  for (let state = 0; state < view.states && groups.size <= maxGroups; state++) {
    const key = view.viewOf(state) ?? 0;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { first: state, states: 1, isInitial: state < view.initial });
    else group.states += 1;
  }
  const nodeOf = new Map<number, number>();
  for (const [key, { first, states, isInitial }] of groups) {
    if (builder.size > maxNodes) break;
    const { state } = present(search.path(first).at(-1));
    const isStuck = isInConstraints(state, system) && view.stuck.has(key);
    const isEnd = isStuck && system.mayTerminate(state) !== false;
    nodeOf.set(key, builder.add(state, states, { isInitial, isEnd, isDeadlock: isStuck && !isEnd }));
  }
  /** A step of each transition and actor. */
  const examples = new Map<string, TraceStep>();
  const exampleOf = ({ from, branch, transition, actor }: ViewChange): TraceStep => {
    const key = `${transition} ${actor}`;
    return examples.getOrInsertComputed(key, () =>
      engine.describeStep(present(search.path(from).at(-1)).state, branch),
    );
  };
  for (const change of steps.values()) {
    const [from, to] = [nodeOf.get(change.before), nodeOf.get(change.after)];
    if (from !== undefined && to !== undefined) builder.connect(from, to, stepName(exampleOf(change), engine));
  }
  const isComplete = builder.size <= maxNodes && !stop();
  if (isComplete && (groups.size > maxGroups || steps.size >= MAX_STEPS))
    throw new Unsupported("a projection with too many groups", undefined);
  return builder.graph(isComplete);
}
