import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { withSession } from "../../../src/tools/prove/solver/session.js";
import { standaloneQuery } from "../../../src/tools/prove/terms/smt-lib.js";
import {
  add,
  all,
  and,
  apply,
  constant,
  eq,
  exists,
  type FunctionSymbol,
  forall,
  functionSymbol,
  implies,
  intVariable,
  le,
  lt,
  mul,
  ne,
  type Scalar,
  substitute,
  sum,
  type Term,
} from "../../../src/tools/prove/terms/term.js";
import { compileTerms } from "../../support/compile-terms.js";
import { seeded } from "../../support/mutations.js";
import { numeral, RandomTerms } from "./random-terms.js";
import { lacksZ3, testSolver } from "./support.js";

const solver = await testSolver();
const check = (...formulas: Term[]) => withSession(solver, (session) => session.check(formulas));

describe("queries", () => {
  const [x, y, n] = [intVariable("x"), intVariable("y"), intVariable("n", 0)];
  const table = functionSymbol("f", ["Int"], "Int", 0);
  const f = (key: Term) => apply(table, [key]);
  const upToN = (body: Term) => forall([x], implies(and(le(1, x), le(x, n)), body));

  it("have cores, and bounds that return after a scope", () => {
    withSession(solver, (session) => {
      session.scoped(() => {
        session.assert(eq(n, f(x)));
        expect(session.check([le(y, 0), lt(n, f(x))])).toEqual({ kind: "unsat", core: [lt(n, f(x))] });
      });
      expect(session.check([lt(n, f(x))]).kind).toBe("sat");
      expect(session.check([eq(add(n, f(x)), y), lt(y, 0)]).kind).toBe("unsat");
    });
  });

  it("have exact values", () => {
    const answer = check(eq(x, constant(-(3n ** 40n))), eq(f(x), 7), eq(x, y));
    expect(answer.kind === "sat" && answer.solution.values([y, f(y), f(0)])).toEqual([-(3n ** 40n), 7, 0]);
  });

  it("end at a limit, and go on afterwards", () => {
    const hard = eq(sum([x, y, n].map((term) => mul(term, mul(term, term)))), 33);
    withSession(solver, (session) => {
      expect(session.check([hard], { resources: 500 }).kind).toBe("unknown");
      expect(session.check([hard], { milliseconds: 20 }).kind).toBe("unknown");
      expect(session.scoped(() => session.check([lt(x, y), lt(y, x)]).kind)).toBe("unsat");
    });
  });

  it("do not share a witness between conjuncts, or between instances", () => {
    const takes = (value: Term) => exists([y], eq(f(y), value));
    expect(check(and(takes(1), takes(2)), takes(3))).toMatchObject({ kind: "sat", isReal: true });
    expect(check(upToN(takes(x)), le(3, n))).toMatchObject({ kind: "sat", isReal: true });
  });

  it("are not vacuous for an empty range", () => {
    const answer = check(upToN(false));
    expect(answer.kind === "sat" && answer.solution.value(n)).toBe(0);
  });

  it("do not call a solution of some instances real", () => {
    const answer = withSession(solver, (session) =>
      session.check([forall([x], lt(f(add(x, 1)), f(x)))], { confirm: false }),
    );
    expect(answer).toMatchObject({ kind: "sat", isReal: false });
  });

  it("go to Z3's quantifiers if no term is a useful instance", () => {
    expect(check(forall([x], and(ne(mul(2, x), y), ne(add(mul(2, x), 1), y)))).kind).toBe("unsat");
  });
});

describe.skipIf(lacksZ3)("random formulas, compared with the command z3", () => {
  const answersTo = (queries: string[], declarations = "") => {
    const input =
      declarations + queries.map((query) => `(push 1)${query.replace("(set-logic ALL)", "")}(pop 1)`).join("\n");
    return execFileSync("z3", ["-in", "-T:60"], { input, encoding: "utf8" }).trim().split("\n");
  };

  it("are folded, evaluated and printed exactly", () => {
    const random = seeded(1);
    const source = new RandomTerms(random, "arithmetic");
    const queries = Array.from({ length: 600 }, (_, index) => {
      const { term, text } = index % 3 ? source.integer(3) : source.formula(2);
      const values = [random(6) - 2, random(4) ** 20, random(19) - 9];
      const inputs = new Map(source.variables.map((variable, at) => [variable, values[at] as number]));
      const [value, folded] = compileTerms(source.variables, [term, substitute(term, inputs)])(values) as [
        Scalar,
        Scalar,
      ];
      expect(folded, text).toBe(value);
      const bindings = [...inputs].map(([{ name }, input]) => `(${name} ${numeral(input)})`).join("");
      const printed = standaloneQuery([...[...inputs].map((pair) => eq(...pair)), ne(term, constant(value))], "atoms");
      return `(push 1)(assert (let (${bindings}) (distinct ${text} ${numeral(value)})))(check-sat)(pop 1)${printed}`;
    });
    expect(answersTo(queries, source.declarations)).toEqual(Array(1200).fill("unsat"));
  });

  it("keep their meaning when printed with quantifiers", () => {
    const source = new RandomTerms(seeded(3), "quantifiers");
    const cases = Array.from({ length: 40 }, () => source.formula(2));
    const expected = answersTo(
      cases.map(({ text }) => `(assert ${text})(check-sat)`),
      source.declarations,
    );
    expect(answersTo(cases.map(({ term }) => standaloneQuery([term], "kept")))).toEqual(expected);
  });

  it("have the same answers with instances as with their quantifiers spelled out", () => {
    const source = new RandomTerms(seeded(2), "quantifiers");
    const cases = Array.from({ length: 150 }, () => [3, 3, 2, 2, 1].map((depth) => source.formula(depth)));
    const texts = cases.map((parts) => `${parts.map(({ text }) => `(assert ${text})`).join("")}(check-sat)`);
    const scripts: string[] = [];
    const session = solver.open();
    const decide = (formulas: Term[]) => {
      session.assert(all(formulas.slice(0, 2)));
      const answer = session.check(formulas.slice(2));
      if (answer.kind === "unsat") scripts.push(session.script(formulas.slice(2)));
      if (answer.kind !== "sat") return answer.kind;
      const { solution, isReal } = answer;
      const call = (symbol: FunctionSymbol, keys: readonly Scalar[]) =>
        solution.value(apply(symbol, keys.map(constant)));
      const evaluate = compileTerms(source.variables, [all(formulas)]);
      expect([isReal, ...evaluate(solution.values(source.variables), { call, integers: [-1, 0, 1, 2, 3] })]).toEqual([
        true,
        true,
      ]);
      return answer.kind;
    };
    const answers = cases.map((parts) => session.scoped(() => decide(parts.map(({ term }) => term))));
    session.close();
    expect(answers).toEqual(answersTo(texts, source.declarations));
    expect(answersTo(scripts)).toEqual(answers.filter((answer) => answer === "unsat"));
    for (const kind of ["sat", "unsat"]) expect(answers.filter((answer) => answer === kind).length).toBeGreaterThan(30);
  });
});
