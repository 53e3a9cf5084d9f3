/*
 * Compares a checker with the interpreter. Their state graphs have to be bisimilar, with the same process taking each
 * step. Then `check` has to give the interpreter's verdicts on assertions, deadlock and termination.
 */

import type * as Tla from "../../../../src/features/assembly/tla/index.js";
import type * as Library from "../../../../src/index.js";
import { type Sample, samplesOf } from "./generator.js";
import { bisimulationClasses, explore, hasFairCycle, type Node } from "./graph.js";
import { FailedAssertion, initialStates, instancesOf, type State, successors } from "./interpreter.js";
import { hasRepeats } from "./labels.js";
import { printModule } from "./print.js";
import type { Algorithm } from "./tree.js";
import { Views } from "./views.js";

export type Checker = Pick<typeof Library, "check" | "createStepper"> & Pick<typeof Tla, "compileTla">;

export interface Outcome {
  readonly kind: "same" | "refused" | "accepted without a meaning" | "error" | "other states" | "other verdict";
  /** The verdict, or what differs. */
  readonly detail: string;
}

const [MIN_STATES, MAX_STATES] = [6, 120];
/** Dead variables can split a state of the interpreter into several. */
const MAX_TRANSLATED = 10 * MAX_STATES;
const ASSERTION = "an assertion fails";

export function interpret(algorithm: Algorithm): Node<State>[] | undefined {
  const expand = (state: State) => {
    try {
      return state.stacks.map((_, instance) => successors(algorithm, state, instance));
    } catch (error) {
      if (error instanceof FailedAssertion) return ASSERTION;
      throw error;
    }
  };
  return explore(initialStates(algorithm), expand, MAX_STATES);
}

/** Returns the first algorithm of a seed whose graph is neither trivial nor large. */
export function draw(seed: number): Sample & { graph: Node<State>[] } {
  for (const next = samplesOf(seed); ;) {
    const sample = next();
    const graph = interpret(sample.algorithm);
    if (graph && graph.filter(({ isInitial }) => !isInitial).length >= MIN_STATES) return { ...sample, graph };
  }
}

function verdictOf(algorithm: Algorithm, graph: readonly Node<State>[]): string {
  if (graph.some(({ error }) => error !== undefined)) return ASSERTION;
  const running = graph.filter(({ state }) => state.stacks.some(([frame]) => frame?.label !== "Done"));
  if (running.some(({ steps }) => steps.flat().length === 0)) return "deadlock fails";
  const fairness = instancesOf(algorithm).map(({ process }) => process.fairness);
  return hasFairCycle(running, fairness) ? "Termination fails" : "holds";
}

export async function compare(
  checker: Checker,
  { algorithm, syntax, graph }: ReturnType<typeof draw>,
): Promise<Outcome> {
  const text = printModule(algorithm, syntax);
  const selves = instancesOf(algorithm).map(({ self }) => self);
  let expected = verdictOf(algorithm, graph);
  // A translation need not define `Termination` if a process is an endless loop.
  const isEndless = algorithm.processes.some(
    ({ body: [first] }) => first?.kind === "while" && first.test.kind === "literal",
  );
  if (isEndless && expected === "Termination fails") expected = "holds";
  const hasUnset = algorithm.procedures.some(({ parameters, hasDefaults }) => parameters.length > 0 && !hasDefaults);
  const config = [
    "SPECIFICATION Spec",
    hasUnset ? "CONSTANT defaultInitValue = defaultInitValue" : "",
    expected === ASSERTION ? "CHECK_DEADLOCK FALSE" : "",
    !isEndless && ["holds", "Termination fails"].includes(expected) ? "PROPERTY Termination" : "",
  ].join("\n");
  const { model, diagnostics } = checker.compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: config } });
  if (model === undefined) {
    const error = diagnostics.find(({ severity }) => severity === "error");
    return { kind: "refused", detail: `${error?.code}: ${error?.message}` };
  }
  const { status, faults, claims } = await checker.check(model, { engine: "reference", maxStates: MAX_TRANSLATED });
  const fault = faults[0]?.fault;
  if (fault !== undefined && fault.kind !== "assert") return { kind: "error", detail: fault.message };
  if (hasRepeats(selves)) return { kind: "accepted without a meaning", detail: `the identifiers are ${selves}` };

  const stepper = checker.createStepper(model);
  const expand = (state: Library.StepperState) => {
    // The stuttering step after termination belongs to no process.
    const steps = stepper.steps(state).filter(({ step }) => step.process !== undefined);
    const error = steps.find((step) => step.fault !== undefined)?.fault;
    if (error !== undefined) return error.kind === "assert" ? ASSERTION : error.message;
    return selves.map((self) =>
      steps.filter(({ step }) => (step.process?.self ?? self) === self).flatMap((step) => step.state ?? []),
    );
  };
  const translated = explore(stepper.initialStates(), expand, MAX_TRANSLATED);
  if (translated === undefined) return { kind: "other states", detail: "the translation has far more states" };
  const views = new Views(
    algorithm,
    stepper.variables.map(({ name }) => name),
  );
  const difference = differenceOf(
    new Map(graph.map((node) => [node, `${views.ofInterpreter(node.state)} ${node.error ?? ""}`])),
    new Map(translated.map((node) => [node, `${views.ofTranslation(node.state.values)} ${node.error ?? ""}`])),
  );
  if (difference !== undefined) return { kind: "other states", detail: difference };

  const failed = claims.find((claim) => claim.status === "fails");
  const found = fault ? ASSERTION : failed ? `${failed.name} fails` : status;
  return found === expected
    ? { kind: "same", detail: found }
    : { kind: "other verdict", detail: `${found}, and not: ${expected}` };
}

type Viewed = ReadonlyMap<Node<unknown>, string>;

function differenceOf(interpreted: Viewed, translated: Viewed): string | undefined {
  const classes = bisimulationClasses(new Map([...interpreted, ...translated]));
  const starts = (graph: Viewed) =>
    [...new Set([...graph.keys()].filter(({ isInitial }) => isInitial).map((node) => classes.get(node)))].sort().join();
  if (starts(interpreted) === starts(translated)) return undefined;
  const lines = (graph: Viewed) =>
    [...graph].flatMap(([node, view]) => [
      ...(node.isInitial ? [`initially ${view}`] : []),
      ...node.steps.flat().map((next) => `${view} → ${graph.get(next)}`),
    ]);
  const [ours, theirs] = [lines(interpreted), lines(translated)];
  const only = (these: string[], others: string[]) => these.find((line) => !others.includes(line)) ?? "no single step";
  return `only interpreted: ${only(ours, theirs)}\nonly translated: ${only(theirs, ours)}`;
}
