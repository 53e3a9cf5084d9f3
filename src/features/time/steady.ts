import { present } from "../../core/base/present.js";
import { hasInstants } from "../../core/language/lower/time/instants.js";
import { NOW_SLOT } from "../../core/language/lower/time/lower.js";
import type { Model } from "../../core/language/model.js";
import type { Builder } from "../../core/model/build/terms.js";
import {
  componentsOf,
  type Expr,
  fieldTypesOf,
  type StatementNode,
  type Type,
  unwrapped,
} from "../../core/model/ir.js";
import { slotsWrittenIn } from "../../core/model/program/program.js";
import { allSteps } from "../../core/model/steps.js";
import { childrenOf, hasPart, namesOfBinders, statementsIn, unchecked } from "../../core/model/visit.js";
import type { Actor } from "./counters.js";
import { tieOf } from "./ties.js";

/*
 * A step with `within` that waits for `now >= due` restarts its count if another step moves `due` ahead, even by a
 * fraction of a tick. Whole ticks would miss that. A guard is *steady* if it cannot happen: no other step changes what
 * a comparison reads, or that step stores `now` plus a duration, which moves by whole ticks.
 */

/** With only these, a single read of the state is one fixed instant. `min(range(due))` can move to another one. */
const FIXED: readonly Expr["kind"][] = [
  ...(["variable", "binding", "apply", "field", "element", "require", "check", "call", "tuple", "variant"] as const),
  ...(["arithmetic", "negate", "compare", "equal", "not", "and"] as const),
];

/** `original` has the stores as they are written. */
export function isSteady(guard: Expr, actor: Actor, original: Model): boolean {
  if (guard.kind === "and") return childrenOf(guard).every((each) => isSteady(each, actor, original));
  const parts = evaluatedParts(guard, actor.t);
  const ties = parts.filter(tieOf);
  const reads = parts.flatMap((part) => (part.kind === "variable" && part.slot !== NOW_SLOT ? part : []));
  const ofInstance = parts.flatMap((part) => (isOwnLocal(part, actor) ? childrenOf(part) : []));
  const others = allSteps(original).filter((step) => actor.binders.length > 0 || !isOwnStep(step, actor, original));
  const written = others.flatMap(({ body }) => slotsWrittenIn(body, original));
  if (ties.length === 0) return true;
  if (parts.some(({ kind }) => kind === "at" || kind === "recursiveCall")) return false;
  if (reads.every((read) => ofInstance.includes(read) || !written.includes(read.slot))) return true;
  const [only] = reads;
  const mayChoose = parts.some((part) => !isFixed(part, actor));
  if (only === undefined || reads.length > 1 || ties.length > 1 || mayChoose) return false;
  const stores = others.flatMap(({ body }) => statementsIn(body)).filter((each) => each.kind === "assign");
  return (
    original.variables[only.slot]?.role.kind !== "channel" &&
    stores.every((store) => store.slot !== only.slot || storesOnlyNow(store, original))
  );
}

/** Unlike `allParts`, this lists a definition once for each call. */
function evaluatedParts(expr: Expr, t: Builder): readonly Expr[] {
  const called = expr.kind === "call" ? [present(t.definitions[expr.definition]).body] : [];
  return [expr, ...[...childrenOf(expr), ...called].flatMap((part) => evaluatedParts(part, t))];
}

function isFixed(part: Expr, { t, binders }: Actor): boolean {
  const isOfInstance = (each: Expr): boolean =>
    each.kind === "binding" && namesOfBinders(binders).some(({ number }) => number === each.binding.number);
  const mayChange = (each: Expr) => each.kind === "variable" || (each.kind === "binding" && !isOfInstance(each));
  if (!hasPart(part, t.definitions, mayChange)) return true;
  // A definition can use several parts of its argument.
  if (part.kind === "binding") return componentsOf(unwrapped(part.type)).length === 0;
  return FIXED.includes(part.kind) || (part.kind === "builtin" && ["least", "greatest"].includes(part.name));
}

function isOwnStep(step: object, { stepper }: Actor, { actions, processes }: Model): boolean {
  if (stepper.kind === "action") return step === actions[stepper.action];
  return present(processes[stepper.process]).labels.some((label) => label === step);
}

function isOwnLocal(expr: Expr, { stepper, t }: Actor): boolean {
  if (stepper.kind !== "process" || expr.kind !== "apply" || expr.target.kind !== "variable") return false;
  const { locals, parameter } = present(t.model.processes[stepper.process]);
  const key = unchecked(expr.key);
  return locals.includes(expr.target.slot) && key.kind === "binding" && key.binding.number === parameter?.number;
}

/** True if each instant that the statement changes becomes `none`, or `now` plus a duration. */
function storesOnlyNow(store: StatementNode<"assign">, { source, variables }: Model): boolean {
  const isTarget = (expr: Expr): boolean => source.slice(store.span).startsWith(`${source.slice(expr.span)} :=`);
  const isFresh = (checked: Expr, declared: Type): boolean => {
    const [value, type] = [unchecked(checked), unwrapped(declared)];
    if (!hasInstants(type)) return true;
    const areFresh = (types: readonly Type[]) =>
      childrenOf(value).every((each, at) => isFresh(each, present(types[at])));
    switch (value.kind) {
      case "literal":
        return value.value === null;
      case "variable":
        return value.slot === NOW_SLOT;
      case "arithmetic":
        return isFresh(value.left, type);
      case "if":
        return isFresh(value.then, type) && isFresh(value.else, type);
      case "record":
      case "tuple":
        return areFresh(componentsOf(type));
      case "variant":
        return areFresh(present(fieldTypesOf(type)[value.variant]));
      case "withField": {
        const isRestFresh = isTarget(value.target) || isFresh(value.target, type);
        return isRestFresh && isFresh(value.value, present(componentsOf(type)[value.field]));
      }
      default:
        return false;
    }
  };
  const partAt = (whole: Type, access: (typeof store.path)[number]): Type =>
    present(componentsOf(unwrapped(whole)).at(access.kind === "field" ? access.field : -1));
  return isFresh(store.value, store.path.reduce(partAt, present(variables[store.slot]).type));
}
