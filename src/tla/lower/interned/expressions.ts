import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Local } from "../../../speed/wasm/function-builder.js";
import type { Expr, Update } from "../../core.js";
import { withAllBranches } from "../../evaluate/choices.js";
import type { Cell } from "../../evaluate/context.js";
import { fieldsOf, formulaOf } from "../../evaluate/functions.js";
import { is, part, type Term, type TermOf } from "../../evaluate/index.js";
import { componentsOf } from "../../evaluate/logic.js";
import { isBeingDefined, isCalledByValue, operatorOf } from "../../evaluate/recursion.js";
import type { Binding } from "../../evaluate/scope.js";
import { symmetricTable } from "../../evaluate/symmetry/tables.js";
import { definitionOf, homeOf, isRecursiveCall, unfold } from "../../evaluate/unfold.js";
import { UNSET } from "../../values/index.js";
import { bindKey, choose, someCase, withValues } from "./binders.js";
import type { Frame } from "./frame.js";
import { comparison, native } from "./natives.js";
import { apply, fieldOf, placeOfKey } from "./runtime/access.js";
import { markFor, replaceAt, tupleOf } from "./runtime/functions.js";
import { built, eachItem, fail, failed, itemOf, push, truthOf } from "./runtime/nodes.js";
import { equal, equalsScalar } from "./runtime/sets.js";
import { all, allNamed, any, choice, inTurn, less, load, named, not, same, type Word, when } from "./runtime/words.js";
import { inclusion, membership, setValue, withKeys } from "./sets.js";

/** Compiles a term that is neither a constant, a variable, a bound name nor a formula. */
export function computed(term: Term, frame: Frame): Word {
  const { expr, scope } = term;
  const of = (each: Expr): Word => frame.value(part(term, each));
  switch (expr.kind) {
    case "call": {
      const compile = (): Word => ofName(term, frame);
      return frame.unit.translation.asked?.call({ expr, scope }, frame, compile) ?? compile();
    }
    case "let":
    case "instance":
      return ofName(term, frame);
    case "native":
      return native({ expr, scope }, frame);
    case "if":
      return choice(frame.truth(part(term, expr.condition)), of(expr.then), of(expr.else));
    case "case":
      return expr.arms.reduceRight(
        (otherwise, { guard, value }) => choice(frame.truth(part(term, guard)), of(value), otherwise),
        expr.other === undefined ? failed : of(expr.other),
      );
    case "choose":
      return choose({ expr, scope }, frame);
    case "function":
      return functionValue({ expr, scope }, frame);
    case "tuple":
      return tupleOf(expr.items.map(of));
    case "record": {
      const { names, values } = fieldsOf(expr.fields, frame.context.run.heap);
      return tupleOf(values.map(of), frame.constant(names));
    }
    case "apply":
      return application({ expr, scope }, frame);
    case "except":
      return expr.updates.reduce((f, update) => updated(f, update, update.path, term, frame), of(expr.function));
    case "unary":
      if (expr.operator === "prime") return frame.primed()?.value(part(term, expr.operand)) ?? failed;
      return setValue(term, frame);
    default:
      return setValue(term, frame);
  }
}

/** Compiles a term that `isLogical`. */
export function logical(given: Term, frame: Frame): Word {
  const term = withAllBranches(given, frame.context.run) ?? given;
  const { expr, scope } = term;
  const holds = (each: Expr, inner = scope): Word => frame.truth({ expr: each, scope: inner });
  switch (expr.kind) {
    case "and":
      return all(expr.items.map((item) => holds(item)));
    case "or":
      return any(expr.items.map((item) => holds(item)));
    case "forall":
      return not(someCase(expr.binders, term, frame, (inner) => not(holds(expr.body, inner))));
    case "exists":
      return someCase(expr.binders, term, frame, (inner) => holds(expr.body, inner));
    case "box":
      return any([unchanged(part(term, expr.subscript), frame), holds(expr.action)]);
    case "angle":
      return all([not(unchanged(part(term, expr.subscript), frame)), holds(expr.action)]);
    case "unary": {
      const operand = part(term, expr.operand);
      if (expr.operator === "not") return not(holds(expr.operand));
      if (expr.operator === "enabled") return frame.unit.translation.enabled(operand, frame);
      return expr.operator === "unchanged" ? unchanged(operand, frame) : truthOf(failed);
    }
    case "binary":
      return binary({ expr, scope }, frame);
    case "native":
      return comparison({ expr, scope }, frame);
    default:
      return truthOf(failed);
  }
}

function binary(term: TermOf<"binary">, frame: Frame): Word {
  const [left, right] = [part(term, term.expr.left), part(term, term.expr.right)];
  switch (term.expr.operator) {
    case "implies":
      return any([not(frame.truth(left)), frame.truth(right)]);
    case "equivalent":
      return same(not(frame.truth(left)), not(frame.truth(right)));
    case "equal":
      return equation(left, right, frame);
    case "unequal":
      return not(equation(left, right, frame));
    case "in":
      return membership(left, right, frame);
    case "notIn":
      return not(membership(left, right, frame));
    case "subsetEq":
      return inclusion(left, right, frame);
    case "compose":
      return frame.unit.translation.composes(term, frame);
    default:
      return truthOf(failed);
  }
}

function equation(left: Term, right: Term, frame: Frame): Word {
  const scalar = frame.scalar(right);
  return scalar === undefined ? equal(frame.value(left), frame.value(right)) : equalsScalar(frame.value(left), scalar);
}

export function unchanged(term: Term, frame: Frame): Word {
  const after = frame.primed();
  return all(componentsOf(term, frame.context).map((each) => equal(after?.value(each) ?? failed, frame.value(each))));
}

function ofName(term: Term, frame: Frame): Word {
  if (isRecursiveCall(term, frame.context.run)) return recursiveCall(term, frame);
  const inner = unfold(term, frame.context.run)?.term;
  if (inner === undefined) throw new Unsupported("a definition that prints or draws", term.expr.span);
  const isOwnText = !is(term, "call") || is(inner, "native");
  return isOwnText ? frame.value(inner) : frame.meaning(inner);
}

/** An argument fails even if it is not used. */
function recursiveCall(term: TermOf<"call">, frame: Frame): Word {
  const { context } = frame;
  if (isBeingDefined(term, context) || !isCalledByValue(term, context))
    throw new Unsupported("a recursion that does not pass values", term.expr.span);
  const { parameters, body } = present(definitionOf(term));
  const given = term.expr.args.map((argument) => operatorOf(part(term, argument)));
  const bodyWith = (cells: readonly Cell[]): Term => {
    const left = [...cells];
    const bind = (argument: Term): Binding =>
      is(argument, "lambda") ? { kind: "term", term: argument } : { kind: "cell", cell: present(left.shift()) };
    return { expr: body, scope: homeOf(term).with(parameters.map((name, at) => [name, bind(present(given[at]))])) };
  };
  const values = given.flatMap((argument) => (is(argument, "lambda") ? [] : [frame.value(argument)]));
  return values.length === 0 ? frame.meaning(bodyWith([])) : frame.procedure(bodyWith, values);
}

function functionValue(term: TermOf<"function">, frame: Frame): Word {
  const valueAt = (key: Local): Word =>
    bindKey(term, key, frame, (scope) => frame.value({ expr: term.expr.body, scope }));
  return withKeys(term, frame, (described) =>
    named(described.build(), (keys) => built(markFor(keys), () => eachItem(keys, (key) => push(valueAt(key))))),
  );
}

/** A formula is evaluated for its key alone. */
function application(term: TermOf<"apply">, frame: Frame): Word {
  const [f, key] = [part(term, term.expr.function), frame.value(part(term, term.expr.key))];
  const field = term.expr.key.kind === "string" ? term.expr.key.value : undefined;
  const select = (whole: Word): Word => (field === undefined ? apply(whole, key) : fieldOf(whole, field, key));
  if (frame.context.run.watch?.comparesFields && is(f, "choose") && field !== undefined && !frame.isFixed(f))
    return select(choose(f, frame, select));
  const formula = formulaOf(f, frame.context);
  if (formula === undefined) return select(frame.value(f));
  const table = symmetricTable(formula, frame.context);
  if (table !== UNSET) return apply(frame.constant(table), key);
  return frame.procedure(
    () => formula,
    [key],
    ([cell]) =>
      named(load(present(cell).address), (given) =>
        inTurn(
          when(not(withKeys(formula, frame, ({ has }) => has(given))), fail),
          bindKey(formula, given, frame, (scope) => frame.value({ expr: formula.expr.body, scope })),
        ),
      ),
  );
}

/** A key outside the domain is a warning, so it fails. */
function updated(old: Word, update: Update, path: readonly Expr[], term: Term, frame: Frame): Word {
  const [key, ...rest] = path;
  if (key === undefined)
    return withValues(term.scope, [update.old], [old], frame, (scope) => frame.value({ expr: update.value, scope }));
  return allNamed([old, frame.value(part(term, key))], (f, given) =>
    named(placeOfKey(f, given), (at) =>
      choice(less(at, 0), failed, replaceAt(f, at, updated(itemOf(f, at), update, rest, term, frame))),
    ),
  );
}
