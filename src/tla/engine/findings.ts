import { present } from "../../core/base/present.js";
import type { Warning } from "../../core/base/warning.js";
import { findingOn } from "../../core/contracts/finding.js";
import { listRemarks, type Remark, subjectOf } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { ExprNode, Named } from "../core.js";
import { bodyOf, nativeNameOf, reachedFrom, searchedIn, type Term } from "../evaluate/index.js";
import { nativeOf, UNREAD_WRITE } from "../library/index.js";
import { CONSTANT_KEYS, STABLE_KEYS } from "./effects.js";
import { levelBoundOf } from "./level-bounds.js";
import type { Machine } from "./machine.js";

/** Adapts the findings of a check to TLA+, and adds the warnings of the evaluator. */
export function findingsOf(machine: Machine, result: CheckResult): readonly Remark[] {
  const { instances, transitions } = machine;
  const adapted = listRemarks("finding", result).flatMap((finding): Remark[] => {
    // A reset may have hidden its only change.
    if (finding.code === "step changes nothing" && machine.options.resets !== undefined) return [];
    const { code, span, details } = finding;
    if (code !== "step never taken" && code !== "step changes nothing") return [finding];
    const step = subjectOf(finding);
    const isPart = instances.some(
      ({ transition, path }) => transitions[transition]?.name !== step && path.includes(step),
    );
    if (!isPart) return [finding];
    const name = `an unnamed disjunct of ${step}`;
    return [details?.isOfAlgorithm ? { ...finding, details: { ...details, name } } : findingOn(code, { name, span })];
  });
  const warnings = [...machine.effects.warnings.values()].sort((one, other) => one.span.start - other.span.start);
  return [...adapted, ...warnings.map(findingOf)];
}

function findingOf({ span, message, omission }: Warning): Remark {
  if (omission === undefined) return findingOn("update outside domain", { name: "EXCEPT", message, span });
  return findingOn("fair action omits variables", {
    name: omission.action,
    message,
    span,
    details: { unassigned: omission.variables },
  });
}

/**
 * Returns the calls of operators with an effect that a search can evaluate. Threads have neither the registers nor the
 * level of a state, and a batch may be evaluated twice. So compiled code stops before them (packed/effect-gate.ts).
 */
export function effectsInSearch(machine: Machine): readonly ExprNode<"call">[] {
  const { behaviour, spec } = machine;
  if (behaviour === undefined) return [];
  return effectsIn(searchedIn(spec), machine);
}

function effectsIn(named: readonly (Named | undefined)[], { evaluator }: Machine): readonly ExprNode<"call">[] {
  const roots = named.flatMap((each) => each?.expr ?? []).filter((expr) => evaluator.hasEffect(evaluator.term(expr)));
  return [...reachedFrom(roots)].filter((expr): expr is ExprNode<"call"> => {
    const body = bodyOf(expr);
    return body?.kind === "native" && nativeOf(body.module, body.name)?.hasEffect === true;
  });
}

/** Returns a call in the search whose result, or that of a later call, can differ if it is evaluated again. */
export function unrepeatableCall(machine: Machine): ExprNode<"call"> | undefined {
  return effectsInSearch(machine).find((call) => !isUnobserved(call));
}

/** False if no call in the search can read a count, such as `TLCGet("distinct")`. */
export function mayReadCounts(machine: Machine): boolean {
  return effectsInSearch(machine).some(({ args: [key] }) =>
    key?.kind === "string" ? !STABLE_KEYS.includes(key.value) : key?.kind !== "integer",
  );
}

/** Returns a call in the steps, the fairness or a claim whose result depends on more than the variables. */
export function pathDependentCall(machine: Machine, claim?: number): ExprNode<"call"> | undefined {
  const { spec, evaluator, behaviour, claims } = machine;
  const { next, temporal } = present(behaviour);
  const { name, conjuncts = [] } = claim === undefined ? {} : present(claims[claim]);
  const hasEffect = ({ term }: { readonly term: Term }): boolean => evaluator.hasEffect(term);
  const named = [
    ...([next, ...temporal].some(hasEffect) ? [spec.specification, spec.next] : []),
    ...(conjuncts.some(hasEffect) ? [...spec.invariants, ...spec.properties].filter((each) => each.name === name) : []),
  ];
  return effectsIn(named, machine).find((call) => !isUnobserved(call) && !hasFixedResult(call));
}

function hasFixedResult({ target: { name }, args: [key] }: ExprNode<"call">): boolean {
  if (/(^|!)TLCGet$/.test(name)) return key?.kind === "string" && CONSTANT_KEYS.includes(key.value);
  return /(^|!)TLCSet$/.test(name);
}

/** True if it matters when and how often the constraints of a state are evaluated. */
export function hasVolatileConstraints(machine: Machine): boolean {
  const { spec, evaluator, options } = machine;
  const keysIn = (named: readonly Named[]) =>
    effectsIn(named, machine)
      .filter((call) => !isUnobserved(call))
      .map(({ args: [key] }) => (key?.kind === "string" ? key.value : ""));
  // An action constraint runs only on steps to states inside.
  if (spec.constraints.length > 0 && keysIn(spec.actionConstraints).some((key) => !STABLE_KEYS.includes(key)))
    return true;
  // Only a breadth-first search finds a state at its least level first.
  const isDecidedAtOnce = ({ expr }: Named) => !options.isNewestFirst && levelBoundOf(evaluator, evaluator.term(expr));
  return spec.constraints.some(
    (each) => keysIn([each]).some((key) => !CONSTANT_KEYS.includes(key)) && !isDecidedAtOnce(each),
  );
}

/** True under `-generate` if constraints have effects. The interpreter evaluates them only for a checked successor. */
export function defersConstraints(machine: Machine): boolean {
  const { input, constraints, actionConstraints } = machine.spec;
  if (input.additions?.config?.mode !== "generate") return false;
  const effects = effectsIn([...constraints, ...actionConstraints], machine);
  return effects.some(({ args: [key] }) => key?.kind !== "string" || !STABLE_KEYS.includes(key.value));
}

/** Returns an effect of the constraints if they are volatile. */
export function volatileCall(machine: Machine): ExprNode<"call"> | undefined {
  const { constraints, actionConstraints } = machine.spec;
  if (!hasVolatileConstraints(machine)) return undefined;
  return effectsIn([...constraints, ...actionConstraints], machine).find((call) => !isUnobserved(call));
}

/** Returns a `TLCGet("level")` of the constraints. */
export function levelCall(machine: Machine): ExprNode<"call"> | undefined {
  return effectsIn(machine.spec.constraints, machine).find(
    ({ args: [key] }) => key?.kind === "string" && key.value === "level",
  );
}

/** True if no evaluation can tell whether the call took place. */
function isUnobserved(call: ExprNode<"call">): boolean {
  return isPrint(call) || nativeNameOf(call) === UNREAD_WRITE;
}

export function isPrint({ target }: ExprNode<"call">): boolean {
  return /(^|!)PrintT?$/.test(target.name);
}
