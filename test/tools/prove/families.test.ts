import { expect, it } from "vitest";
import { countOf } from "../../../src/tools/prove/terms/count.js";
import { forSomeSet } from "../../../src/tools/prove/terms/largest-set.js";
import * as t from "../../../src/tools/prove/terms/term.js";
import { compareFormulas, KINDS, Q } from "./compare-families.js";

it.each(KINDS)("a formula without its quantifier over a $kind agrees with trying each", compareFormulas);

it("the largest set is not tried for a formula that can become false as the set grows", () => {
  const [x, n] = [t.intVariable("x"), t.intVariable("n")];
  const size = countOf(x, t.and(t.le(0, x), t.le(x, n), t.apply(Q, [x])), () => expect.unreachable());
  const numbers = [t.sub(n, size), t.mul(size, -1), t.mul(size, n), t.div(size, -2), t.div(n, size), t.mod(size, 2)];
  const bodies = [t.le(size, n), t.eq(size, n), t.ne(size, n), ...numbers.map((each) => t.le(n, each))];
  for (const body of bodies) expect(() => forSomeSet(Q, body, () => expect.fail("refused"))).toThrow("refused");
});
