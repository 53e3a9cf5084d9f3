import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { replaceExprs } from "../../model/replace.js";
import { hasPart } from "../../model/visit.js";
import { membersDependOnSet, refinedSpecUsesSet } from "../errors/proofs.js";
import type { Model } from "../model.js";
import { ConstantError } from "./bounds.js";

/*
 * In a proof for every value of a set, its constant becomes a variable that no step assigns. The variable starts with
 * any value that the `assume`s allow, and the constants that depend on it become definitions. So the behaviours of the
 * model are those of the spec for all these sets, in the encoding and in both engines.
 */

/** @throws ConstantError if a part that has to be constant depends on one of the sets */
export function withSymbolicSets(model: Model, names: readonly string[]): Model {
  const varying = new Set<ir.Constant | undefined>();
  const isVarying = (expr: ir.Expr): boolean =>
    hasPart(expr, model.definitions, (part) => part.kind === "constant" && varying.has(model.constants[part.index]));
  for (const each of model.constants) if (names.includes(each.name) || isVarying(each.value)) varying.add(each);
  for (const { set } of model.processes)
    if (set && isVarying(set)) throw new ConstantError(membersDependOnSet(set.span, names));
  for (const { refinement, span } of model.claims)
    if (refinement?.constants.some(({ value }) => isVarying(value)))
      throw new ConstantError(refinedSpecUsesSet(span, names));

  const constants = model.constants.filter((each) => !varying.has(each));
  const sets = model.constants.filter(({ name }) => names.includes(name));
  const derived = model.constants.filter((each) => varying.has(each) && !sets.includes(each));
  const slotOf = (set: ir.Constant): number => model.variables.length + sets.indexOf(set);
  const read = (constant: ir.Constant, { type, span }: Pick<ir.Expr, "type" | "span"> = constant): ir.Expr => {
    if (sets.includes(constant)) return { kind: "variable", type, span, slot: slotOf(constant) };
    if (constants.includes(constant)) return { kind: "constant", type, span, index: constants.indexOf(constant) };
    const definition = model.definitions.length + derived.indexOf(constant);
    return { kind: "call", type, span, definition, arguments: [] };
  };
  const assumptions = model.assumptions.filter(({ condition }) => isVarying(condition));
  const first = present(sets[0]);
  const changed: Model = {
    ...model,
    constants,
    assumptions: model.assumptions.filter((each) => !assumptions.includes(each)),
    variables: [...model.variables, ...sets.map(variableOf)],
    definitions: [...model.definitions, ...derived.map(definitionOf)],
    // The other initial values may rely on the assumptions.
    initialisations: [
      ...sets.map((set) => initialise(slotOf(set), { kind: "any" }, set)),
      ...assumptions.map((each) => initialise(slotOf(first), keptIf(each.condition, read(first)), each)),
      ...model.initialisations,
    ],
    // An error in a constant counts even if no step reads it.
    init: [...derived.map((each) => discard(read(each))), ...model.init],
    // Their binders have to be constant.
    fairness: [],
    shows: model.shows.filter(({ parameters }) => !parameters.some(({ set }) => isVarying(set))),
    proof: {
      ...present(model.proof),
      sets: { slots: sets.map(slotOf), assumptions, derived, fairness: model.fairness },
    },
  };
  return replaceExprs(changed, "constant", (use) => read(present(model.constants[use.index]), use));
}

function variableOf({ name, type, span }: ir.Constant): ir.Variable {
  return { name, doc: undefined, role: { kind: "variable" }, type, span };
}

function definitionOf({ name, value, span }: ir.Constant): ir.Definition {
  return { name, parameters: [], body: value, doc: undefined, span };
}

function initialise(slot: number, initial: ir.Initial, { span }: Pick<ir.Expr, "span">): ir.Initialisation {
  return { slot, initial, parameter: undefined, span };
}

/** `in {_ in {value}: predicate}` */
function keptIf(predicate: ir.Expr, value: ir.Expr): ir.Initial {
  const node = { type: { kind: "set", of: value.type }, span: predicate.span } as const;
  const binder: ir.Binder = { patterns: [{ kind: "wildcard" }], set: { kind: "set", ...node, elements: [value] } };
  return { kind: "in", set: { kind: "filter", ...node, binder, predicate } };
}

function discard(value: ir.Expr): ir.Statement {
  return { kind: "let", pattern: { kind: "wildcard" }, value, span: value.span };
}
