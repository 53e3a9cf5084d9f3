import { describe, expect, test } from "vitest";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { type LoadOptions, loadSpec, resolveQuery, specOf, tlcStatusOf } from "../../../src/tla/modules/index.js";
import { meanings } from "./meanings.js";
import { type Bodies, moduleText, optionsOf } from "./support.js";

function problemsOf(options: LoadOptions): string[] {
  const { diagnostics, source } = loadSpec(options);
  return diagnostics.map(({ code, span, message, hint }) => {
    return `${code} at ${span && source.slice(span)}: ${message}${hint === undefined ? "" : `; ${hint}`}`;
  });
}

function specFor(options: LoadOptions) {
  const { spec, diagnostics } = loadSpec(options);
  if (spec === undefined) throw new Error(diagnostics[0]?.message);
  return spec;
}

/** The errors of a model, after its assumptions are evaluated. */
function errorsOf(options: LoadOptions): string[] {
  const { diagnostics } = compileTla(options.text, options);
  return diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
}

const CLOCK = "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 3\nSpec == Init /\\ [][Next]_x\n";
const RUN = "SPECIFICATION Spec\n";

describe("meanings", () => {
  test.each(meanings)("$title", ({ bodies, config, facts }) => {
    const assuming = (lines: readonly string[]) =>
      errorsOf(optionsOf({ ...bodies, M: [bodies.M, ...lines].join("\nASSUME ") }, config));
    expect(assuming(facts)).toEqual([]);
    expect(assuming([`~(${facts[0]})`])).toHaveLength(1);
  });

  test("two extended modules that declare the same constant share it", () => {
    const bodies = {
      M: "EXTENDS A, B\nASSUME X = 1 /\\ Y = 1",
      A: "CONSTANT c\nX == c",
      B: "CONSTANT c\nY == c\nASSUME c = 1",
    };
    expect(errorsOf(optionsOf(bodies, "CONSTANT c = 1"))).toEqual([]);
  });

  test("a parameter of a recursive operator may replace a variable of an instance", () => {
    const bodies = {
      M: "I(p) == INSTANCE Cell WITH v <- p\nRECURSIVE F(_)\nF(k) == IF k THEN I(k)!Now ELSE F(TRUE)",
      Cell: "VARIABLE v\nNow == v",
    };
    expect(errorsOf(optionsOf(bodies))).toEqual([]);
  });

  test("the assumptions are those of the root and of what it extends", () => {
    const bodies = {
      M: "EXTENDS A, B\nINSTANCE C\nASSUME Own == TRUE\nAXIOM FALSE",
      A: "ASSUME Base == TRUE",
      B: "EXTENDS A",
      C: "ASSUME FALSE",
    };
    expect(specFor(optionsOf(bodies)).assumptions.map(({ name }) => name)).toEqual(["Base", "Own"]);
  });

  test("an error in a theorem matters only if the theorem is evaluated", () => {
    const text = "THEOREM Nope\nTHEOREM T == Nope\n";
    expect(problemsOf(optionsOf(text))).toEqual([]);
    expect(errorsOf(optionsOf(`${text}ASSUME T`)).join()).toContain("the theorem `T`");
  });

  test("a user's file replaces a community module, but no standard one", () => {
    const bodies = { M: "EXTENDS Naturals, Functions\nASSUME Range = 1 + 1", Naturals: "", Functions: "Range == 2" };
    expect(errorsOf(optionsOf(bodies))).toEqual([]);
  });

  test("a name that a community module only passes on is still found by its arity", () => {
    const bodies = { M: "EXTENDS SequencesExt, A\nASSUME Max({1, 2}) = Max(1, 2)", A: "Max(a, b) == b" };
    expect(errorsOf(optionsOf(bodies))).toEqual([]);
  });

  test("a later module of a file is found", () => {
    const text = moduleText("M", "EXTENDS A\nASSUME X") + moduleText("A", "X == TRUE");
    expect(errorsOf({ ...optionsOf(""), text })).toEqual([]);
  });

  test("--const takes expressions and model values, and replaces the configuration", () => {
    const options = optionsOf("CONSTANTS N, S, Nil\nASSUME N = {1, 2} /\\ Nil \\notin S /\\ S # {}", "CONSTANT N = 0");
    expect(errorsOf({ ...options, constants: { N: "1..(-1 + 3)", S: "{p, q}", Nil: "Nil" } })).toEqual([]);
  });

  test("--claim adds invariants and properties by their level", () => {
    const options = optionsOf(`${CLOCK}A == x < 3\n\\* Stays small.\nB == x < 4\nC == <>A`, `${RUN}INVARIANT A`);
    const { invariants, properties } = specFor({ ...options, claims: ["A", "B", "C"] });
    expect([invariants, properties].map((list) => list.map(({ name }) => name))).toEqual([["A", "B"], ["C"]]);
    expect(invariants[1]?.doc).toBe("Stays small.");
  });

  test("a clone of the input gives the same file table and order", () => {
    const spec = specFor({ ...optionsOf({ M: "EXTENDS A, TLC\nCONSTANT c", A: 'X == "x"' }), constants: { c: "-1" } });
    const again = specOf(structuredClone(spec.input));
    expect([again.order, again.source.others]).toEqual([spec.order, spec.source.others]);
  });

  test("a query sees the root module and the model values, and leaves no names behind", () => {
    const spec = specFor(optionsOf(`CONSTANT S\n`, "CONSTANT S = {p}"));
    const messages = (text: string) => resolveQuery(spec, text).diagnostics.map(({ message }) => message);
    expect(messages("LET q == p IN q \\in S")).toEqual([]);
    expect(messages("q")).toEqual(["unknown name `q`"]);
    expect(messages("(S')'")).toEqual(["a prime cannot take an action"]);
  });
});

describe("errors", () => {
  const LEVELS = "VARIABLE x\nX == ";
  const modules: readonly (readonly [Bodies | string, string])[] = [
    [
      "EXTENDS Sequence\nX == Len(<<>>)",
      "E0901 at Sequence: cannot find the module `Sequence`; did you mean `Sequences`?",
    ],
    ["I == INSTANCE Far\nX == I!Y", "--library DIR"],
    [{ M: "EXTENDS A", A: "INSTANCE M" }, "depends on itself: M → A → M"],
    ["Count == 1\nX == Cuont = Cuont", "E0902 at Cuont: unknown name `Cuont`; did you mean `Count`?"],
    ["X == Len(<<>>)", "add `EXTENDS Sequences`"],
    ["X == 1 + 1", "add `EXTENDS Naturals`"],
    ["EXTENDS Naturals\nX == -1", "add `Integers` to `EXTENDS`"],
    ["X == true", "write `TRUE`"],
    ["X == Y\nY == 1", "`Y` is used above its declaration"],
    ["F(a, b) == F(b, a)", "write `RECURSIVE F(_, _)`"],
    [{ M: "EXTENDS A\nY == X", A: "LOCAL X == 1" }, "it is `LOCAL` in `A`"],
    [{ M: "I == INSTANCE A\nY == Send", A: "Send == 1" }, "did you mean `I!Send`?"],
    [{ M: "I == INSTANCE A\nY == I!Sned", A: "Send == 1" }, "has no definition `Sned`; did you mean `Send`?"],
    ["X == {1}\nY == X!2", "`X` has no such label or subexpression"],
    ["X == 1\nX == 2", "E0903 at X: `X` is already a definition"],
    ["VARIABLE x\nX == \\E x \\in {} : x", "`x` is already a variable"],
    ["EXTENDS Sequences\nHead == 1", "already defined in the module `Sequences`"],
    ["EXTENDS SequencesExt\nLast == 1", "already defined in the module `SequencesExt`"],
    ["EXTENDS SequencesExt\nMax == 1\nX == \\E Max \\in {} : TRUE", "`Max` is already a definition"],
    ["X == [a |-> 1, a |-> 2]", "has the field `a` twice"],
    [{ M: "EXTENDS A, B", A: "X == 1", B: "VARIABLE X" }, "E0903 at B: `B` brings a second `X`"],
    ["F(a, b) == a\nX == F(1)", "E0904 at F: `F` takes 2 arguments, but is given 1; write `F(a, b)`"],
    ["f == <<1>>\nX == f(1)", "write square brackets"],
    ["F(G(_)) == G(1)\nX == F(1)", "an operator with 1 argument is needed here"],
    ["RECURSIVE F(_)\nF(a, b) == a", "declared with 1 argument, but defined with 2"],
    [`${LEVELS}(x')'`, "a prime cannot take an action"],
    [`P(a) == a'\n${LEVELS}P(x')`, "E0905 at x': `P` cannot take an action"],
    [`${LEVELS}[](x' = x)`, "write `[][A]_vars`"],
    [`${LEVELS}x' = x /\\ <>x`, "joins this action with a temporal formula"],
    [`${LEVELS}[][<>x]_x`, "`[A]_v` cannot take a temporal formula"],
    [`${LEVELS}x' ~> x`, "cannot take an action"],
    ["VARIABLE x\nASSUME x", "an assumption must be constant"],
    ["VARIABLE x\nRECURSIVE A, B\nA == B \\/ x\nB == A\nASSUME B", "an assumption must be constant"],
    [{ M: "VARIABLE x\nINSTANCE A WITH c <- x", A: "CONSTANT c\nVARIABLE x" }, "cannot replace the constant `c`"],
    [{ M: "INSTANCE A", A: "CONSTANTS c, d" }, "E0906 at A: this instance of `A` gives no value to `c` and `d`"],
    [{ M: "INSTANCE A WITH Sise <- 1", A: "CONSTANT Size" }, "did you mean `Size`?"],
    ["X == @", "E0907 at @"],
    ["F(G(_)) == G(1)\nX == F(LAMBDA a : 1)\nY == X!1", "E0907 at 1: this part of `X` is an operator"],
    ["F(a) == a\nX == F(LAMBDA a : a)", "`LAMBDA` makes an operator"],
    ["RECURSIVE F(_)", "declared `RECURSIVE`, but not defined"],
    ["RECURSIVE F(_)\nF(a) == a' = 1 \\/ F(1)", "primes its parameter `a`"],
    ["RECURSIVE F(_)\nF(a) == UNCHANGED a \\/ F(1)", "primes its parameter `a`"],
    ["RECURSIVE F(_)\nF(a) == [TRUE]_a \\/ F(1)", "primes its parameter `a`"],
    ["X == \\E a \\in {} : l:: a", "must have the parameters `a`"],
  ];
  test.each(modules)("%j", (bodies, expected) => {
    const options = optionsOf(bodies);
    const found = problemsOf(options).filter((each) => !each.includes("names no behaviour"));
    expect(found).toEqual([expect.stringContaining(expected)]);
    expect(tlcStatusOf(loadSpec(options).diagnostics)).toBe(150);
  });

  test.each([
    ["CONSTANT N", RUN, 151, "E0910 at N: the constant `N` has no value; add `CONSTANT N = …` to M.cfg"],
    ["CONSTANT Size", `${RUN}CONSTANT Sise = 1`, 151, "did you mean `Size` there?"],
    ["CONSTANT N", `${RUN}CONSTANT N <- Init`, 151, "`Init` is a state expression, and cannot replace"],
    ["CONSTANT F(_)", `${RUN}CONSTANT F <- Init`, 151, "`F` takes 1 argument, but `Init` takes 0"],
    ["", `${RUN}CONSTANT Nope <- Init`, 151, "has no constant or definition `Nope`"],
    [
      "TypeOK == TRUE",
      `${RUN}INVARIANT TypeOk`,
      151,
      "E0911 at TypeOk: the module `M` has no definition `TypeOk`; did",
    ],
    ["P(a) == a", `${RUN}INVARIANT P`, 151, "needs 1 argument"],
    ["", `${RUN}PROPERTY Next`, 151, "write `[][A]_vars`"],
    ["", `${RUN}INIT Init`, 151, "keep only `SPECIFICATION`"],
    ["", "", 151, "names no behaviour to check; add `SPECIFICATION Spec`"],
    ["", `${RUN}INVARIANT Spec`, 76, "E0912 at Spec: `INVARIANT` cannot take `Spec`, which is a temporal formula"],
    ["", "INIT Init", 75, "E0913 at Init: the configuration has `INIT`, but no `NEXT`"],
    ["", `${RUN}CONSTANT N = =`, 255, "E0853"],
    ["", `${RUN}CONSTANT N = 1`, 0, "W0303 at N"],
  ])("%j with %j", (body, config, status, expected) => {
    const options = optionsOf(CLOCK + body, config);
    expect(problemsOf(options)).toEqual([expect.stringContaining(expected)]);
    expect(tlcStatusOf(loadSpec(options).diagnostics)).toBe(status);
  });

  test("independent errors are reported together", () => {
    const found = problemsOf(optionsOf(`${CLOCK}CONSTANT N\nA == y\nB == Init(1)\nC == (A')'`, `${RUN}INVARIANT D`));
    expect(found.map((each) => each.slice(0, 5))).toEqual(["E0910", "E0902", "E0904", "E0905", "E0911"]);
  });

  test("with `--pluscal file`, a missing translation is the only error of a PlusCal module", () => {
    const text = "(* --algorithm A variables x = 0; begin skip; end algorithm *)\nInv == x = 0";
    expect(problemsOf({ ...optionsOf(text, `${RUN}INVARIANT Inv`), pluscal: "file" })).toEqual([
      expect.stringContaining("E0855"),
    ]);
  });

  test("a module in a file of another name loads with a warning", () => {
    expect(problemsOf({ ...optionsOf(""), name: "specs/Other.tla" })).toEqual([expect.stringContaining("W0301 at M")]);
  });
});

describe("large specs", () => {
  const lines = (count: number, line: (index: number) => string) =>
    Array.from({ length: count }, (_, index) => line(index)).join("\n");

  test("long chains and lists load", () => {
    const chain = `D0 == TRUE\n${lines(10_000, (index) => `D${index + 1} == ~D${index}`)}\nASSUME D10000`;
    const sum = `EXTENDS Naturals\nX == 0${" + 1".repeat(1900)}`;
    const list = `X ==\n${lines(20_000, () => "  /\\ TRUE")}`;
    for (const text of [chain, sum, list]) expect(problemsOf(optionsOf(text))).toEqual([]);
  });

  test("instances that double at each level are refused", () => {
    const levels = Array.from({ length: 40 }, (_, index) => [
      `L${index}`,
      `A == INSTANCE L${index + 1}\nB == INSTANCE L${index + 1}`,
    ]);
    const options = optionsOf({ M: "EXTENDS L0", ...Object.fromEntries(levels), L40: "" });
    expect(problemsOf(options)).toEqual([expect.stringContaining("E0908")]);
  });
});
