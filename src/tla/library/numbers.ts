import { fromBoolean, fromInteger, integers, interval, naturals, toInteger, ValueError } from "../values/index.js";
import { type LibraryModule, type Native, native, refused } from "./native.js";

function arithmetic(compute: (a: number, b: number) => number): Native {
  return native(["value", "value"], ({ heap: h }, a, b) => fromInteger(h, compute(toInteger(h, a), toInteger(h, b))));
}

function comparison(test: (a: number, b: number) => boolean): Native {
  return native(["value", "value"], ({ heap: h }, a, b) => fromBoolean(test(toInteger(h, a), toInteger(h, b))));
}

function unary(compute: (n: number) => number): Native {
  return native(["value"], ({ heap: h }, n) => fromInteger(h, compute(toInteger(h, n))));
}

function quotient(a: number, b: number): number {
  if (b === 0) throw new ValueError("division", `\`${a} \\div 0\` divides by zero`);
  return Math.floor(a / b);
}

function remainder(a: number, b: number): number {
  if (b <= 0) throw new ValueError("division", `the divisor of \`${a} % ${b}\` is not positive`);
  const rest = a % b;
  return rest < 0 ? rest + b : rest;
}

function power(base: number, exponent: number): number {
  if (exponent < 0) throw new ValueError("range", `the exponent of \`${base}^${exponent}\` is negative`);
  if (base === 0 && exponent === 0) throw new ValueError("range", "`0^0` is undefined");
  // `**` may be off in the last bit.
  return Math.round(base ** exponent);
}

function binomial(n: number, k: number): number {
  if (n < 0 || k < 0) throw new ValueError("range", `an argument of \`choose(${n}, ${k})\` is negative`);
  return combinations(n, k);
}

/** Returns n over k, or some number above 2^31 if it is that large. */
export function combinations(n: number, k: number): number {
  if (k < 0 || k > n) return 0;
  let result = 1;
  for (let i = 1; i <= Math.min(k, n - k); i++) {
    result = Math.round((result / i) * (n - i + 1));
    if (result > 2 ** 31) return Number.POSITIVE_INFINITY;
  }
  return result;
}

function factorial(n: number): number {
  let result = 1;
  for (let i = 2; i <= n && result < Number.POSITIVE_INFINITY; i++) result *= i;
  return result;
}

function gcd(a: number, b: number): number {
  return b === 0 ? Math.abs(a) : gcd(b, a % b);
}

export const Naturals: LibraryModule = {
  body: String.raw`
Nat == NATIVE
a + b == NATIVE
a - b == NATIVE
a * b == NATIVE
a ^ b == NATIVE
a < b == NATIVE
a > b == NATIVE
a <= b == NATIVE
a >= b == NATIVE
a % b == NATIVE
a \div b == NATIVE
a .. b == NATIVE
`,
  natives: {
    Nat: native([], ({ heap }) => naturals(heap)),
    "+": arithmetic((a, b) => a + b),
    "-": arithmetic((a, b) => a - b),
    "*": arithmetic((a, b) => a * b),
    "^": arithmetic(power),
    "<": comparison((a, b) => a < b),
    ">": comparison((a, b) => a > b),
    "<=": comparison((a, b) => a <= b),
    ">=": comparison((a, b) => a >= b),
    "%": arithmetic(remainder),
    "\\div": arithmetic(quotient),
    "..": native(["value", "value"], ({ heap: h }, a, b) => interval(h, toInteger(h, a), toInteger(h, b))),
  },
};

export const Integers: LibraryModule = {
  body: `
EXTENDS Naturals
Int == NATIVE
-. a == NATIVE
`,
  natives: { Int: native([], ({ heap }) => integers(heap)), "-.": unary((n) => -n) },
};

export const Reals: LibraryModule = {
  body: `
EXTENDS Integers
Real == NATIVE
a / b == NATIVE
Infinity == NATIVE
`,
  natives: refused("the only numbers are integers, which `\\div` divides", { Real: 0, "/": 2, Infinity: 0 }),
};

export const RealTime: LibraryModule = {
  body: String.raw`
EXTENDS Reals
VARIABLE now
RTBound(A, v, D, E) ==
  \EE age :
    /\ age = 0
    /\ [](age <= E)
    /\ [][A => D <= age]_v
    /\ [][age' = IF (ENABLED <<A>>_v)' /\ ~<<A>>_v THEN age + now' - now ELSE 0]_<<age, v, now>>
RTnow(v) ==
  LET Tick == now' \in Real /\ now < now' /\ v' = v
  IN  now \in Real /\ [][Tick]_now /\ \A bound \in Real : WF_now(Tick /\ bound < now')
`,
};

export const Bitwise: LibraryModule = {
  body: `
x & y == NATIVE
x | y == NATIVE
x ^^ y == NATIVE
Not(a) == NATIVE
shiftR(n, pos) == NATIVE
`,
  natives: {
    "&": arithmetic((a, b) => a & b),
    "|": arithmetic((a, b) => a | b),
    "^^": arithmetic((a, b) => a ^ b),
    // It inverts the bits up to the highest one that is set.
    Not: unary((n) => (n <= 0 ? 0 : n ^ (-1 >>> Math.clz32(n)))),
    shiftR: arithmetic((n, places) => (n >>> places) | 0),
  },
};

export const Combinatorics: LibraryModule = {
  body: String.raw`
EXTENDS Naturals
LOCAL ProductUpTo(n) == NATIVE
factorial[n \in Nat] == ProductUpTo(n)
choose(n, k) == NATIVE
`,
  natives: { ProductUpTo: unary(factorial), choose: arithmetic(binomial) },
};

export const DyadicRationals: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
LOCAL Gcd(m, n) == NATIVE
LOCAL Fraction(num, den) == [num |-> num \div Gcd(num, den), den |-> den \div Gcd(num, den)]
IsDyadicRational(r) == r.den \in {2^n : n \in 0..30}
Zero == [num |-> 0, den |-> 1]
One == [num |-> 1, den |-> 1]
Add(p, q) ==
  IF p = Zero THEN q
  ELSE IF p.den < q.den THEN Fraction(p.num * (q.den \div p.den) + q.num, q.den)
  ELSE Fraction(p.num + q.num * (p.den \div q.den), p.den)
Half(p) == Fraction(p.num, 2 * p.den)
PrettyPrint(p) == ToString(p.num) \o IF p \in {Zero, One} THEN "" ELSE "/" \o ToString(p.den)
`,
  natives: { Gcd: arithmetic(gcd) },
};

export const Statistics: LibraryModule = {
  body: `
EXTENDS Naturals
ChiSquare(expected, actual, alpha) == NATIVE
`,
  natives: refused("there are no statistical tests", { ChiSquare: 3 }),
};
