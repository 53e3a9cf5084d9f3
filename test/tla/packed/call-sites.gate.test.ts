import { expect, test } from "vitest";
import { checkBoth, modelOf } from "./modules.js";

test.each([
  ["swapped names", "Between(a, b, x), Between(b, a, x)"],
  ["one name twice", "Between(a, a, x), Between(a, b, x)"],
  ["other variables", "Between(a, b, x), Between(a, b, y)"],
  ["literals and keys", "Between(1, <<a, b>>[1], x), Between(2, <<a, b>>[1], x), Pair(<<a, b>>)"],
  ["the definitions of a LET", "LET S == x IN Between(a, b, S), LET S == y IN Between(a, b, S)"],
  ["a prime", "Between(a, b, x), Between(a, b, x)'"],
  ["other operators", "Map(LAMBDA k : k + a), Map(LAMBDA k : k * a)"],
  ["a call as the argument", "Between(a, b, Between(b, a, x)), Between(b, a, Between(a, b, x))"],
  ["names behind a LET", "Above(a), Above(b)"],
  ["infinite sets", "{Within(S) : S \\in {{a}}}, {Within(S) : S \\in {{k \\in Nat : k + b \\in y}}}"],
])("two calls of an operator differ in %s", async (_, calls) => {
  const body = `VARIABLES x, y, seen
    Between(low, high, S) == {k \\in S : low <= k /\\ k <= high}
    Pair(p) == <<Between(p[1], p[2], x), Between(p[2], p[1], x)>>
    Map(F(_)) == {F(k) : k \\in x}
    Above(n) == LET least == n + 1 IN {k \\in x : k >= least}
    Within(S) == {k \\in x : k \\in S}
    Init == x \\in SUBSET (1..2) /\\ y \\in SUBSET (1..2) /\\ seen = <<>>
    Next == x' = y /\\ y' = x /\\ \\E a \\in x, b \\in 1..2 : seen' = <<${calls}>>`;
  expect((await checkBoth(modelOf(body, "CHECK_DEADLOCK FALSE"))).status).toBe("holds");
});

test.each([
  ["only for some elements", "k = 1 \\/ Above(k, y) = {}"],
  ["besides the variable of the loop", "Above(k, x \\cup y) = {}"],
])("the body of a loop reads a variable %s", async (_, condition) => {
  const body = `VARIABLES x, y, seen
    Above(n, S) == {k \\in S : k > n}
    Init == x \\in SUBSET (1..3) /\\ y \\in SUBSET (1..3) /\\ seen = {}
    Next == seen' = {k \\in x : ${condition}} /\\ UNCHANGED <<x, y>>`;
  expect((await checkBoth(modelOf(body, ""))).status).toBe("holds");
});

test.each([
  ["a set", "i \\in S", "{n \\in Nat : \\A U \\in {{n, x}} : Pick(U) # {7}}"],
  ["a function", "S[i]", "[n \\in Nat |-> \\A U \\in {[k \\in 1..3 |-> k # n + x]} : Pick(U) # {7}]"],
])("the infinite argument of an operator calls it again: %s", async (_, has, infinite) => {
  const body = `VARIABLE x
    Pick(S) == {i \\in 1..3 : ${has} /\\ i < 3}
    Infinite == ${infinite}
    Init == x = 0
    Next == x' = (x + 1) % 24
    Inv == \\A T \\in {Infinite} : x = 21 => Pick(T) # {1, 2}`;
  expect((await checkBoth(modelOf(body, "INVARIANT Inv"))).status).toBe("fails");
});

test.each([
  ["an operator", "RECURSIVE F(_)", "F(i)", "F(n) == n < 100 \\/ \\A U \\in {{x}} : Pick(U) # {99}"],
  ["a LET", "RECURSIVE F(_)", "F(i)", "F(n) == LET all == {Pick(U) : U \\in {{x}}} IN n < 100 \\/ all # {}"],
  ["a function", "RECURSIVE F", "F[i]", "F == [n \\in Nat |-> n < 100 \\/ \\A U \\in {{x}} : Pick(U) # {99}]"],
])("an operator calls itself through %s", async (_, declaration, call, definition) => {
  const body = `VARIABLE x
    ${declaration}
    Pick(S) == {i \\in S : LET next == i + 1 IN next > 0 /\\ ${call} /\\ next > 100}
    ${definition}
    Init == x = 0 /\\ \\A i \\in {0} : ${call}
    Next == x' = (x + 1) % 24
    Inv == (\\A i \\in {0} : ${call}) /\\ \\A T \\in {{101 + x}} : x = 21 => Pick(T) = {}`;
  expect((await checkBoth(modelOf(body, "INVARIANT Inv"))).status).toBe("fails");
});
