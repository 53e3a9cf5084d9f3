import { fixed, type Interval, isAtMost, leastOf, numberIn, scaled, shifted, sum } from "./bounds.js";
import { bare, brackets, collection, ifElse, indexed, infix, natural, truth } from "./code.js";
import type { Code, Comparison, Infix } from "./node.js";
import { refuse } from "./translation.js";
import { integers, meet, numberSortOf, partOf, soleOf } from "./types.js";
import type { Value } from "./value.js";
import { boolean, constant, failure, integer, numberOf, numeral, split, valueAfter } from "./values.js";

export const intervalOf = (value: Value): Interval => partOf(value.type, "integer") ?? {};
const isNatural = (value: Value): boolean => leastOf(intervalOf(value).lo) >= 0;
export const isNumber = (value: Value): boolean => value.isSafe === true && soleOf(value.type)?.kind === "integer";
const isDivisor = (value: Value): boolean => isNumber(value) && leastOf(intervalOf(value).lo) > 0;
const between = (a: Value, operator: Infix, b: Value): Code => infix(operator, numberOf(a), numberOf(b));

type Operation = (a: Value, b: Value) => Value;

/** @param compute gets literal operands, and returns undefined for an error */
function operation(compute: (x: number, y: number) => number | boolean | undefined, write: Operation): Operation {
  return (a, b) => {
    meet([...a.type, ...b.type], integers());
    if (!partOf(a.type, "integer") || !partOf(b.type, "integer")) return failure();
    const [x, y] = [numberIn(a.bound), numberIn(b.bound)];
    if (x === undefined || y === undefined) return write(a, b);
    const result = compute(x, y);
    if (typeof result !== "number") return result === undefined ? failure() : boolean(truth(result));
    return Number.isSafeInteger(result) ? numeral(result) : refuse("a number this large");
  };
}

function add(a: Value, b: Value, sign: 1 | -1): Value {
  const bound = sum(a.bound, b.bound, sign);
  if (bound !== undefined) return constant(bound);
  const [x, y] = [intervalOf(a), intervalOf(b)];
  const interval = { lo: sum(x.lo, sign > 0 ? y.lo : y.hi, sign), hi: sum(x.hi, sign > 0 ? y.hi : y.lo, sign) };
  const isSafe = isNumber(a) && isNumber(b);
  return integer(between(a, sign > 0 ? "+" : "-", b), interval, { isSafe, operands: sign > 0 ? [a, b] : undefined });
}

function multiply(a: Value, b: Value): Value {
  const [other, factor] = a.literal ? [b, numberIn(a.bound)] : [a, numberIn(b.bound)];
  const code = between(a, "*", b);
  const details = { isSafe: isNumber(a) && isNumber(b) };
  if (factor === undefined || factor < 0)
    return integer(code, isNatural(a) && isNatural(b) ? { lo: fixed(0) } : {}, details);
  const { lo, hi } = intervalOf(other);
  const bound = scaled(other.bound, factor);
  return bound ? constant(bound) : integer(code, { lo: scaled(lo, factor), hi: scaled(hi, factor) }, details);
}

function divide(a: Value, b: Value): Value {
  const interval = isNatural(a) ? { lo: fixed(0), hi: intervalOf(a).hi } : {};
  return integer(between(a, "div", b), interval, { isSafe: isNumber(a) && isDivisor(b) });
}

/** A symbolic divisor is not linear, so one turn of a ring in each direction has a case of its own. */
function remainder(a: Value, b: Value): Value {
  const interval = { lo: fixed(0), hi: shifted(intervalOf(b).hi, -1) };
  const general = between(a, "mod", b);
  const details = { isSafe: isNumber(a) && isDivisor(b) };
  if (b.bound === undefined || b.literal) return integer(general, interval, details);
  const [n, d, { lo, hi }] = [numberOf(a), numberOf(b), intervalOf(a)];
  const forward = ifElse(bare("<", n, d), n, bare("-", n, d));
  const ring = isNatural(a) ? forward : ifElse(bare("<", n, natural(0)), bare("+", n, d), forward);
  const isNear = isAtMost(scaled(b.bound, -1), lo) && isAtMost(shifted(hi, 1), scaled(b.bound, 2));
  const isInRing = bare("and", bare("<=", bare("-", natural(0), d), n), bare("<", n, bare("*", natural(2), d)));
  return integer(isNear ? ring : ifElse(isInRing, ring, general), interval, details);
}

/** Looks it up among the powers of 32 bits. Any other is an error, as in a check. */
function power(a: Value, b: Value): Value {
  const base = numberIn(a.bound) ?? 0;
  if (base < 2) refuse("a power whose base is not a constant from 2 on");
  const powers = Array.from({ length: 31 }, (_, n) => base ** n).filter((each) => each < 2 ** 31);
  const position = bare("+", numberOf(b), natural(1));
  return integer(brackets(indexed(collection("sequence", powers.map(natural)), position)), { lo: fixed(1) });
}

function comparison(operator: Comparison, compute: (x: number, y: number) => boolean): Operation {
  const compare = operation(compute, (a, b) => boolean(between(a, operator, b), isNumber(a) && isNumber(b)));
  return (a, b) => {
    const limit = numberIn(b.bound);
    if (limit === undefined || !a.type.some(numberSortOf)) return compare(a, b);
    // A test like `owner > 0` has one result for all elements of a sort of numbers.
    return split(a, (each, part) => {
      const [least, result] = [numberSortOf(part)?.least, compute(Infinity, limit)];
      const isSame = least !== undefined && compute(least, limit) === result;
      return isSame ? valueAfter([each], boolean(truth(result))) : compare(each, b);
    });
  };
}

export const arithmetic = {
  "+": operation(
    (x, y) => x + y,
    (a, b) => add(a, b, 1),
  ),
  "-": operation(
    (x, y) => x - y,
    (a, b) => add(a, b, -1),
  ),
  "*": operation((x, y) => x * y, multiply),
  "\\div": operation((x, y) => (y > 0 ? Math.floor(x / y) : undefined), divide),
  "%": operation((x, y) => (y > 0 ? (x % y) + (x % y < 0 ? y : 0) : undefined), remainder),
  "^": operation((x, y) => (y > 0 || (y === 0 && x !== 0) ? x ** y : undefined), power),
  "<": comparison("<", (x, y) => x < y),
  ">": comparison(">", (x, y) => x > y),
  "<=": comparison("<=", (x, y) => x <= y),
  ">=": comparison(">=", (x, y) => x >= y),
};
