import { present } from "../../core/base/present.js";
import type { Engine, Symmetry } from "../../core/contracts/engine.js";
import { type Formula, Formulas } from "../../core/contracts/ltl.js";
import type { FairGroup, RefinementMapping, TemporalSemantics } from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import { VisitedSet } from "../../core/search/visited-set.js";
import { announceViolation, type Outcome } from "../../core/verdict/claim-outcome.js";
import { unconfirmed } from "../../core/verdict/confirm.js";
import { refute } from "../liveness/refute.js";
import { starvedGroups } from "../liveness/starvation.js";
import type { StateGraph } from "../liveness/state-graph.js";
import { withIdleActors } from "../outcome/idle-actors.js";
import type { AbstractSteps } from "../outcome/search-result.js";
import { confirmBehaviour, starvedBy } from "./confirm-lasso.js";
import { MappedFairness } from "./mapped-fairness.js";
import { lassoTrace } from "./properties.js";
import { isFault, type RefinementCheck } from "./refinement.js";
import { withReceptions } from "./shown-lasso.js";

/**
 * Returns a fair behaviour that maps to an unfair one. The fairness of the abstract spec is checked as a property.
 *
 * @param compiled computes the mapped states by compiled code
 */
export function* checkAbstractFairness<S>(
  check: RefinementCheck<S>,
  engine: Engine<S>,
  graph: StateGraph<S>,
  semantics: TemporalSemantics<S>,
  compiled: AbstractSteps | undefined,
): TimeSliced<Outcome | undefined> {
  const { mapping } = check;
  const { fairness } = semantics;
  const steps = compiled ?? interpretedSteps(mapping, graph);
  const firstPass = new MappedFairness(mapping, steps, graph);
  const isStarved = (yield* starvedGroups(graph, fairness, firstPass)).size > 0;
  const needsAllStates = mapping.spec.conditions().length > 0 || firstPass.fairness.loss !== undefined;
  if (!isStarved && firstPass.fault === undefined && !needsAllStates) return undefined;
  // Groups are numbered as they are found, and the first one that is starved is reported.
  const mappedFairness = new MappedFairness(mapping, steps, graph);
  yield* mappedFairness.findAllGroups();
  if (mappedFairness.fault !== undefined) {
    const reason = `the fairness of ${check.name} cannot be evaluated: ${mappedFairness.fault.message}`;
    return { status: "undecided", reason };
  }
  const starved = isStarved ? yield* starvedGroups(graph, fairness, mappedFairness) : new Set<number>();
  const formulas = new Formulas();
  const onFairCycle = (): void => announceViolation(engine, check.claim);
  for (const { name, formula, reason } of demandsOf(mappedFairness, starved, formulas)) {
    const found = yield* refute(formula, formulas, graph, fairness, mappedFairness, "", { onFairCycle });
    if (found === undefined) continue;
    announceViolation(engine, check.claim);
    const lasso = withReceptions(found, graph, engine.system, semantics);
    const path = lasso.states.map((number) => ({ state: graph.state(number), branch: 0 }));
    const trace = check.withMappedStates(yield* lassoTrace(lasso, engine, fairness, graph), path);
    if (graph.isCompiled) {
      yield* confirmBehaviour(lasso, graph, engine.system, engine.temporal());
      const loop = path.slice(lasso.start).map(({ state }) => state);
      yield* confirmStarved(name, loop, mapping);
    }
    const explained = withIdleActors(trace, engine, (at) => present(path[at]).state);
    return { status: "fails", trace: explained, reason: `${check.name} ${reason}` };
  }
  return undefined;
}

/** Lists the starved groups, and then all messages. `reason` follows the name of the abstract spec. */
function* demandsOf<S>(mapped: MappedFairness<S>, starved: ReadonlySet<number>, formulas: Formulas) {
  for (const [group, { strength, name }] of mapped.groups.entries()) {
    if (!starved.has(group)) continue;
    const possible = strength === "weak" ? "stays enabled for ever" : "is enabled infinitely often";
    const how = strength === "weak" ? "weakly" : "strongly";
    const violation = `The mapped behaviour is not: a step of it ${possible}, and none is taken`;
    const reason = `is ${how} fair to ${name}. ${violation}`;
    yield { name, formula: fairnessFormula(group, strength, formulas), reason };
  }
  for (const [message, { channel, name }] of mapped.fairness.loss?.messages.entries() ?? []) {
    const violation = `The mapped behaviour loses ${name} infinitely often, and eventually never receives it`;
    const reason = `has fair loss in ${channel}. ${violation}`;
    yield { name, formula: fairLossFormula(mapped.atomsOf(message), formulas), reason };
  }
}

export function fairLossFormula(atoms: { lost: number; received: number }, formulas: Formulas): Formula {
  const often = (atom: number): Formula => formulas.always(formulas.eventually(formulas.literal("step", atom)));
  return formulas.implies(often(atoms.lost), often(atoms.received));
}

/** Throws unless the mapped states of a loop are unfair to the abstract group or message with this name. */
function* confirmStarved<S>(name: string, loop: readonly S[], mapping: RefinementMapping<S>): TimeSliced<void> {
  const mapped = loop.map((state) => mapping.mapped(state)).filter((state): state is S => !isFault(state));
  if (mapped.length < loop.length) return;
  const starved = yield* starvedBy(mapped, mapping.engine.system, mapping.engine.temporal());
  if (!starved.some((group) => group.name === name)) throw unconfirmed(`that a mapped loop is unfair to ${name}`);
}

/** Returns the formula that a behaviour is fair to a group, over the predicates of `MappedFairness`. */
export function fairnessFormula(group: number, strength: FairGroup["strength"], formulas: Formulas): Formula {
  const enabled = formulas.literal("state", group);
  const taken = formulas.eventually(formulas.literal("step", group));
  return strength === "weak"
    ? formulas.always(formulas.eventually(formulas.or(formulas.not(enabled), formulas.literal("step", group))))
    : formulas.implies(formulas.always(formulas.eventually(enabled)), formulas.always(taken));
}

export function interpretedSteps<S>(
  mapping: RefinementMapping<S>,
  graph: StateGraph<S>,
  symmetry?: Symmetry<S>,
): AbstractSteps {
  const semantics = mapping.engine.temporal();
  const store = new VisitedSet(mapping.engine.system);
  const add = (mapped: S | Fault): number => (isFault(mapped) ? 0 : store.add(mapped, 0, 0) + 1);
  const numbers = new Uint32Array(graph.states);
  return {
    conditionIn(number, condition, successor) {
      const truth = semantics.conditionIn(store.state(number - 1), condition, store.state(successor - 1));
      return typeof truth === "boolean" ? truth : undefined;
    },
    numberOf(state) {
      numbers[state] ||= add(mapping.mapped(graph.state(state)));
      return numbers[state];
    },
    numberOfPermuted: (state, by) => add(mapping.mapped(present(symmetry).permute(graph.state(state), by))),
    stepsOf(number) {
      const steps: number[] = [];
      semantics.steps(store.state(number - 1), (next, _, actor) => steps.push(add(next), actor) > 0);
      return steps;
    },
  };
}
