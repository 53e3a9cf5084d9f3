import { present } from "../../core/base/present.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import { eachInitialBranch } from "../../core/interpreter/semantics/initial-states.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { withinWork } from "../../core/interpreter/semantics/work.js";
import type { Model } from "../../core/language/model.js";
import { quoteOnOneLine } from "../../core/language/quote.js";
import { type Constant, typeName, type Variable } from "../../core/model/ir.js";
import { hasSymbolicBound } from "../../core/model/symbolic-bounds.js";
import { toDatum } from "../../core/model/values/datum.js";
import type { Value } from "../../core/model/values/value.js";
import { hasPart } from "../../core/model/visit.js";
import type { Sizes } from "./check/every.js";
import { integersOf, type Problem, type Size } from "./problem.js";
import type { ProofResult, ProofVerdict } from "./result.js";

/* The values of the constants for which verdicts and traces count. */

/** `model` has the symbolic constants. */
export function scopeOf(
  model: Model,
  sizes: Sizes | undefined,
): Pick<ProofResult, "constants" | "derived" | "every" | "scope"> {
  const { slots = [], assumptions = [], derived: ofSets = [] } = model.proof?.sets ?? {};
  const varying = sizes ? varyingConstants(model) : [];
  const constants = model.constants.flatMap((each, index) =>
    varying.includes(each) ? [] : { name: each.name, value: toDatum(present(programOf(model).constants[index])) },
  );
  const derived = [...varying.filter(({ isSymbolic }) => !isSymbolic), ...ofSets].map(({ name, value }) => ({
    name,
    text: quoteOnOneLine(value.span, model),
  }));
  const assumed = [...new Set(assumptions.map(({ span }) => quoteOnOneLine(span, model)))];
  const scope = {
    integers: varying.filter(({ isSymbolic }) => isSymbolic).map(({ name }) => name),
    sets: slots.map((slot) => describeSet(present(model.variables[slot]), model)),
    conditions: [...(sizes?.summary ?? []), ...assumed],
  };
  return {
    constants,
    ...(derived.length > 0 && { derived }),
    every: sizes && { ...sizes.range, conditions: [...sizes.range.conditions, ...assumed] },
    ...((slots.length > 0 || scope.integers.length > 1) && { scope }),
  };
}

function varyingConstants({ constants, definitions }: Model): readonly Constant[] {
  const varying: Constant[] = [];
  for (const constant of constants) {
    const varies = hasPart(constant.value, definitions, (part) =>
      part.kind === "constant"
        ? varying.includes(present(constants[part.index]))
        : part.kind === "domain" && hasSymbolicBound(part.of),
    );
    if (constant.isSymbolic || varies) varying.push(constant);
  }
  return varying;
}

function describeSet({ name, type }: Variable, model: Model) {
  const constants = model.tree.spec.declarations.filter((each) => each.kind === "const");
  const written = constants.find((each) => each.name.text === name)?.type;
  return { name, type: written ? quoteOnOneLine(written.span, model) : typeName(type) };
}

/** Returns a verdict or a counterexample with the values that the constants of `--every` have in its trace. */
export function withSize<Found extends Pick<ProofVerdict, "trace" | "fault">>(
  found: Found,
  size: Size | undefined,
  { problem, sizes }: { readonly problem: Problem; readonly sizes: Sizes | undefined },
): Found & Required<Pick<ProofVerdict, "size">> & Pick<ProofVerdict, "constants"> {
  const { model } = problem.at(size);
  const slots = model.proof?.sets?.slots ?? [];
  const fault = slots.length > 0 ? found.fault?.fault : undefined;
  const values = found.trace?.states[0]?.values ?? (fault && valuesAtInitialFault(fault, model).map(toDatum));
  const sets = slots.flatMap((slot) => {
    const value = values?.[slot];
    return value === undefined ? [] : { name: present(model.variables[slot]).name, value };
  });
  const integers = integersOf(size);
  const isTuple = slots.length > 0 || integers.length > 1;
  return { ...found, size: sizes && size?.[sizes.range.name], ...(isTuple && { constants: [...integers, ...sets] }) };
}

const MAX_INITIAL_WORK = 50_000_000;

/** The trace of an error in the initialisation has no state, but the sets have their values by then. */
function valuesAtInitialFault({ span, message }: Fault, model: Model): readonly Value[] {
  let values: readonly Value[] = [];
  withinWork(MAX_INITIAL_WORK, () =>
    eachInitialBranch(programOf(model), {
      end: () => true,
      fault: (other, frame) => {
        if (other.span.start === span.start && other.message === message) values = frame.values;
        return values.length === 0;
      },
    }),
  );
  return values;
}
