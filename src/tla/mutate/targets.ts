import { closureOf } from "../../core/base/closure.js";
import type { Definition, Expr, Spec } from "../core.js";
import { bodyOf, childrenOf, reachedFrom } from "../evaluate/index.js";
import { isAboutNextState, nativeNameOf, partsOf } from "../expressions.js";

/** A definition that the initial predicate or the next-state action uses. */
export interface Target {
  /** True if no step uses it. */
  readonly isOfStart: boolean;
  /** True if a change of it could weaken a claim or an assertion, or alter a constraint, the view or the symmetry. */
  readonly isShared: boolean;
  /** The actions that it calls, by their names there. Each has the variables that it assigns, if these are evident. */
  readonly actions: ReadonlyMap<string, readonly string[]>;
  /** The names of the other operators that it calls and that assert something, like `Assert` itself. */
  readonly assertions: ReadonlySet<string>;
}

/** By the name of the module, and then of the definition. */
export type Targets = ReadonlyMap<string, ReadonlyMap<string, Target>>;

/** @param claims the names of the selected claims. Default: all */
export function targetsOf(spec: Spec, claims: readonly string[] | undefined): Targets {
  const system = systemOf(spec);
  const boxed = [...system].flatMap((expr) => (expr.kind === "box" ? expr.action : []));
  const substituted = [...system].flatMap((expr) => (expr.kind === "instance" ? childrenOf(expr).slice(0, -1) : []));
  const steps = reachedFrom([...(spec.next ? [spec.next.expr] : boxed), ...substituted]);
  const shared = sharedIn(spec, claims, system);
  const targets = new Map<string, Map<string, Target>>();
  for (const expr of system) {
    if (expr.kind !== "call" || expr.target.kind !== "definition" || !isAsWritten(expr.target, spec)) continue;
    const { module, span, body } = expr.target;
    const ofModule = targets.getOrInsertComputed(module, () => new Map<string, Target>());
    ofModule.getOrInsertComputed(spec.source.slice(span), () => {
      const parts = [...writtenIn(body)];
      return {
        isOfStart: !steps.has(body),
        isShared: parts.some((part) => shared.has(part)),
        actions: actionsIn(parts),
        assertions: assertionsIn(parts),
      };
    });
  }
  return targets;
}

export function hasAssertions(spec: Spec): boolean {
  return [...systemOf(spec)].some(isAssertion);
}

/** Returns the expressions of the initial predicate and the steps, without the values of constants. */
function systemOf({ specification, init, next }: Spec): ReadonlySet<Expr> {
  const roots = [specification, init, next].flatMap((each) => each?.expr ?? []);
  return closureOf(roots, (expr) => {
    const isValue = expr.kind === "call" && expr.target.kind === "constant" && expr.args.length === 0;
    return isValue || isLiveness(expr) || isAssertion(expr) ? [] : partsOf(expr);
  });
}

function isLiveness(expr: Expr): boolean {
  return expr.kind === "fairness" || ("operator" in expr && ["eventually", "leadsTo"].includes(expr.operator));
}

function isAssertion(expr: Expr): boolean {
  return nativeNameOf(expr) === "Assert";
}

/** False for the copy that an instance makes, and if the configuration has replaced the body. */
function isAsWritten({ isInLet, body, span }: Definition, { source }: Spec): boolean {
  return (
    !isInLet && body.kind !== "instance" && source.fileAt(body.span.start).start === source.fileAt(span.start).start
  );
}

/** Returns the expressions in the text of one. */
function writtenIn(root: Expr): ReadonlySet<Expr> {
  return closureOf([root], (expr) =>
    expr.kind === "let" ? [...childrenOf(expr), ...expr.definitions.map(({ body }) => body)] : childrenOf(expr),
  );
}

/**
 * Returns the expressions that say what is checked. An action in a premise, under `ENABLED` or in `<<A>>_v` only names
 * steps of the system: `[][Ship => paid]_vars` is meant to fail if `Ship` loses a guard. Any other is a requirement.
 * So is an action that the system does not use, like `Bad` in `[][~Bad]_vars`.
 */
function sharedIn(spec: Spec, claims: readonly string[] | undefined, system: ReadonlySet<Expr>): ReadonlySet<Expr> {
  const selected = [...spec.invariants, ...spec.properties].filter(({ name }) => claims?.includes(name) ?? true);
  const { constraints, actionConstraints, postconditions, view, symmetry } = spec;
  const named = [...selected, ...constraints, ...actionConstraints, ...postconditions, view, symmetry];
  const conditions = [...system].filter(isAssertion).flatMap((call) => childrenOf(call).slice(0, 1));
  const roots = [...named.flatMap((each) => each?.expr ?? []), ...conditions.flatMap(calledBy)];
  const seen = { required: new Set<Expr>(), premise: new Set<Expr>() };
  const pending = roots.map((expr) => ({ expr, isPremise: false }));
  for (const { expr, isPremise } of pending) {
    const known = isPremise ? seen.premise : seen.required;
    const isStepOfSystem = isPremise && system.has(expr) && isAction(expr);
    if (known.has(expr) || isStepOfSystem) continue;
    known.add(expr);
    for (const part of partsOf(expr)) pending.push({ expr: part, isPremise: isPremiseIn(expr, part, isPremise) });
  }
  return new Set([...seen.required, ...seen.premise]);
}

/** Returns the bodies of the definitions outside `LET` that an expression calls. */
function calledBy(root: Expr): readonly Expr[] {
  const reached = [...reachedFrom([root])];
  return reached.flatMap((expr) =>
    expr.kind === "call" && expr.target.kind === "definition" && !expr.target.isInLet ? expr.target.body : [],
  );
}

function isPremiseIn(whole: Expr, part: Expr, isWholePremise: boolean): boolean {
  if (whole.kind === "angle" || whole.kind === "fairness") return true;
  if (whole.kind === "if" && part === whole.condition) return true;
  if (whole.kind === "unary" && whole.operator === "enabled") return true;
  const isNegated = whole.kind === "unary" && whole.operator === "not";
  const isAssumed = whole.kind === "binary" && whole.operator === "implies" && part === whole.left;
  return isNegated || isAssumed ? !isWholePremise : isWholePremise;
}

const actionBodies = new WeakMap<Expr, boolean>();

function isActionCall(call: Expr): boolean {
  const body = bodyOf(call);
  return body !== undefined && isAction(body);
}

function isAction(body: Expr): boolean {
  return actionBodies.getOrInsertComputed(body, () => [...outsideEnabled(body)].some(isAboutNextState));
}

function outsideEnabled(root: Expr): ReadonlySet<Expr> {
  return closureOf([root], (expr) => (expr.kind === "unary" && expr.operator === "enabled" ? [] : partsOf(expr)));
}

function actionsIn(parts: readonly Expr[]): Target["actions"] {
  const calls = parts.flatMap((part) => (part.kind === "call" && isActionCall(part) ? part : []));
  return new Map(calls.map((call) => [call.target.name, assignedBy(call)]));
}

function assertionsIn(parts: readonly Expr[]): Target["assertions"] {
  const calls = parts.flatMap((part) => (part.kind === "call" && !isActionCall(part) ? part : []));
  const asserting = calls.filter((call) => [...reachedFrom([{ ...call, args: [] }])].some(isAssertion));
  return new Set(asserting.map(({ target }) => target.name));
}

/** Returns no variable unless each prime of an action is on the left side of an assignment. */
function assignedBy(action: Expr): readonly string[] {
  const parts = [...outsideEnabled(action)];
  const assigned = parts.flatMap((part) => {
    const left = part.kind === "binary" && ["equal", "in"].includes(part.operator) ? part.left : undefined;
    const primed = left?.kind === "unary" && left.operator === "prime" ? left.operand : undefined;
    return primed?.kind === "call" && primed.target.kind === "variable" ? primed.target.name : [];
  });
  const hasInstance = parts.some(({ kind }) => kind === "instance");
  return hasInstance || assigned.length < parts.filter(isAboutNextState).length ? [] : [...new Set(assigned)];
}
