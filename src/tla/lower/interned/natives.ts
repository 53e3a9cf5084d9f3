import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Local } from "../../../speed/wasm/function-builder.js";
import { isSymmetricNative } from "../../evaluate/asymmetry.js";
import { is, part, type Scope, type TermOf } from "../../evaluate/index.js";
import { isLazy } from "../../evaluate/sets.js";
import { isSumOrUnion } from "../../evaluate/symmetry/folds.js";
import { nativeOf, UNREAD_WRITE } from "../../library/index.js";
import { withValues } from "./binders.js";
import type { Frame } from "./frame.js";
import { FOLDS, OPERATIONS, type Operator } from "./library.js";
import { fail, failed, numberOf, TRUE } from "./runtime/nodes.js";
import { decimalOf } from "./runtime/strings.js";
import {
  all,
  allNamed,
  any,
  assign,
  atMost,
  bitAnd,
  choice,
  drop,
  instruction,
  inTurn,
  less,
  minus,
  named,
  not,
  plus,
  SKIP,
  shiftRight,
  type Word,
  when,
} from "./runtime/words.js";
import { builtFromForm } from "./sets.js";
import { hasModelValues } from "./symmetry.js";

const COMPARISONS = { "<": "i32.lt_s", "<=": "i32.le_s", ">": "i32.gt_s", ">=": "i32.ge_s" } as const;

/** Takes a term that `isComparison`. */
export function comparison(term: TermOf<"native">, frame: Frame): Word {
  const { name, args } = term.expr;
  const numbers = args.map((each) => numberOf(frame.value(part(term, each))));
  return instruction(COMPARISONS[name as keyof typeof COMPARISONS])(...numbers);
}

function operatorOf({ expr: { parameters, body }, scope }: TermOf<"lambda">, frame: Frame): Operator {
  const valueIn = (inner: Scope): Word => frame.value({ expr: body, scope: inner });
  return (...values) => allNamed(values, (...given) => withValues(scope, parameters, given, frame, valueIn));
}

/** False if an operator needs more than the built values of its arguments, or if its result is infinite. */
function mayBeAsked(term: TermOf<"native">, { context }: Frame): boolean {
  const { module, name, args } = term.expr;
  const found = nativeOf(module, name);
  // `ToString(1..2)` differs from `ToString({1, 2})`.
  const showsForm = name === "ToString" && isLazy(part(term, present(args[0])), context);
  return found !== undefined && !found.access && !found.arguments.includes("deferred") && name !== "Seq" && !showsForm;
}

export function native(term: TermOf<"native">, frame: Frame): Word {
  const { module, name, span } = term.expr;
  const { gate, watch } = frame.context.run;
  const args = term.expr.args.map((each) => part(term, each));
  const key = `${module}!${name}`;
  if (key === "TLC!Assert") return inTurn(when(not(frame.truth(present(args[0]))), fail), TRUE);
  if (name === UNREAD_WRITE || (name === "TLCSet" && gate?.dropsWrites))
    return inTurn(drop(frame.value(present(args[1]))), TRUE);
  if (nativeOf(module, name)?.hasEffect) return failed;
  if (name === "..") return builtFromForm(term, frame);
  const [operation, fold] = [OPERATIONS[key], FOLDS[key]];
  if (operation === undefined && fold === undefined && !mayBeAsked(term, frame))
    throw new Unsupported(`\`${name}\``, span);
  const operators = args.flatMap((each) => (is(each, "lambda") ? [operatorOf(each, frame)] : []));
  const values = args.flatMap((each) => (is(each, "lambda") ? [] : [frame.value(each)]));
  const resultOf = (given: readonly Local[], used = operators): Word => {
    const general =
      operation?.(...given) ??
      fold?.(used as [Operator, Operator, Operator], ...given) ??
      frame.unit.questions.ask(term.expr, used, given);
    const [first = 0] = given;
    return key === "TLC!ToString" ? choice(bitAnd(first, 1), decimalOf(first), general) : general;
  };
  if (watch === undefined || isSymmetricNative(module, name)) return allNamed(values, (...given) => resultOf(given));
  const isLeft = fold !== undefined && watch.permutations > MAX_FOLDED_IMAGES;
  const isSum = fold !== undefined && isSumOrUnion(term, frame.context);
  return allNamed([isSum ? 0 : MAX_BOUND, ...values], (bound, ...given) => {
    const measured = operators.map(
      (step): Operator =>
        (...terms) =>
          named(step(...terms), (sum) => inTurn(addTo(bound, sum), sum)),
    );
    const isSuspect = (found: Local): Word => any([...given, found].map((value) => hasModelValues(value)));
    return inTurn(
      isSum ? addTo(bound, present(given[0])) : SKIP,
      named(resultOf(given, isSum ? measured : operators), (found) =>
        inTurn(when(all([atMost(MAX_BOUND, bound), isSuspect(found)]), isLeft ? fail : frame.unit.event), found),
      ),
    );
  });
}

/** The evaluator verifies a fold by the subsets of its set. That is faster beyond this many permutations. */
const MAX_FOLDED_IMAGES = 720;

/** If the base and the partial sums of a fold add up to less, without their signs, no order of its terms overflows. */
const MAX_BOUND = 1 << 28;

function addTo(bound: Local, sum: Local): Word {
  const size = shiftRight(choice(less(sum, 0), minus(2, sum), sum), 1);
  return when(less(bound, MAX_BOUND), assign(bound, choice(bitAnd(sum, 1), plus(bound, size), MAX_BOUND)));
}
