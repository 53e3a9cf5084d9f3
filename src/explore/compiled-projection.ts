import { CompiledSearch } from "../check/compiled-search.js";
import { Unsupported } from "../compiler/abi/unsupported.js";
import { compileModel } from "../compiler/compile.js";
import type { TraceStep } from "../engine/result.js";
import type { ViewChange } from "../engine/temporal.js";
import { inTimeSlices } from "../engine/time-slices.js";
import { interpret } from "../interpreter/engine.js";
import { programOf } from "../interpreter/semantics/program.js";
import type { Model } from "../model/ir.js";
import { isInConstraints } from "../search/traversal.js";
import { present } from "../values/value.js";
import { GraphBuilder, stepName } from "./graph-builder.js";
import { compileGrouping } from "./graph-grouping.js";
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
  model: Model,
  by: readonly string[],
  { maxNodes, signal, workers, threads }: GraphOptions & { readonly maxNodes: number },
): Promise<Pick<StateGraph, "nodes" | "edges" | "states" | "isComplete">> {
  const invariants = model.claims.filter(({ kind }) => kind === "invariant" || kind === "inductive invariant");
  const marks = [...invariants, ...model.constraints].map(({ name }) => name);
  const { model: copy, expressions } = compileGrouping(model, by, [...marks, terminationText(model)]);
  if (copy === undefined) throw new Unsupported("these expressions", undefined);
  const stepInvariants = copy.claims.flatMap(({ kind }, claim) => (kind === "step invariant" ? [claim] : []));
  const compiled = compileModel(programOf(copy), stepInvariants);
  const stop = (): boolean => signal?.aborted === true;
  const options = { continueAfterViolation: true, retainStates: true, stop, workers: threads && workers, threads };
  const search = new CompiledSearch(interpret(copy, stepInvariants), compiled, options);
  await inTimeSlices(search, () => {});
  const claims = [...copy.claims.keys()];
  const builder = new GraphBuilder(interpret(copy, claims), by, expressions.slice(0, by.length));
  if (search.counters.end === "stopped") return builder.graph(false);
  if (search.counters.end !== "exhausted") throw new RangeError("Out of memory: the states do not fit");
  // A state whose steps all end in errors is not a deadlock. Compiled code does not distinguish them.
  if (search.verdicts.faults.length > 0) throw new Unsupported("a spec with errors", undefined);
  // The search finds one such step for each invariant, and the interpreter all states that have one.
  if (search.verdicts.violatingSteps.some((found) => found !== undefined))
    throw new Unsupported("violated step invariants", undefined);

  const steps = new Map<string, ViewChange>();
  const parts = expressions.map((expr) => ({ expr, names: [] }));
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
  const engine = interpret(copy, []);
  const { system } = engine;
  const nodeOf = new Map<number, number>();
  for (const [key, { first, states, isInitial }] of groups) {
    if (builder.size > maxNodes) break;
    const state = search.path(first).at(-1)?.state;
    if (state === undefined) throw new Error("internal error: a state without a path");
    const isStuck = isInConstraints(state, system) && view.stuck.has(key);
    const isEnd = isStuck && system.mayTerminate(state) !== false;
    nodeOf.set(key, builder.add(state, states, { isInitial, isEnd, isDeadlock: isStuck && !isEnd }));
  }
  /** A step of each transition and actor. */
  const examples = new Map<string, TraceStep>();
  const exampleOf = ({ from, branch, transition, actor }: ViewChange): TraceStep => {
    const key = `${transition} ${actor}`;
    const known = examples.get(key) ?? engine.describeStep(present(search.path(from).at(-1)).state, branch);
    examples.set(key, known);
    return known;
  };
  for (const change of steps.values()) {
    const [from, to] = [nodeOf.get(change.before), nodeOf.get(change.after)];
    if (from !== undefined && to !== undefined) builder.connect(from, to, stepName(exampleOf(change), copy));
  }
  const isComplete = builder.size <= maxNodes && !stop();
  if (isComplete && (groups.size > maxGroups || steps.size >= MAX_STEPS))
    throw new Unsupported("a projection with too many groups", undefined);
  return builder.graph(isComplete);
}

/** Returns an expression that is true where a run may stop: `done when` is true, or all processes are at `done`. */
function terminationText({ processes, done, source }: Model): string {
  const condition = done === undefined ? [] : [`(${source.slice(done.span)}\n)`];
  const all = processes.map(({ name, set }) => {
    if (set === undefined) return `${name} at done`;
    return `(forall every_${name} in (${source.slice(set.span)}\n): ${name}(every_${name}) at done)`;
  });
  return [...condition, ...(all.length === 0 ? [] : [`(${all.join(" and ")})`])].join(" or ") || "false";
}
