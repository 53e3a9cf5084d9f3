import { present } from "../../core/base/present.js";
import type { Assumptions, Fairness, Property, TemporalSemantics } from "../../core/contracts/temporal.js";
import { resultOrFault, type TransitionSystem, type Truth } from "../../core/contracts/transition-system.js";
import { explainClaim } from "../engine/engine.js";
import { decidingParts } from "../engine/explain/predicate.js";
import { oneLine, terminationText } from "../engine/explain/text.js";
import { pathDependentCall } from "../engine/findings.js";
import { hasKeys } from "../engine/identity.js";
import type { Machine, Predicate } from "../engine/machine.js";
import { hashValues, haveSameValues, load, type State } from "../engine/state.js";
import { unfolded } from "../engine/terms.js";
import type { Term } from "../evaluate/index.js";
import { declaredFairnessOf } from "./group-names.js";
import { livenessOf } from "./liveness.js";
import { RecordedSystem } from "./recorded-system.js";

/** The fairness of a TLA+ spec is in `Property.assumptions`. */
const NO_GROUPS: Fairness = {
  groups: [],
  groupsOf: () => [],
  conditions: [],
  actorWhere: (actor) => actor,
  permuteGroup: (group) => group,
};

export function temporalSemantics(machine: Machine, system: TransitionSystem<State>): TemporalSemantics<State> {
  const record = system instanceof RecordedSystem ? system : undefined;
  const liveness = livenessOf(machine);
  const { formulas, atoms } = liveness;
  const evaluate = (code: Predicate, before: State, after?: State): Truth => {
    load(machine, before, after);
    return resultOrFault(code);
  };
  const assumptions: Assumptions = {
    name: machine.spec.specification?.name ?? machine.spec.name,
    conjuncts: liveness.assumed,
    eager: {
      // The assumed groups are evaluated in every state anyway.
      atoms: liveness.enablings.filter((atom) => !atoms.all[atom]?.isOfAssumedGroup),
      isFatal: ({ kind }) => kind === "unassigned" && machine.options.isOmissionAnError === true,
    },
    truthOfActor: (atom, actor) => liveness.actors.truth(atom, actor),
  };
  return {
    steps(state, visit) {
      if (record !== undefined) {
        present(record.stepsOf(state)).every(({ next, branch, actor }) => visit(next, branch, actor));
        return;
      }
      const { actors } = liveness;
      let branch = 0;
      system.successors(state, {
        step: (next) => {
          load(machine, state, next);
          return visit(next, branch++, actors.ofStep());
        },
        fault: () => branch++ >= 0,
      });
    },
    hasSteps: (state) => record === undefined || record.stepsOf(state) !== undefined,
    doubt: record?.doubt,
    ofWalks: {
      hash: ({ values }) => hashValues(values),
      equals: (left, right) => haveSameValues(left.values, right.values),
      actorOf(before, after) {
        load(machine, before, after);
        return liveness.actors.ofStep();
      },
      obstacleTo(claim) {
        const call = pathDependentCall(machine, claim);
        return call && `\`${oneLine(machine.evaluator, call)}\` can have another value when a state repeats`;
      },
    },
    fairness: NO_GROUPS,
    assumed: { formulas, assumptions },
    declaredFairness: () =>
      machine.behaviour?.temporal.map((each) => declaredFairnessOf(machine.evaluator, each)) ?? [],
    fairnessFault: undefined,
    staysInConstraints: machine.options.staysInConstraints,
    hasLoops: hasKeys(machine.spec, machine.options),
    conditionIn: () => false,
    stepInvariant: (claim, before, after) => evaluate(machine.claim(claim), before, after),
    holdsIn: (claim, state) => evaluate(machine.claim(claim), state),
    // A spec with a goal has no other atom.
    atomOf: () => present(atoms.all[0]),
    property: (claim): Property<State> => ({
      ...present(liveness.properties.get(claim)),
      text: claimInWords(machine, claim),
      formulas,
      assumptions,
      atoms: atoms.all,
      isStep: (atom) => present(atoms.all[atom]).isStep,
      truth: (atom, before, after) => record?.truthOf(atom, before) ?? evaluate(atoms.code(atom), before, after),
      permuteAtom: () => undefined,
    }),
    finestFormula: () => undefined,
    explain: (claim, before, after) => explainClaim(machine, claim, before, after),
    decidingParts(part, before, after) {
      load(machine, before, after);
      return decidingParts(machine.evaluator, part as Term);
    },
  };
}

function claimInWords({ claims, evaluator }: Machine, claim: number): string | undefined {
  const [only, other] = present(claims[claim]).conjuncts;
  return only && !other ? terminationText(evaluator, unfolded(evaluator, only.term).expr) : undefined;
}
