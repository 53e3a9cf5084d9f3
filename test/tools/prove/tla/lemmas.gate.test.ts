import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/index.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import type { ProofTable, TableOptions } from "../../../../src/tools/prove/table/result.js";
import { writtenRow } from "../../../../src/tools/prove/table/rows.js";
import { tlaFormulas, tlaLemmas, vocabularyLimits, withLemmas } from "../../../../src/tools/prove/tla/lemmas/lemmas.js";
import { definitionsIn, withInvariant } from "../../../../src/tools/prove/tla/lemmas/written.js";
import { proveRows, tlaTable } from "../../../../src/tools/prove/tla/table/tla-table.js";
import { translate } from "../../../../src/tools/prove/tla/translate/translate.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { vocabularyOf } from "../../../../src/tools/prove/vocabulary/vocabulary.js";
import { AMPLE_SECONDS as seconds, testSolver } from "../support.js";

const { raw } = String;
const inputOf = (body: string, config = "", claims: readonly string[] = []) => ({
  name: "M.tla",
  text: `---- MODULE M ----\nEXTENDS Integers\n${body}\n====\nnotes\n====`,
  config: { name: "M.cfg", text: `INIT Init NEXT Next ${config}\n` },
  modules: [],
  constants: {},
  claims,
});

describe("lemmas as TLA+", () => {
  it("mean what the translation means", async () => {
    const formulas = raw`(p = Nil) <=> (n = None)
n # None => (n + 1) % 2 = 1 - (n - 1) * (-n)
(p = Nil => n = 1) => n = 2
~(\E i \in S : p = i) \/ (n = 1 /\ msgs = {})
\A i \in S : i \in DOMAIN f => f[i] = n
f = <<>>
\A m \in msgs : m.type = "b" => m.to = p
[type |-> "a"] \in msgs
p \in S /\ {m.to : m \in {k \in msgs : k.type = "b"}} = S \ {p}
t \in S \/ t = {}
<<p, n>> = <<Nil, 1>>
(IF p = Nil THEN 1 ELSE 2) = n`.split("\n");
    const body = raw`CONSTANTS S, Nil, None VARIABLES p, n, f, msgs, t
Init == /\ p \in S \cup {Nil} /\ n \in {1, 2, None} /\ t \in {Nil, {}, S} \cup S
        /\ \E D \in SUBSET S : f = [i \in D |-> 1]
        /\ msgs \in SUBSET ([type : {"a"}] \cup [type : {"b"}, to : S])
Next == UNCHANGED <<p, n, f, msgs, t>>
${formulas.map((formula, at) => `F${at} == ${formula}`).join("\n")}`;
    const config = "CONSTANTS S = {a, b} Nil = Nil None = nothing";
    const { spec } = compileInput(
      inputOf(
        body,
        config,
        formulas.map((_, at) => `F${at}`),
      ),
    );
    const translation = translate(spec, { every: ["S"] });
    const { model } = new Problem({ text: translation.text });
    const printed = tlaFormulas(
      model.claims.map((_, at) => writtenRow(at, model).formula),
      spec,
      translation,
    );
    const same = formulas.map((_, at) => `(F${at} <=> (${printed[at]}))`).join(" /\\ ");
    const result = await check(compileInput(inputOf(`${body}\nSame == ${same}`, config, ["Same"])), {
      engine: "reference",
    });
    expect(result.claims).toMatchObject([{}, { name: "Same", status: "holds" }]);
  });

  it("count the items of a sequence without a community module", () => {
    const body = raw`INSTANCE Sequences VARIABLE q
Init == q = <<>>
Next == \E k \in {"a", "b"} : q' = Append(q, [kind |-> k])`;
    const { spec } = compileInput(inputOf(body));
    expect(tlaFormulas(["sum(1 for {f_kind: s_a} in v_q) == 2"], spec, translate(spec))).toEqual([
      raw`Cardinality({p \in DOMAIN q : q[p].kind = "a"}) = 2`,
    ]);
  });

  it("avoid the order of model values and the cut of Nat, and name a missing module", () => {
    const body = raw`CONSTANT S VARIABLES x, y, n
Init == x \in S /\ y = x /\ n = 0
Next == x' \in S /\ y' = x /\ n' \in Nat
Reason == TRUE`;
    const { spec } = compileInput(inputOf(body, "CONSTANT S = {a, b, c}"));
    const translation = translate(spec, { every: ["S"] });
    const { model } = new Problem({ text: translation.text });
    const printedWith = (limits?: ReturnType<typeof vocabularyLimits>) =>
      tlaFormulas(
        present(vocabularyOf(model, { limits }).scopes[0]).atoms.map(({ text }) => text),
        spec,
        translation,
      );
    expect(printedWith()).toContain(undefined);
    expect(printedWith(vocabularyLimits(translation))).not.toContain(undefined);
    const text = `invariant R: size({${translation.variables[0]?.id}}) == 1`;
    const lemmas = present(tlaLemmas({ name: "R", count: 1, text }, spec, translation));
    expect(lemmas.text).toBe("\\* Needs EXTENDS FiniteSets.\nReason2 ==\n  /\\ Cardinality({x}) = 1");
    expect(compileInput(withLemmas(spec.input, lemmas)).claims).toMatchObject([{ name: "Reason2" }]);
  });

  it("are added, edited and removed in both files", () => {
    const input = inputOf("VARIABLE x\nInit == /\\ x = 0\n        /\\ (TRUE)\nNext == (x' = x)");
    const formulas = [...definitionsIn(input.text).values()].map(({ formula }) => formula);
    expect(formulas).toEqual(["/\\ x = 0\n/\\ (TRUE)", "(x' = x)"]);
    const edit = (from: typeof input, name?: string, replaces?: string) => {
      const lemma = name ? { name, formula: present(formulas[0]) } : undefined;
      const { text, config } = withInvariant(compileInput(from).spec, lemma, replaces);
      return { ...from, text, config: { ...from.config, text: config } };
    };
    const renamed = edit(edit(input, "A"), "B", "A");
    expect(compileInput(renamed).claims).toMatchObject([{ name: "B" }]);
    expect(edit(renamed, undefined, "B")).toMatchObject({
      text: input.text,
      config: { text: "INIT Init NEXT Next\n" },
    });
  });
});

describe("the table of a module", async () => {
  const solver = await testSolver();
  const tableOf = (body: string, options?: TableOptions) =>
    tlaTable(inputOf(`VARIABLES x, y\nInit == x = 0 /\\ y = 0\n${body}`, "INVARIANT Inv"), solver, {
      seconds,
      ...options,
    });
  const cellsOf = ({ rows }: ProofTable) =>
    rows.map(({ name, cells }) => `${name}: ${cells.map(({ status }) => status)}`);

  it("has a row for each named conjunct and each found lemma", async () => {
    const body = raw`Next == x' = y /\ y' = (2 * y) % 4  A == x = 0  B == y = 0  Inv == A /\ B`;
    const weak = await tableOf(body, { without: ["B"] });
    expect(cellsOf(weak)).toEqual(["A: kept,broken", "no errors: kept,kept"]);
    expect(weak).toMatchObject({ status: "not-inductive", leftOut: ["B"], columns: [{}, { name: "Next" }] });
    const strong = await tableOf(body, { without: ["B"], lemmas: "Reason ==\n  /\\ y = 0" });
    expect(strong).toMatchObject({ status: "proved", basis: { specification: "Init and Next" } });
  });

  it("learns from a proof which rows it needs", async () => {
    const body = raw`VARIABLES x, y  A == x = 0  B == y = 0  Inv == A /\ B  Init == Inv  Next == x' = y /\ y' = (2 * y) % 4`;
    const { claims } = await proveRows(inputOf(body, "INVARIANT Inv"), solver, { seconds, claims: ["A"] });
    expect(claims[0]?.uses).toContain("B");
  });

  it("does not call a row true that only the cut of Nat keeps true", async () => {
    const { status, rows } = await tableOf(
      raw`Next == x' = y /\ \E n \in Nat : y' = (IF n = 500 THEN 1 ELSE 0)  Inv == x = 0`,
    );
    expect(status).toBe("not-inductive");
    expect(rows[0]).toMatchObject({ cells: [{}, { firstState: "unknown" }], searches: [{ isComplete: false }] });
  });

  it("covers each candidate of a CHOOSE", async () => {
    const next = raw`Next == y' = y /\ x' = CHOOSE n \in 0..2 : n >= y`;
    expect(await tableOf(`${next}  Inv == x < 3`)).toMatchObject({ status: "proved" });
    expect(await tableOf(`${next}  Inv == x < 2`)).toMatchObject({ status: "undecided" });
  });

  it.each([
    raw`Next == UNCHANGED <<x, y>>  Inv == \E m \in Nat : \A n \in Nat : n + x <= m`,
    raw`Next == y' = y /\ x' = (CHOOSE s \in {<<1>>, <<y>>} : TRUE)[1]  Inv == x < 3`,
  ])("is undecided at the place of what it cannot take: %s", async (body) => {
    expect(await tableOf(body)).toMatchObject({
      status: "undecided",
      reason: expect.stringContaining("line 5 of M.tla"),
    });
  });
});
