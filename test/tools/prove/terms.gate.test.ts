import { describe, expect, it } from "vitest";
import { SolverError, withSession } from "../../../src/tools/prove/solver/session.js";
import { z3Solver } from "../../../src/tools/prove/solver/z3-session.js";
import { standaloneQuery } from "../../../src/tools/prove/terms/smt-lib.js";
import {
  add,
  constant,
  div,
  eq,
  intVariable,
  le,
  mod,
  mul,
  substitute,
  type Term,
} from "../../../src/tools/prove/terms/term.js";
import { compileTerms } from "../../support/compile-terms.js";

describe("terms", () => {
  const x = intVariable("x", 0, 5);

  it("are shared and folded", () => {
    expect(add(add(x, 1), 2)).toBe(add(3, x));
    expect([le(x, 5), eq(x, 6), div(-7, 2), mod(-7, 2), mul(0, -1)]).toEqual([true, false, -4, 1, 0]);
  });

  it("are exact beyond 2^53", () => {
    const [a, b] = [add(2 ** 53 - 1, 1), add(2 ** 53 - 1, 2)];
    expect(compileTerms([], [eq(a, b), b, constant(-(7n ** 50n))])([])).toEqual([false, 2n ** 53n + 1n, -(7n ** 50n)]);
  });

  it("keep a variable within the range that folding has used", () => {
    expect(() => intVariable("y", 1, 0)).toThrow("empty");
    expect(() => substitute(le(x, 3), new Map([[x, add(x, 1)]]))).toThrow("range");
    expect(() => compileTerms([x], [x])([6])).toThrow("x cannot have the value 6");
  });

  it("can be deep", () => {
    let deep: Term = 0;
    for (let count = 0; count < 20_000; count++) deep = add(deep, x);
    expect(substitute(deep, new Map([[x, 2]]))).toBe(40_000);
    expect(compileTerms([x], [deep])([3])).toEqual([60_000]);
    expect(standaloneQuery([eq(deep, 1)], "atoms")).toContain("(= t19998 1)");
  });

  it("are printed with plain and distinct names", () => {
    const query = standaloneQuery([eq(intVariable('a["|é)"]'), intVariable("a;"))], "atoms");
    expect(query).toContain("(assert (= s0_a_ s1_a_))");
  });
});

describe("an answer of the solver", () => {
  const answering = (answer: string, close = () => {}) =>
    z3Solver(() => ({
      run: (commands) => (commands.includes("check-sat") ? answer : commands.includes("get-info") ? "(:rlimit 1)" : ""),
      close,
    }));

  it.each(['(error "sort")\nunsat', "unsupported\nunsat", ""])("%j is fatal", (answer) => {
    let closed = 0;
    withSession(
      answering(answer, () => closed++),
      (session) => {
        expect(() => session.check()).toThrow(SolverError);
        session.assert(false);
        expect(() => session.check([], { milliseconds: 0 })).toThrow(SolverError);
      },
    );
    expect(closed).toBe(1);
  });

  it("stays unknown", () => {
    expect(answering("unknown").open().check().kind).toBe("unknown");
  });
});
