/* Compares Everystep with the machine. No other file of this folder uses the source. */
import { deepStrictEqual, ok } from "node:assert";
import { checkClaims } from "../../../../src/check/check-claims.js";
import type { CheckOptions } from "../../../../src/check/options.js";
import { type Datum, partsOf } from "../../../../src/core/contracts/datum.js";
import type { TransitionSystem } from "../../../../src/core/contracts/transition-system.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { modelOf, onlyInitial, successorsOf } from "../../../support/spec.js";
import { explore, extraTraceOf, graphOf, type Node } from "./graph.js";
import { Machine, present } from "./machine.js";
import { MAX_STATES, type Sample } from "./sample.js";

const VISIBLE = ["x", "y", "f", "o", "r", "g", "c", "P.at", "P.v", "Q.at", "Q.v"];

function leavesOf(datum: Datum): readonly unknown[] {
  if (datum === null || typeof datum !== "object" || "string" in datum) return [datum];
  return "variant" in datum ? [datum.variant] : partsOf(datum).flatMap(leavesOf);
}

function mayStep<S>(system: TransitionSystem<S>, state: S): boolean {
  let isEnabled = false;
  const stop = () => {
    isEnabled = true;
    return false;
  };
  system.successors(state, { omitsCrashes: true, step: stop, fault: stop });
  return isEnabled;
}

function graphOfSpec(model: Model): readonly Node[] | undefined {
  const engine = interpret(model, [0]);
  const { system, variables } = engine;
  const slots = VISIBLE.map((name) => variables.findIndex((each) => each.name === name)).filter((slot) => slot >= 0);
  const initial = onlyInitial(engine);
  const keyOf = (state: typeof initial) => JSON.stringify(engine.values(state));
  return explore(initial, keyOf, 100 * MAX_STATES, (state, indexOf): Node => {
    const values = engine.values(state);
    const view = [...slots.flatMap((slot) => leavesOf(values[slot] ?? null)), system.invariant(0, state)].join(" ");
    if (model.constraints.some((_, index) => system.constraint(index, state) !== true))
      return { view, next: [], event: "cut" };
    const branches = successorsOf(engine, state);
    const next = branches.flatMap((branch) => (branch.state === undefined ? [] : [indexOf(branch.state)]));
    const isStuck = system.hasCrashes ? !mayStep(system, state) : branches.length === 0;
    if (isStuck && !system.mayTerminate(state)) return { view, next, event: "deadlock" };
    return { view, next, event: next.length < branches.length ? "error" : undefined };
  });
}

/** The spec has each trace of the machine. It has others only because a choice may bind later. */
function compareTraces({ program, nodes }: Sample, ofSpec: readonly Node[]): void {
  const columns = [...VISIBLE, "flushed"].join(" ");
  const lost = extraTraceOf(nodes, ofSpec);
  ok(lost === undefined, `only the machine has this trace of ${columns}:\n${lost}`);
  if (extraTraceOf(ofSpec, nodes) === undefined) return;
  const added = extraTraceOf(ofSpec, present(graphOf(new Machine(program, { mayChooseLate: true }), Infinity)));
  ok(added === undefined, `only the spec has this trace of ${columns}:\n${added}`);
}

/** Returns the number of states. */
async function compareVerdicts({ claims, nodes }: Sample, model: Model, options: CheckOptions): Promise<number> {
  const result = await checkClaims(model, { continue: true, ...options });
  const failures = result.claims.filter(({ status }) => status === "fails").map(({ name }) => name);
  const has = (event: Node["event"]) => nodes.some((node) => node.event === event);
  const violated = claims.filter(({ isViolated }) => isViolated).map(({ name }) => name);
  deepStrictEqual(
    { options, failures, hasError: result.faults.length > 0 },
    { options, failures: has("deadlock") ? ["deadlock", ...violated] : violated, hasError: has("error") },
  );
  if (has("cut")) ok(!result.claims.some(({ status }) => status === "holds"), "a claim holds despite the bound");
  return result.counts.states;
}

/** True for the only refusal that the generator does not avoid: a local is assigned twice around one access. */
export function hidesLocal({ text }: Sample): boolean {
  return compile(text, { model: "machine" }).diagnostics.some(({ code }) => code === "E0534");
}

/** Throws if the spec and the machine differ. With `isThorough`, the compiled engine and the reductions run too. */
export async function compare(sample: Sample, isThorough: boolean): Promise<void> {
  const model = modelOf(sample.text, "machine");
  const nodes = graphOfSpec(model);
  ok(nodes !== undefined, "the spec has too many states");
  compareTraces(sample, nodes);
  if (!isThorough) return;
  const states = await compareVerdicts(sample, model, { engine: "generated", symmetry: false });
  deepStrictEqual({ states }, { states: nodes.filter(({ event }) => event !== "cut").length });
  await compareVerdicts(sample, model, { reduce: true });
}
