import type { BinaryOperator, Binder, Expr, UnaryOperator } from "../core.js";
import { equal, UNSET, type Value } from "../values/index.js";
import { composes, enabled } from "./actions.js";
import { loops } from "./binders.js";
import { withAllBranches } from "./choices.js";
import { keptTruth, truth, value } from "./compile.js";
import { type Code, type Context, failing, located, type Test } from "./context.js";
import { inclusion, membership } from "./membership/membership.js";
import { underPrime } from "./names.js";
import { comparison, isComparison } from "./natives.js";
import { logged } from "./reads.js";
import { is, part, type Scope, type Term, type TermOf } from "./scope.js";
import { testLoop } from "./symmetry/eager-loops.js";
import { placeOf, primed, resolve } from "./unfold.js";

/* The operators whose value is a Boolean. */

const UNARY: ReadonlySet<UnaryOperator> = new Set(["not", "unchanged", "enabled", "always", "eventually"]);
const OF_SETS: ReadonlySet<BinaryOperator> = new Set(["union", "intersection", "difference", "functionSet"]);
const KINDS = new Set(["and", "or", "forall", "exists", "box", "angle", "fairness"]);

export function isLogical({ expr }: Term): boolean {
  if (expr.kind === "unary") return UNARY.has(expr.operator);
  if (expr.kind === "binary") return !OF_SETS.has(expr.operator);
  return KINDS.has(expr.kind) || isComparison(expr);
}

function temporal({ expr }: Term): Test {
  return failing("type", expr.span, "a temporal formula has no value in one state or step");
}

export function logical(term: Term, context: Context): Test {
  const choice = withAllBranches(term, context.run);
  if (choice !== undefined) return logical(choice, context);
  const { expr, scope } = term;
  const of = (each: Expr): Test => truth(part(term, each), context);
  const holdsForAll = (binders: readonly Binder[], body: (inner: Scope) => Test): Test =>
    loops(binders, term, context, body, testLoop(term));
  switch (expr.kind) {
    case "and":
      return all(expr.items.map(of));
    case "or":
      return any(expr.items.map(of));
    case "forall":
      return holdsForAll(expr.binders, (inner) => keptTruth({ expr: expr.body, scope: inner }, context));
    case "exists":
      return not(holdsForAll(expr.binders, (inner) => not(keptTruth({ expr: expr.body, scope: inner }, context))));
    case "box": {
      const isUnchanged = unchanged(part(term, expr.subscript), context);
      return any([isUnchanged, of(expr.action)]);
    }
    case "angle":
      return all([not(unchanged(part(term, expr.subscript), context)), of(expr.action)]);
    case "unary":
      if (expr.operator === "not") return not(of(expr.operand));
      if (expr.operator === "enabled") return enabled(part(term, expr.operand), context);
      return expr.operator === "unchanged" ? unchanged(part(term, expr.operand), context) : temporal(term);
    case "binary":
      return binary({ expr, scope }, context);
    case "native":
      return comparison({ expr, scope }, context);
    default:
      return temporal(term);
  }
}

export function not(test: Test): Test {
  return () => !test();
}

export function all(tests: readonly Test[]): Test {
  const [first, second] = tests;
  if (first !== undefined && second === undefined) return first;
  if (first !== undefined && second !== undefined && tests.length === 2) return () => first() && second();
  return () => {
    for (const test of tests) if (!test()) return false;
    return true;
  };
}

export function any(tests: readonly Test[]): Test {
  const [first, second] = tests;
  if (first !== undefined && second !== undefined && tests.length === 2) return () => first() || second();
  return () => {
    for (const test of tests) if (test()) return true;
    return false;
  };
}

function binary(term: TermOf<"binary">, context: Context): Test {
  const { operator } = term.expr;
  const [left, right] = [part(term, term.expr.left), part(term, term.expr.right)];
  switch (operator) {
    case "implies":
    case "equivalent": {
      const [one, other] = [truth(left, context), truth(right, context)];
      return operator === "implies" ? () => !one() || other() : () => one() === other();
    }
    case "equal":
    case "unequal":
      return equality(value(left, context), value(right, context), operator === "equal", term, context, [
        left.expr,
        right.expr,
      ]);
    case "in":
    case "notIn": {
      const test = logged(
        right,
        { kind: "member", element: left },
        context,
        membership(left, right, term, context),
        Boolean,
      );
      return operator === "in" ? test : not(test);
    }
    case "subsetEq":
      return inclusion(left, right, term, context);
    case "compose":
      return composes(term, context);
    default:
      return temporal(term);
  }
}

function equality(
  left: Code,
  right: Code,
  isWanted: boolean,
  { expr }: Term,
  { run }: Context,
  operands: readonly Expr[] = [],
): Test {
  const { heap } = run;
  return () => {
    const one = left();
    const other = right();
    if (one === other) return isWanted;
    if ((one & other & 1) === 1) return !isWanted;
    try {
      return equal(heap, one, other) === isWanted;
    } catch (error) {
      throw located(error, run, expr.span, operands, [one, other]);
    }
  };
}

/** Returns the components of nested tuples, through definitions. */
export function componentsOf(term: Term, context: Context): Term[] {
  const resolved = resolve(term, primed(context) ?? context);
  if (!is(resolved, "tuple")) return [term];
  return resolved.expr.items.flatMap((item) => componentsOf(part(resolved, item), context));
}

export function unchanged(term: Term, context: Context): Test {
  const tests = componentsOf(term, context).map((each) => {
    const after = underPrime(each, each.expr, context, value);
    return byPatch(each, context, equality(after, value(each, context), true, each, context));
  });
  return all(tests);
}

/** Whether a patch changes a variable depends only on the parts that it touches. */
function byPatch(component: Term, context: Context, plain: Test): Test {
  const after = primed(context);
  const place = after && placeOf(resolve(component, after), after);
  const probe = place?.state.base === context.now ? context.now.probes?.[place?.index ?? -1] : undefined;
  if (context.memo === undefined || place?.state.patches === undefined || probe === undefined) return plain;
  const { memo, patcher } = context.memo;
  const { index, state } = place;
  const { values, patches } = state;
  // `plain` could keep the value of a name for later uses, which would then log no read.
  const valueIn = (cells: Int32Array) => () => cells[index] as Value;
  const isSame = equality(valueIn(values), valueIn(context.now.values), true, component, context);
  return () => {
    const patch = patches?.[index] ?? UNSET;
    if (!memo.isOn || patch === UNSET || values[index] === UNSET) return plain();
    patcher.noteTouched(patch, probe, memo);
    return isSame();
  };
}
