import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Expr } from "../../core.js";
import { withAllBranches } from "../../evaluate/choices.js";
import { fieldsOf } from "../../evaluate/functions.js";
import { part, type Term, type TermOf } from "../../evaluate/index.js";
import { unbuiltFormulaOf } from "../../evaluate/membership/hidden-errors.js";
import { tupleDomain, type Value } from "../../values/index.js";
import { iff, type Node, not } from "../terms/index.js";
import { storable } from "../values/access.js";
import { equal } from "../values/equality.js";
import { domain } from "../values/functions.js";
import { setOf } from "../values/sets.js";
import { boolean, type Symbolic, sequence } from "../values/symbolic.js";
import { choose, forAll } from "./binders.js";
import type { Frame } from "./frame.js";
import { application, functionValue, keysOf, record, updated } from "./functions.js";
import { conditional, named } from "./names.js";
import { native } from "./natives.js";
import { bigUnion, filtered, inclusion, listed, memberOf, powerSet, product, setOperation } from "./sets.js";

/** Evaluates a term that is neither a constant, a variable nor a bound name. A set may be lazy. */
export function computed(term: Term, frame: Frame): Symbolic {
  const { expr, scope } = term;
  const { run } = frame;
  switch (expr.kind) {
    case "call":
    case "let":
    case "instance":
      return named(term, frame);
    case "native":
      return native({ expr, scope }, frame);
    case "if":
    case "case":
      return conditional(term as TermOf<"if"> | TermOf<"case">, frame, (arm) => frame.lazy(arm));
    case "unary":
      return unary({ expr, scope }, frame);
    case "binary":
      return binary({ expr, scope }, frame);
    case "choose":
      return choose({ expr, scope }, frame);
    case "filter":
      return filtered({ expr, scope }, frame);
    case "set":
    case "image":
      return setOf(
        run,
        listed(term as TermOf<"set"> | TermOf<"image">, frame, (item) => frame.value(item)),
      );
    case "product":
      return productOf(tupleDomain(run.heap, expr.items.length), expr.items, term, frame);
    case "recordSet": {
      const { names, values } = fieldsOf(expr.fields, run.heap);
      return productOf(names, values, term, frame);
    }
    case "function":
      return functionValue({ expr, scope }, frame);
    case "tuple":
      return sequence(
        run,
        expr.items.map((item) => storable(run, frame.value(part(term, item)))),
      );
    case "record":
      return record({ expr, scope }, frame);
    case "apply":
      return application({ expr, scope }, frame);
    case "except":
      return updated({ expr, scope }, frame);
    default: {
      const truth = logical(term, frame);
      return truth === undefined ? run.failed() : boolean(run, truth);
    }
  }
}

function productOf(keys: Value, factors: readonly Expr[], term: Term, frame: Frame): Symbolic {
  const sets = factors.map((factor) => frame.lazy(part(term, factor)));
  return product(keys, sets, frame);
}

/** Undefined for what has no value, like a temporal formula. */
function logical(term: Term, frame: Frame): Node | undefined {
  const { expr } = term;
  const { run } = frame;
  const holds = (each: Expr): Node => frame.truth(part(term, each));
  const choice = withAllBranches(term, frame.context.run);
  if (choice !== undefined) return frame.truth(choice);
  switch (expr.kind) {
    case "and":
      return run.inTurn(expr.items, holds);
    case "or":
      return not(run.inTurn(expr.items, (item) => not(holds(item))));
    case "forall":
      return forAll(expr.binders, term, frame, (scope) => frame.truth({ expr: expr.body, scope }));
    case "exists":
      return not(forAll(expr.binders, term, frame, (scope) => not(frame.truth({ expr: expr.body, scope }))));
    case "box":
      return not(run.andThen(not(frame.unchanged(part(term, expr.subscript))), () => not(holds(expr.action))));
    case "angle":
      return run.andThen(not(frame.unchanged(part(term, expr.subscript))), () => holds(expr.action));
    default:
      return undefined;
  }
}

function unary(term: TermOf<"unary">, frame: Frame): Symbolic {
  const { run } = frame;
  const operand = part(term, term.expr.operand);
  switch (term.expr.operator) {
    case "not":
      return boolean(run, not(frame.truth(operand)));
    case "prime":
      return frame.primed()?.value(operand) ?? run.failed();
    case "unchanged":
      return boolean(run, frame.unchanged(operand));
    case "enabled":
      return boolean(run, frame.expressions.options.enabled(operand, frame));
    case "subsets":
      return powerSet(operand, frame);
    case "unionAll":
      return bigUnion(operand, frame);
    case "domain": {
      const formula = unbuiltFormulaOf(operand, frame.context);
      return formula === undefined ? domain(run, frame.value(operand)) : keysOf(formula, frame);
    }
    default:
      return run.failed();
  }
}

function binary(term: TermOf<"binary">, frame: Frame): Symbolic {
  const { run } = frame;
  const left = part(term, term.expr.left);
  const right = part(term, term.expr.right);
  switch (term.expr.operator) {
    case "implies":
      return boolean(run, not(run.andThen(frame.truth(left), () => not(frame.truth(right)))));
    case "equivalent":
      return boolean(run, iff(frame.truth(left), frame.truth(right)));
    case "equal":
      return boolean(run, equal(run, frame.value(left), frame.value(right)));
    case "unequal":
      return boolean(run, not(equal(run, frame.value(left), frame.value(right))));
    case "in":
      return boolean(run, memberOf(right, frame)(frame.value(left)));
    case "notIn":
      return boolean(run, not(memberOf(right, frame)(frame.value(left))));
    case "subsetEq":
      return boolean(run, inclusion(left, right, frame));
    case "compose":
      throw new Unsupported("`\\cdot`", term.expr.span);
    case "leadsTo":
      return run.failed();
    default:
      return setOperation(term, frame);
  }
}
