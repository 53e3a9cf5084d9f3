import type { Signature } from "../../core/contracts/calls.js";
import {
  type Evaluator,
  Level,
  type Nesting,
  nestingIn,
  parameterNames,
  subactionsOf,
  type Term,
} from "../evaluate/index.js";
import { FALSE } from "../values/index.js";
import { type NamedAction, named } from "./actions.js";
import { calledDefinition } from "./terms.js";

/** Returns the nesting of an instance of an action. Only the whole next-state action has no name of its own yet. */
export function nestingOf({ path }: NamedAction): Nesting {
  return { isWhole: true, isShown: path.length <= 1, isInConjunction: false };
}

/**
 * Sorts the names of a step by preference: the one that a trace shows, those inside it, and those around it. The name
 * of the whole next-state action is the last.
 *
 * @param inner those inside the instance, outermost first
 * @param around those of the instance, innermost first
 */
export function byPreference<T extends { readonly isShown?: boolean }>(inner: readonly T[], around: readonly T[]): T[] {
  const shown = inner.findLastIndex(({ isShown }) => isShown);
  if (shown >= 0) return [...inner.slice(shown), ...inner.slice(0, shown).reverse(), ...around];
  const first = Math.min(1, around.length - 1);
  return [...around.slice(0, first), ...inner, ...around.slice(first)];
}

/** Returns the action and the definitions around it, innermost first. */
export function chainOf(action: NamedAction): readonly NamedAction[] {
  const { outer } = action;
  // `I!Op` has the parameters of the instance, too, and calls `Op` under the same name.
  if (outer?.name === action.name && outer.definition?.body.kind === "instance")
    return chainOf({ ...outer, bindings: [...outer.bindings, ...action.bindings] });
  const isEmpty = outer === undefined || (outer.definition === undefined && outer.bindings.length === 0);
  return isEmpty ? [action] : [action, ...chainOf(outer)];
}

/** Returns the parameters whose arguments are values, in the order of `NamedAction.arguments`. */
export function parametersOf({ definition, call }: NamedAction): readonly string[] {
  return (definition ? parameterNames(definition) : []).filter((_, at) => call?.args[at]?.kind !== "lambda");
}

interface Name {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly isShown?: boolean;
}

/** Finds in the text the names that the branches of an instance can have. */
export function signaturesOf(evaluator: Evaluator, instance: NamedAction): readonly (readonly Signature[])[] {
  const nameOf = (action: NamedAction): Name => ({ name: action.name, parameters: parametersOf(action) });
  const isAction = (term: Term): boolean => evaluator.level(term) >= Level.action;
  const leaves = new Map<readonly Name[], Set<string>>();
  const [open, done] = [new Set<object>(), new Map<readonly Name[], Set<object>>()];
  const visit = (term: Term, inner: readonly Name[], bound: readonly string[], nesting: Nesting): void => {
    const { expr } = term;
    const inside = nestingIn(term, nesting, isAction);
    const names = expr.kind === "exists" || expr.kind === "forall" ? expr.binders.flatMap((each) => each.names) : [];
    const scope = term.scope.with(names.map((name) => [name, { kind: "value", value: FALSE }]));
    const chosen = expr.kind === "exists" ? [...bound, ...names.map(({ name }) => name)] : bound;
    const parts = subactionsOf(expr)
      .map((part) => ({ expr: part, scope }))
      .filter(isAction);
    for (const part of parts) visit(part, inner, chosen, inside);
    if (parts.length > 0) return;
    // A part of a step has no name, so one visit of each call finds all that it binds.
    const entered = nesting.isWhole ? open : done.getOrInsertComputed(inner, () => new Set<object>());
    const key = nesting.isWhole ? (calledDefinition(term) ?? expr) : expr;
    const body = entered.has(key) ? undefined : evaluator.unfold(term);
    if (body === undefined || body.expr.kind === "native") {
      const all = leaves.getOrInsertComputed(inner, () => new Set<string>());
      for (const name of bound) all.add(name);
      return;
    }
    const isNamed = nesting.isWhole && calledDefinition(term) !== undefined && !isCallOf(instance, term);
    const own = isNamed ? [...inner, { ...nameOf(named({ ...instance, term })), isShown: nesting.isShown }] : inner;
    entered.add(key);
    visit(body, own, bound, inside);
    if (entered === open) open.delete(key);
  };
  visit(instance.term, [], [], nestingOf(instance));
  const around = chainOf(instance);
  return [...leaves].map(([inner, bound]) => {
    const chain = byPreference(inner, around.map(nameOf));
    const outside = around.flatMap(({ bindings }) => bindings.map(({ name }) => name));
    const all = new Set([...bound, ...outside, ...chain.flatMap(({ parameters }) => parameters)]);
    return chain.map(({ name, parameters }) => ({
      name,
      parameters: parameters.map((each) => ({ name: each })),
      choices: [...all].flatMap((each) => (parameters.includes(each) ? [] : [{ name: each }])),
    }));
  });
}

/** True if the term is the call from which an instance has its name. */
export function isCallOf({ call }: NamedAction, { expr }: Term): boolean {
  return call === expr;
}
