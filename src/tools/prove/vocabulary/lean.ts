/*
 * The lean vocabulary has only numbers and conditions at bound names. If a process works through a set of the others,
 * terms like `todo[p] == {}` and `pc[next[p]]` give countless cheap lemmas, which hide the few about `q in todo[p]`.
 */

import { isInternal } from "../../../core/contracts/scopes.js";
import { componentsOf, type Type } from "../../../core/contracts/types.js";
import type { Model } from "../../../core/language/model.js";
import { typeName } from "../../../core/model/ir.js";
import { isNumber, type Term } from "./term.js";

/** Less than that of a quoted condition, an indirection, or a relation of two sets. */
const MAX_COST = 0.19;
const MANY_LABELS = 7;

export function isLeanTerm(term: Term): boolean {
  const isPlain = isNumber(term) || term.type.kind === "bool" || term.type.kind === "symmetric";
  return isPlain && term.cost < MAX_COST && !term.text.endsWith("= {}");
}

/** True if processes with many labels each hold a set of processes. */
export function scansSets({ variables }: Model): boolean {
  const functions = variables
    .filter((each) => !isInternal(each))
    .flatMap(({ type }) => (type.kind === "function" ? type : []));
  const hasSetOf = (key: Type, type: Type): boolean =>
    type.kind === "set" ? typeName(type.of) === typeName(key) : componentsOf(type).some((part) => hasSetOf(key, part));
  return (
    functions.some(({ value }) => value.kind === "variants" && value.variants.length >= MANY_LABELS) &&
    functions.some(({ key, value }) => hasSetOf(key, value))
  );
}
