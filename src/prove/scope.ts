import { present } from "../base/present.js";
import type { Trace } from "../engine/result.js";
import type { Model } from "../steps/model.js";
import { declarationsOf } from "../steps/syntax/visit.js";
import { programOf } from "../typed/interpreter/semantics/program.js";
import { type Constant, typeName, type Variable } from "../typed/ir/ir.js";
import { hasSymbolicBound } from "../typed/ir/symbolic-bounds.js";
import { hasPart } from "../typed/ir/visit.js";
import { toDatum } from "../typed/values/datum.js";
import type { Sizes } from "./check/every.js";
import { quoteOnOneLine } from "./check/restrictions.js";
import type { Problem, Size } from "./problem.js";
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
    text: quoteOnOneLine(value.span, model.source),
  }));
  const assumed = [...new Set(assumptions.map(({ span }) => quoteOnOneLine(span, model.source)))];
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

function describeSet({ name, type }: Variable, { tree, source }: Model) {
  const written = declarationsOf(tree.spec.declarations, "const").find((each) => each.name.text === name)?.type;
  return { name, type: written ? quoteOnOneLine(written.span, source) : typeName(type) };
}

/** Returns a verdict or a counterexample with the values that the constants of `--every` have in its trace. */
export function withSize<Found extends { readonly trace?: Trace | undefined }>(
  found: Found,
  size: Size | undefined,
  { problem, sizes }: { readonly problem: Problem; readonly sizes: Sizes | undefined },
): Found & Required<Pick<ProofVerdict, "size">> & Pick<ProofVerdict, "constants"> {
  const { model } = size ? problem.at(size) : problem;
  const slots = model.proof?.sets?.slots ?? [];
  const sets = slots.flatMap((slot) => {
    const value = found.trace?.states[0]?.values[slot];
    return value === undefined ? [] : { name: present(model.variables[slot]).name, value };
  });
  const integers = Object.entries(size ?? {}).map(([name, value]) => ({ name, value }));
  const isTuple = slots.length > 0 || integers.length > 1;
  return { ...found, size: sizes && size?.[sizes.range.name], ...(isTuple && { constants: [...integers, ...sets] }) };
}
