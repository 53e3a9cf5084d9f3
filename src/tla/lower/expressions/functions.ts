import { curried, fieldsOf, formulaOf } from "../../evaluate/functions.js";
import { is, part, type Term, type TermOf } from "../../evaluate/index.js";
import { symmetricTable } from "../../evaluate/symmetry/tables.js";
import { isRecursiveCall, resolve } from "../../evaluate/unfold.js";
import { elementsOf, fromString, tupleDomain, UNSET, type Value } from "../../values/index.js";
import { ALWAYS, type Guarded, not } from "../terms/index.js";
import { storable } from "../values/access.js";
import { byCases, casesOf } from "../values/cases.js";
import { contains } from "../values/described.js";
import { apply, except } from "../values/functions.js";
import { NOTHING, optionsOf, type Symbolic, table } from "../values/symbolic.js";
import { bindAll, choose, split } from "./binders.js";
import type { Frame } from "./frame.js";
import { withValues } from "./keys.js";
import { conditional, meaningOf } from "./names.js";
import { finiteMembers, product } from "./sets.js";

/** A constant or recursive function is evaluated for each value of an integer key with at most this many. */
const MAX_SPLIT = 64;

/** Pairs the elements of an explicit set with values. */
export function entriesOf(keys: Value, values: readonly Symbolic[], { run }: Frame): Map<Value, Guarded<Symbolic>> {
  return new Map(elementsOf(run.heap, keys).map((key, at) => [key, { guard: ALWAYS, value: values[at] as Symbolic }]));
}

export function record(term: TermOf<"record">, frame: Frame): Symbolic {
  const { names, values } = fieldsOf(term.expr.fields, frame.run.heap);
  const fields = values.map((each) => storable(frame.run, frame.value(part(term, each))));
  return table(frame.run, entriesOf(names, fields, frame));
}

/** Returns the domain of a formula. It may be lazy. */
export function keysOf(term: TermOf<"function">, frame: Frame): Symbolic {
  const sets = term.expr.binders.map(({ set }) => (set ? frame.lazy(part(term, set)) : frame.run.failed()));
  return sets.length === 1 ? (sets[0] as Symbolic) : product(tupleDomain(frame.run.heap, sets.length), sets, frame);
}

function bodyAt({ expr: { binders, body }, scope }: TermOf<"function">, key: Symbolic, { run }: Frame): Term {
  return {
    expr: body,
    scope: bindAll(run, scope, binders, binders.length > 1 ? split(run, key, binders.length) : [key]),
  };
}

/** Like `bodyAt`, but fails for a key outside the domain. */
export function checkedBodyAt(formula: TermOf<"function">, key: Symbolic, frame: Frame): Term {
  frame.run.fail(not(contains(frame.run, keysOf(formula, frame), key)));
  return bodyAt(formula, key, frame);
}

export function functionValue(term: TermOf<"function">, frame: Frame): Symbolic {
  const { run } = frame;
  const entries = new Map<Value, Guarded<Symbolic>>();
  finiteMembers(keysOf(term, frame), frame).forEach((guard, key) => {
    const value = run.under(guard, () => frame.value(bodyAt(term, run.constant(key), frame)));
    entries.set(key, { guard, value: storable(run, value) });
  });
  return table(run, entries);
}

export function application(term: TermOf<"apply">, frame: Frame): Symbolic {
  const [chosen, field] = [part(term, term.expr.function), term.expr.key];
  if (frame.context.run.watch?.comparesFields && is(chosen, "choose") && field.kind === "string") {
    const name = fromString(frame.run.heap, field.value);
    return apply(frame.run, choose(chosen, frame, name), frame.run.constant(name));
  }
  const { head, keys } = curried(term, frame.context);
  return applied(
    head,
    keys.map((key) => frame.value(part(term, key))),
    frame,
  );
}

/** Evaluates `term[k][l]…`. A formula is evaluated for its key alone. */
function applied(term: Term, keys: readonly Symbolic[], frame: Frame): Symbolic {
  const { run, context } = frame;
  const formula = formulaOf(term, context);
  if (formula === undefined || run.hasFailed) return keys.reduce((f, key) => apply(run, f, key), frame.value(term));
  const whole = symmetricTable(formula, context);
  if (whole !== UNSET) return keys.reduce((f, key) => apply(run, f, key), run.constant(whole) as Symbolic);
  const [first, ...others] = keys as [Symbolic, ...Symbolic[]];
  const isRecursive = isRecursiveCall(resolve(term, context), context.run);
  const at = (key: Symbolic): Symbolic => {
    const evaluate = (): Symbolic => appliedInside(checkedBodyAt(formula, key, frame), others, frame);
    const limited = () => frame.expressions.recursion.enter(formula.expr, [key, ...others], evaluate);
    return frame.kept(formula, [key, ...others], isRecursive ? limited : evaluate);
  };
  const isSplit = hasFewCases(first) && (isRecursive || context.run.analysis.isFixed(formula));
  return isSplit ? byCases(run, casesOf(run, first), (key) => at(run.constant(key))) : at(first);
}

function hasFewCases(key: Symbolic): boolean {
  return optionsOf(key).every(
    ({ value }) => value.form === "constant" || (value.form === "integer" && value.high - value.low < MAX_SPLIT),
  );
}

function appliedInside(body: Term, keys: readonly Symbolic[], frame: Frame): Symbolic {
  if (keys.length === 0) return frame.value(body);
  if (is(body, "if") || is(body, "case")) return conditional(body, frame, (arm) => appliedInside(arm, keys, frame));
  return is(body, "let") ? appliedInside(meaningOf(body, frame), keys, frame) : applied(body, keys, frame);
}

export function updated(term: TermOf<"except">, frame: Frame): Symbolic {
  let result = frame.value(part(term, term.expr.function));
  for (const { path, old, value: expr } of term.expr.updates) {
    const keys = path.map((key) => frame.value(part(term, key)));
    const from = (before: Symbolic) => frame.value({ expr, scope: withValues(term.scope, [old], [before]) });
    const common = frame.context.run.analysis.of(expr).free.has(old) ? undefined : from(NOTHING);
    result = except(frame.run, result, keys, (before) => common ?? from(before));
  }
  return result;
}
