import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { fingerprintOf } from "../../../src/tla/engine/fingerprint.js";
import { libraryModule } from "../../../src/tla/library/index.js";
import { loadSpec } from "../../../src/tla/modules/index.js";
import { digestOf } from "../../../src/tla/modules/published-texts.js";
import type { Definition } from "../../../src/tla/syntax/ast.js";
import { parseModules } from "../../../src/tla/syntax/parse.js";
import { type Bodies, optionsOf } from "./support.js";

/** Like an early release. Its written fold takes the elements in the opposite order of the built-in one. */
const SETS = String.raw`LOCAL INSTANCE Naturals
LOCAL INSTANCE FiniteSets
RECURSIVE FoldSet(_, _, _)
FoldSet(op(_, _), base, set) ==
  IF set = {} THEN base ELSE LET x == CHOOSE x \in set : TRUE IN op(x, FoldSet(op, base, set \ {x}))
ReduceSet(op(_, _), set, acc) == FoldSet(op, acc, set)
Quantify(S, P(_)) == 99
`;
const APPEND = "LAMBDA item, rest : Append(rest, item)";
const FOLD = `FoldSet(${APPEND}, <<>>, {1, 2, 3})`;
const usingSets = (units: string) => `EXTENDS Naturals, Sequences, FiniteSetsExt\n${units}`;

/** These texts are not the published ones, so only `everystep tlc` overrides their operators. */
const asTlc = (bodies: Bodies, config = "") => ({ ...optionsOf(bodies, config), pluscal: "tlc" as const });

function errorsOf(bodies: Bodies, config = ""): string[] {
  const options = asTlc(bodies, config);
  const { diagnostics } = compileTla(options.text, options);
  return diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
}

const specOf = (bodies: Bodies) => present(loadSpec(asTlc(bodies)).spec);
const messagesOf = (bodies: Bodies) => specOf(bodies).moduleNotes.map(({ message }) => message);

describe("the file of a community module in `everystep tlc`", () => {
  it.each([
    ["extended", usingSets(`ASSUME ${FOLD} = <<1, 2, 3>>`)],
    ["called by a written operator", usingSets(`ASSUME ReduceSet(${APPEND}, {1, 2}, <<>>) = <<1, 2>>`)],
    ["written in TLA+ among the built-in ones", usingSets("ASSUME Quantify(1..5, LAMBDA n : n > 3) = 2")],
    ["instantiated", `EXTENDS Sequences\nLOCAL INSTANCE FiniteSetsExt\nASSUME ${FOLD} = <<1, 2, 3>>`],
    ["of a named instance", `EXTENDS Sequences\nI(n) == INSTANCE FiniteSetsExt\nASSUME I(1)!${FOLD} = <<1, 2, 3>>`],
    ["extended by a built-in module", `EXTENDS SequencesExt\nASSUME ${FOLD} = <<1, 2, 3>>`],
  ])("has a built-in operator that is %s", (_, M) => {
    expect(errorsOf({ M, FiniteSetsExt: SETS })).toEqual([]);
  });

  it("keeps the new and the edited operators that have no override", () => {
    const M = usingSets(`ASSUME Newer = 7 /\\ Max({1}) = 8 /\\ ${FOLD} = <<1, 2, 3>>`);
    expect(errorsOf({ M, FiniteSetsExt: `${SETS}Newer == 7\nMax(S) == 8` })).toEqual([]);
  });

  it.each([
    ["kSubset(k, S) == 0", "kSubset(1, {5}) = {{5}}"],
    ["kSubset(S, k) == 0", "kSubset({5}, 1) = 0"],
    ["kSubset(k, S, more) == 0", "kSubset(1, {5}, 1) = 0"],
  ])("has an override only if the parameters fit: %s", (definition, fact) => {
    expect(errorsOf({ M: usingSets(`ASSUME ${fact}`), FiniteSetsExt: SETS + definition })).toEqual([]);
  });

  it("gives way to the configuration", () => {
    const M = usingSets("Mine(k, S) == 4\nASSUME kSubset(1, {5}) = 4");
    for (const config of ["CONSTANT kSubset <- Mine", "CONSTANT kSubset <- [FiniteSetsExt] Mine"])
      expect(errorsOf({ M, FiniteSetsExt: `${SETS}kSubset(k, S) == 0` }, config)).toEqual([]);
  });

  it("has overrides that depend on no other file", () => {
    const SequencesExt = `ToSet(s) == 0\nSetToSeq(S) == 0\nReverse(s) == 0\nInsertAt(s, i, e) == 0
      ReplaceAt(s, i, e) == 0\nRemoveAt(s, i) == 0\nFront(s) == 0\nLast(s) == 0\nIsPrefix(s, t) == 0
      FoldSeq(op(_, _), base, seq) == 0`;
    const M = "EXTENDS Naturals, SequencesExt\nASSUME FoldSeq(+, 0, <<3, 4>>) = 7";
    expect(errorsOf({ M, SequencesExt, Functions: "FoldFunction(op(_, _), base, fun) == 0" })).toEqual([]);
  });

  it.each([
    ["BagsExt", "FoldBag(+, 0, <<2, 1>>) = 4"],
    ["Bitwise", "(6 & 3) = 2 /\\ shiftR(8, 2) = 2"],
    ["CSV", "TRUE"],
    ["DyadicRationals", "Half(One).den = 2"],
    ["FiniteSetsExt", "SumSet({3, 4}) = 7"],
    ["Functions", "AntiFunction(<<2, 1>>) = <<2, 1>>"],
    ["Graphs", "AreConnectedIn(1, 2, [node |-> {1, 2}, edge |-> {<<1, 2>>}])"],
    ["GraphViz", "TRUE"],
    ["IOUtils", 'atoi("12") = 12'],
    ["SequencesExt", "SetToSeq({2, 1}) = <<1, 2>>"],
    ["Statistics", "TRUE"],
    ["SVG", "PointOnLine([x |-> 0, y |-> 0], [x |-> 4, y |-> 2], 2).x = 2"],
    ["UndirectedGraphs", "ConnectedComponents([node |-> {1, 2}, edge |-> {{1, 2}}]) = {{1, 2}}"],
    ["VectorClocks", "CausalOrder(<<<<2>>, <<1>>>>, LAMBDA e : e, LAMBDA e : 1, LAMBDA c : {1}) = <<<<1>>, <<2>>>>"],
  ])("%s is recognised, and its placeholders are replaced", (name, fact) => {
    const lines = present(libraryModule(name)).replaceAll("NATIVE", "FALSE").split("\n");
    const bodies = { M: `EXTENDS Integers, ${name}\nASSUME ${fact}`, [name]: lines.slice(1, -2).join("\n") };
    expect(errorsOf(bodies)).toEqual([]);
    expect(messagesOf(bodies)).toEqual([expect.stringContaining(`\`${name}\` is the community module`)]);
  });

  it("has the verdicts of the built-in module, and the result names it", async () => {
    const M = usingSets(`VARIABLE q\nInit == q = ${FOLD}\nNext == UNCHANGED q\nNewestFirst == Head(q) = 3`);
    const options = asTlc({ M, FiniteSetsExt: SETS }, "INIT Init NEXT Next INVARIANT NewestFirst");
    const { status, remarks } = await check(present(compileTla(options.text, options).model));
    expect(status).toBe("fails");
    const message = "`FiniteSetsExt` is the community module: as in TLC, built-in code replaces the written `FoldSet`";
    expect(remarks).toContainEqual(expect.objectContaining({ code: "community module", message }));
  });

  it("changes the fingerprint of a checkpoint only if an override is used", () => {
    const textsOf = (fact: string) => {
      const spec = specOf({ M: usingSets(`ASSUME ${fact}`), FiniteSetsExt: SETS });
      return fingerprintOf({ spec, options: {} })[1];
    };
    const builtIn = libraryModule("FiniteSetsExt");
    expect(textsOf("TRUE")).not.toContain(builtIn);
    expect(textsOf(`${FOLD} = <<>>`)).toContain(builtIn);
  });
});

describe("a module that only has the name of a community module", () => {
  it("keeps an operator that TLC would override", () => {
    const Graphs =
      "AreConnectedIn(m, n, G) == {m, n} \\in G\nIsStronglyConnected(G) == 5\nPath(a, b) == {}\nNone == {}";
    const bodies = {
      M: "EXTENDS Graphs\nASSUME AreConnectedIn(1, 2, {{1, 2}}) /\\ IsStronglyConnected(0) = 5",
      Graphs,
    };
    expect(errorsOf(bodies)).toEqual([]);
    expect(messagesOf(bodies)).toEqual([
      "`Graphs` is your own module, not the community module: it counts as it is written, " +
        "but TLC's overrides would replace its `AreConnectedIn` and `IsStronglyConnected`",
    ]);
  });

  it("is the user's if no operator has the published parameters", () => {
    const FiniteSetsExt = "Quantify(items, Test(_)) == 99\nMine == 1";
    expect(errorsOf({ M: usingSets("ASSUME Quantify({}, LAMBDA n : TRUE) = 99"), FiniteSetsExt })).toEqual([]);
  });

  it("has a gap in `check` if one has them", () => {
    const FiniteSetsExt = SETS.replace("Quantify(S, P(_))", "Quantify(items, Test(_))");
    const bodies = { M: usingSets(`ASSUME ${FOLD} = <<3, 2, 1>>`), FiniteSetsExt };
    const options = optionsOf(bodies);
    expect(compileTla(options.text, options).model?.misreadings).toMatchObject([{ code: "own module" }]);
  });
});

describe("a module that may be the user's own or a changed copy", () => {
  const ONLY_FOLD = SETS.slice(0, SETS.indexOf("ReduceSet"));
  const CHOICES = "factorial[n \\in {1}] == 1\nchoose(n, k) == 12\nMine == 3";
  const BITS = "x & y == 0\nx | y == 0\nx ^^ y == 0\nshiftR(n, pos) == 0\nNot(v) == 14";
  const USUAL = `EXTENDS Naturals
factorial[n \\in Nat] == IF n = 0 THEN 1 ELSE n * factorial[n - 1]
choose(n, k) == factorial[n] \\div (factorial[k] * factorial[n - k])`;
  const OWN_ARITHMETIC = USUAL.replace(
    "EXTENDS Naturals",
    "LOCAL Nat == {0, 2, 4}\nLOCAL a - b == 0\nLOCAL a * b == 1\nLOCAL a \\div b == 7",
  );

  function checkFact(name: string, text: string, fact: string, more: { pluscal?: "tlc" } = {}) {
    const M = `EXTENDS Naturals, Sequences, ${name}\nVARIABLE q\nInit == q = 0\nNext == UNCHANGED q
Fact == q = 0 /\\ ${fact}`;
    const options = { ...optionsOf({ M, [name]: text }, "INIT Init NEXT Next INVARIANT Fact"), ...more };
    return check(present(compileTla(options.text, options).model));
  }

  it.each([
    ["is trimmed", "FiniteSetsExt", ONLY_FOLD, FOLD, "<<3, 2, 1>>", "<<1, 2, 3>>"],
    ["is trimmed and extended", "FiniteSetsExt", `${ONLY_FOLD}A == 1\nB == 2`, FOLD, "<<3, 2, 1>>", "<<1, 2, 3>>"],
    ["has renamed parameters", "FiniteSetsExt", `${SETS}kSubset(size, set) == {}`, "kSubset(1, {5})", "{}", "{{5}}"],
    ["has a further operator", "Combinatorics", CHOICES, "choose(4, 2)", "12", "6"],
    ["has other formulas", "Combinatorics", CHOICES.replace(/\nMine.*/, ""), "choose(4, 2)", "12", "6"],
    ["has the operators of a release", "FiniteSetsExt", SETS, FOLD, "<<3, 2, 1>>", "<<1, 2, 3>>"],
    ["has all published parameters", "Bitwise", BITS.replace("Not(v)", "Not(a)"), "shiftR(8, 1)", "0", "4"],
    ["has an edited helper", "Combinatorics", USUAL.replace("n * ", "n + "), "choose(4, 2)", "0", "6"],
    ["has its own arithmetic", "Combinatorics", OWN_ARITHMETIC, "choose(4, 2)", "7", "6"],
    ["has another `Not`", "Bitwise", BITS, "(6 & 3)", "0", "2"],
  ])("decides no claim if it %s, but `everystep tlc` follows TLC", async (_, name, text, call, written, builtIn) => {
    const { status, gaps } = await checkFact(name, text, `${call} = ${written}`);
    expect(status).toBe("incomplete");
    expect(gaps?.[0]).toMatchObject({ code: "own module", repair: expect.stringContaining(`delete \`${name}.tla\``) });
    expect((await checkFact(name, text, `${call} = ${builtIn}`)).status).toBe("incomplete");
    expect((await checkFact(name, text, `${call} = ${builtIn}`, { pluscal: "tlc" })).status).toBe("holds");
  });

  it("names the edited module that a published operator uses", () => {
    const Combinatorics = USUAL.replace("EXTENDS Naturals", "EXTENDS Folds");
    const Folds = "Nat == {0, 2, 4}\na - b == 0\na * b == 1\na \\div b == 7";
    const options = optionsOf({ M: "EXTENDS Combinatorics\nASSUME choose(4, 2) = 7", Combinatorics, Folds });
    const [gap] = compileTla(options.text, options).model?.misreadings ?? [];
    expect(gap?.reason).toBe("`choose` of `Combinatorics` uses an edited `Folds`");
  });

  it.each([
    ["Combinatorics", CHOICES, "Mine = 3"],
    ["Bitwise", BITS, "Not(1) = 14"],
    ["Graphs", "IsStronglyConnected(G) == 5\nNodes(G) == {}", "IsStronglyConnected(0) = 5"],
  ])("lets a claim hold that uses only the user's operators of %s", async (name, text, fact) => {
    expect((await checkFact(name, text, fact)).status).toBe("holds");
  });

  it.each([
    ["as they are", USUAL],
    ["with comments and other white space", USUAL.replaceAll(" == ", "==(* (* a *) *) \\* b\r\n\t")],
    ["with more parentheses, and a further operator", `${USUAL.replace("n = 0", "(n = 0)")}\nMine == 3`],
  ])("is published with the formulas of `Combinatorics` %s, which would overflow", async (_, text) => {
    expect((await checkFact("Combinatorics", text, "choose(30, 2) = 435 /\\ factorial[4] = 24")).status).toBe("holds");
  });

  it("decides the claims that do not use the edited operator", async () => {
    const M = `EXTENDS Naturals, Bitwise\nCONSTANT Shift(_, _)\nVARIABLE q\nInit == q = 0\nNext == q' = 1
Edited == Shift(q, 1) = 9\nTrue == q < 2\nFalse == q < 1`;
    const config = "INIT Init NEXT Next INVARIANT Edited True False CONSTANT Shift <- shiftR";
    const options = optionsOf({ M, Bitwise: BITS }, config);
    const { claims } = await check(present(compileTla(options.text, options).model), { continue: true });
    expect(claims.map(({ status }) => status)).toEqual(["holds", "undecided", "holds", "fails"]);
  });
});

describe("the digest of a definition", () => {
  const digest = (text: string) => {
    const [unit] = present(parseModules(`---- MODULE M ----\n${text}\n====`, 0).modules[0]).units;
    return digestOf("M", unit as Definition);
  };

  it("depends on the alignment of bullets", () => {
    expect(digest("A == /\\ a\n     /\\ b\n       => c")).not.toBe(digest("A == /\\ a\n     /\\ b\n     => c"));
  });

  it("is the one for which scripts/published-digests.mjs has last run", () => {
    const all = String.raw`A(F(_), x) == LET RECURSIVE G(_) G(y) == y  f[a \in S] == @ IN
      /\ IF x THEN CASE x -> "s" [] OTHER -> I!B(1) ELSE F(LAMBDA z : \A a, b \in S : CHOOSE <<c>> \in T : c)
      /\ <<{1}, {a \in S : a}, {a : a \in S}, [a \in S |-> a], [S -> T], [a |-> 1], [a : S], x[1].a>>
      /\ [x EXCEPT ![1].a = 2]`;
    expect(digest(all)).toMatchInlineSnapshot(`"1pup4bd"`);
  });
});
