import type { Doubt } from "../../../core/contracts/remarks/doubt.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { engineOf, interpret } from "../../../core/interpreter/engine.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { isConstrained } from "../../../core/language/constrained-variables.js";
import { asWritten, choiceOf, type Model, mayDeadlock } from "../../../core/language/model.js";
import type { StepsLanguage } from "../../../core/language/stages.js";
import type { Refinement, Type } from "../../../core/model/ir.js";
import type { ExprChoices, RefinedModel } from "../../../core/model/program/atoms.js";
import type { Program } from "../../../core/model/program/program.js";
import { magnitudeOf } from "../../../core/model/values/domain.js";
import { evaluateCompiled } from "../../../speed/compiled-loops.js";
import { type CompileProgramOptions, compileModel } from "../../../speed/compiler/compile.js";
import { compileInduction } from "../../../speed/compiler/induction.js";
import type { Language } from "../../../speed/language.js";
import { symmetryOf } from "../../../speed/symmetry/symmetry-of.js";
import { clocksOf } from "../../advice/clocks.js";
import { findEmptySteps } from "../../advice/empty-steps.js";
import { findOrderedLoops } from "../../advice/sequence-order.js";
import { stepTermsOf } from "../../advice/step-terms.js";
import { findSymmetricTypes } from "../../advice/symmetric-types/symmetric-types.js";
import { rungsOf } from "../../endless/bounded/rungs.js";
import { splitSteps } from "../../endless/bounded/split-steps.js";
import { risingRuleOf } from "../../endless/stamps/rising.js";
import { listVariants } from "../../endless/stamps/variants.js";
import { addMonitors } from "../../linearizable/monitor.js";
import { withMemory, withSeparateReads } from "../../memory/memory.js";
import { findNonAtomicSteps } from "../../memory/non-atomic-steps.js";
import { partialOrders } from "../../reduce/partial-order/partial-order.js";
import { resetDeadLocals } from "../../reduce/reset-locals.js";
import { compileRun, runsOf } from "../../runs/compile-run.js";
import { alwaysInvariants } from "../../shared/always-invariants.js";
import { listComparisons } from "../../shared/comparisons.js";
import { endingOf } from "../../shared/ending.js";
import { withClock } from "../../time/real-now.js";
import { findRefusalOfTime, withRealNow, withTime } from "../../time/time.js";
import { compileGrouping, labelsIn } from "./grouping.js";

const replayPrograms = new WeakMap<Model, Program>();

export const stepsWith = (doubts: readonly Doubt<Model>[]): Language<Model> & StepsLanguage => ({
  name: "steps",
  engine: interpret,
  stages: {
    time: { findRefusal: findRefusalOfTime, rewrite: withTime, withRealNow, withClock },
    memory: { rewrite: withMemory, withSeparateReads, findNonAtomicSteps },
    symmetry: { symmetryOf, findOrderedLoops },
  },
  compile: (model, claims, options?: CompileProgramOptions) => compileModel(programOf(model), claims, options),
  reduce: resetDeadLocals,
  doubts,
  instance: (model) => ({ given: choiceOf(model).constants ?? {} }),
  unbounded,
  comparisons: (model) => listComparisons(asWritten(model)),
  stepTerms: (model) => stepTermsOf(asWritten(model)),
  compiling: {
    replayEngine: (model, claims) =>
      engineOf(
        replayPrograms.getOrInsertComputed(model, () => ({ ...programOf(model), evaluateCompiled })),
        claims,
      ),
    compileInduction: (model, choices: ExprChoices) => compileInduction(programOf(model), choices),
    isPlainRefinement: (model, refined: RefinedModel) => isPlain(refined, model),
  },
  rewriting: { alwaysInvariants, monitor: addMonitors, partialOrders },
  bounding: {
    hasChannels: ({ channels, time }) => channels.length > 0 && !time,
    variants: listVariants,
    risingRule: risingRuleOf,
    rungs: rungsOf,
    splitSteps,
  },
  advising: {
    symmetricTypes: findSymmetricTypes,
    emptySteps: (model) => (model.memory ? [] : findEmptySteps(model)),
    clocks: (model) => (model.memory ? undefined : clocksOf(model)),
    mayDeadlock,
    ending: (model, trace, waits) => {
      const stored = interpret(model, []);
      const engine = stored.withRealNow?.() ?? stored;
      return endingOf(asWritten(engine.model), engine, trace, waits);
    },
  },
  grouping: { compile: compileGrouping, labelsIn },
  runs: { declared: runsOf, compile: compileRun },
});

/** True if a refinement maps only numbers, booleans and literal constants, which release 0.2.0 did correctly. */
function isPlain({ abstract, constants }: Refinement, model: Model): boolean {
  const isScalar = ({ kind }: Type): boolean => kind === "bool" || kind === "int" || kind === "range";
  return (
    abstract.variables.every(
      ({ role, type }) => role.kind === "variable" && isScalar(type.kind === "set" ? type.of : type),
    ) &&
    constants.every(({ value }) => value.kind === "constant" && model.constants[value.index]?.value.kind === "literal")
  );
}

function unbounded(model: Model): Model["variables"] {
  return model.variables.filter(
    (each, slot) => !isInternal(each) && magnitudeOf(each.type) === undefined && !isConstrained(slot, model),
  );
}
