import type { Span } from "../../../core/base/source.js";
import { type BitOperator, MAX_SHIFT } from "../../../core/model/bits.js";
import { add, and, div, le, mod, mul, sub, sum, type Term } from "../terms/term.js";
import { refuse } from "./errors.js";
import { demand, demandSafeInteger, type Scope } from "./scope.js";

/* With a constant mask or shift, a bit operator is linear arithmetic: `x & 0b110` is `x div 2 mod 4 * 2`. */

export function evaluateBits(operator: BitOperator, left: Term, right: Term, span: Span, scope: Scope): Term {
  demand(and(le(0, left), le(0, right)), "range", span, scope);
  if ([left, right].some((operand) => typeof operand === "number" && operand < 0)) return 0;
  if (operator === "<<" || operator === ">>") {
    if (typeof right !== "number" || right >= MAX_SHIFT)
      return refuse(`\`${operator}\` by a number that is not a constant below ${MAX_SHIFT}`, HINT);
    return operator === "<<" ? demandSafeInteger(mul(left, 2 ** right), span, scope) : div(left, 2 ** right);
  }
  const [word, mask] = typeof right === "number" ? [left, right] : [right, left];
  if (typeof mask !== "number") return refuse(`\`${operator}\` unless one operand is a constant`, HINT);
  const common = masked(word, mask);
  if (operator === "&") return common;
  if (operator === "& ~") return sub(left, common);
  return add(sub(word, common), operator === "|" ? mask : sub(mask, common));
}

const HINT = "write the cases out with `if`, each with its constant, or keep the flags in a set";

/** Returns `word & mask`, with one term for each run of ones in the mask. */
function masked(word: Term, mask: number): Term {
  const digits = mask.toString(2);
  const fields = [...digits.matchAll(/1+/g)].map(({ index, 0: { length } }) => {
    const unit = 2 ** (digits.length - index - length);
    // 2^53 is no term, so the longest run is divided in two.
    if (length === MAX_SHIFT) return add(masked(word, mask - 1), masked(word, 1));
    return mul(mod(div(word, unit), 2 ** length), unit);
  });
  return sum(fields);
}
