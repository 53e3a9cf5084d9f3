import { expect, test } from "vitest";
import { checkBoth, modelOf } from "./modules.js";

test.each([
  ["swapped names", "Between(a, b, x), Between(b, a, x)"],
  ["one name twice", "Between(a, a, x), Between(a, b, x)"],
  ["other variables", "Between(a, b, x), Between(a, b, y)"],
  ["a prime", "Between(a, b, x), Between(a, b, x)'"],
  ["other operators", "Map(LAMBDA k : k + a), Map(LAMBDA k : k * a)"],
  ["a call as the argument", "Between(a, b, Between(b, a, x)), Between(b, a, Between(a, b, x))"],
  ["names behind a LET", "Above(a), Above(b)"],
  ["infinite sets", "{Within(S) : S \\in {{a}}}, {Within(S) : S \\in {{k \\in Nat : k + b \\in y}}}"],
])("two calls of an operator differ in %s", async (_, calls) => {
  const body = `VARIABLES x, y, seen
    Between(low, high, S) == {k \\in S : low <= k /\\ k <= high}
    Map(F(_)) == {F(k) : k \\in x}
    Above(n) == LET least == n + 1 IN {k \\in x : k >= least}
    Within(S) == {k \\in x : k \\in S}
    Init == x \\in SUBSET (1..2) /\\ y \\in SUBSET (1..2) /\\ seen = <<>>
    Next == x' = y /\\ y' = x /\\ \\E a \\in x, b \\in 1..2 : seen' = <<${calls}>>`;
  expect((await checkBoth(modelOf(body, "CHECK_DEADLOCK FALSE"))).status).toBe("holds");
});
