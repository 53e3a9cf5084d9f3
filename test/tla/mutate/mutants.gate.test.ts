import { describe, expect, it } from "vitest";
import { applyMutant } from "../../../src/core/base/mutant.js";
import { present } from "../../../src/core/base/present.js";
import { compileTla, rewriteModule } from "../../../src/features/assembly/tla/index.js";
import { compileMutant, mutantsOfTla } from "../../../src/features/assembly/tla/internal.js";

const moduleOf = (name: string, body: string): string => `---- MODULE ${name} ----\n${body}\n====\n`;
const withSteps = (steps: string, name = "M"): string =>
  moduleOf(name, `EXTENDS Naturals, TLC\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n${steps}`);
const PLAIN = "INIT Init NEXT Next";

/** Lists the mutants, each of which must compile without a warning. */
function mutate(text: string, config = PLAIN, other = "") {
  const findModule = (name: string) => (name === "Other" ? { name: "Other.tla", text: other } : undefined);
  const { model, diagnostics } = compileTla(text, {
    name: "M.tla",
    config: { name: "M.cfg", text: config },
    findModule,
  });
  expect(model, diagnostics[0]?.message).toBeDefined();
  const found = mutantsOfTla(present(model));
  for (const mutant of found.mutants) {
    const problems = compileMutant(found.original, mutant, {}).diagnostics.filter(({ code }) => code !== "W0201");
    expect(problems, mutant.description).toEqual([]);
  }
  const edits = found.mutants.map(({ span, replacement, file }) => {
    const old = (file === "M.tla" ? text : other).slice(span.start, span.end);
    return `${old} → ${replacement}`;
  });
  return { ...found, edits, places: [...new Set(found.mutants.map(({ file, within }) => `${file} ${within}`))] };
}

describe("the mutants of TLA+", () => {
  it.each([
    ["x < 3 /\\ x' = x + 1 /\\ y' = y", ["x < 3 → TRUE", "< → <=", "3 → 2", "x' = x + 1 → UNCHANGED x"]],
    ["(x ≥ y % 2) ∧ UNCHANGED ⟨x, y⟩", ["x ≥ y % 2 → TRUE", "≥ → >", "y % 2 → (y % 2) - 1"]],
    ["x' \\in 0..y", ["x' \\in 0..y → UNCHANGED x", "0 → 0 - 1", "0 → 1", "y → y - 1", "y → y + 1"]],
    ["x' = [x EXCEPT !.a = 1, ![2] = y]", ["x' = [x EXCEPT !.a = 1, ![2] = y] → UNCHANGED x", "1 → @", "y → @"]],
    ["x' = [x EXCEPT !.a = 1]", ["x' = [x EXCEPT !.a = 1] → UNCHANGED x"]],
    ["LET A == x' = 1 IN A /\\ x' # y", ["x' = 1 → UNCHANGED x", "A → UNCHANGED x", "x' # y → TRUE"]],
    ["IF x' = y THEN TRUE ELSE FALSE", ["x' = y → TRUE", "x' = y → FALSE"]],
    ['Assert(x < 3, "") /\\ PrintT(x < 3)', []],
    ['LET Check(c) == Assert(c, "") IN Check(x < 3) /\\ (x > 3 => Check(FALSE))', []],
    ['IF x < 3 THEN TRUE ELSE Assert(FALSE, "")', []],
  ])("of %s", (next, edits) => {
    expect(mutate(withSteps(`Next == ${next}`)).edits).toEqual(edits);
  });

  it.each(["\n", "\r\n"])("move no bullet, with the line end %j", (end) => {
    const text = withSteps("Next == IF x < 10 THEN\t/\\ x' = 1 \\* é\n\t\t\t/\\ y' = 1\n ELSE FALSE").replaceAll(
      "\n",
      end,
    );
    const changed = mutate(text).mutants.map((mutant) => applyMutant(text, mutant));
    expect(changed[0]).toContain("IF TRUE   THEN\t/\\");
    expect(changed[2]).toContain(`IF x <=${end}${" ".repeat(14)} 10 THEN\t/\\`);
  });

  it.each([
    ["EXTENDS Other", PLAIN],
    ["VARIABLES x, y\nINSTANCE Other", PLAIN],
    ["VARIABLES a, y\nI == INSTANCE Other WITH x <- a\nSpec == I!Spec", "SPECIFICATION Spec"],
  ])("are in the module of %j", (body, config) => {
    const other = withSteps("Unused == x' = 2\nNext == x' = 1\nSpec == Init /\\ [][Next]_<<x, y>>", "Other");
    expect(mutate(moduleOf("M", body), config, other).places).toEqual(["Other.tla Next"]);
  });

  it("are in the definition that the configuration puts in place of another", () => {
    const text = withSteps("A == x' = 1\nB == x' = 2\nNext == A");
    expect(mutate(text, `${PLAIN} CONSTANT A <- B`).places).toEqual(["M.tla B"]);
  });

  it.each([
    ["INVARIANT", "Small", ["Small"]],
    ["INVARIANT", "Small => y = 0", ["Small"]],
    ["CONSTRAINT", "Small", ["Small"]],
    ["VIEW", "<<Small, y>>", ["Small"]],
    ["PROPERTY", "[][y' # y => Next]_x", ["Small", "Next"]],
    ["PROPERTY", "[][~Next => y' = y]_x", ["Small", "Next"]],
    ["PROPERTY", "[][Next => y = 0]_x", []],
    ["INVARIANT", "ENABLED Next", []],
    ["PROPERTY", "LET Bad == Small /\\ y' > y IN [][~Bad]_x", ["Small"]],
    ["INVARIANT", "LET Bad == Small /\\ y' = 1 IN ~ENABLED Bad", ["Small"]],
    ["PROPERTY", "LET Other == ~Next IN [][Other => y' = y]_x", ["Small", "Next"]],
    ["PROPERTY", "LET Step == Next /\\ y' = y IN [][Step => y = 0]_x", []],
  ])("do not weaken %s %s", (section, formula, shared) => {
    const text = withSteps(`Small == x < 3\nNext == Small /\\ UNCHANGED <<x, y>>\nC == ${formula}`);
    const found = mutate(text, `${PLAIN} ${section} C`);
    expect([found.shared, found.places.length]).toEqual([shared, 2 - shared.length]);
  });

  it("change an action of an instance that a premise names", () => {
    const other = withSteps("A == x' = 1\nSpec == Init /\\ [][A]_<<x, y>>", "Other");
    const text = moduleOf("M", "VARIABLES a, y\nI == INSTANCE Other WITH x <- a\nS == I!Spec\nC == [][I!A => y = 0]_a");
    expect(mutate(text, "SPECIFICATION S PROPERTY C", other).places).toEqual(["Other.tla A"]);
  });

  it("do not weaken an assertion", () => {
    expect(mutate(withSteps('Small == x < 3\nNext == Small /\\ Assert(Small, "")')).shared).toEqual(["Small"]);
  });
});

describe("the mutants of PlusCal", () => {
  const algorithm = (code: string): string =>
    moduleOf("M", `EXTENDS Naturals, Sequences, TLC\n(* --algorithm A ${code} *)`);
  const braces = `{ variables x = 0, y = 0; define { Low == x < 2 }
    macro Set(v) { v := 1 } macro Unused() { y := 2 }
    procedure P() { p: await Low; return }
    { a: while (x # y) { Set(x) }; b: with (i \\in {1} \\ {y}) { x := i || y := i }; if (y > 1) assert x < 5; call P() } }`;
  const words = `variables x = 0, y = 0; define Low == x < 2 end define;
    macro Set(v) begin v := 1 end macro;
    procedure P() begin p: when Low; return end procedure;
    begin a: while x # y do Set(x) end while; b: with i \\in {1} \\ {y} do x := i || y := i end with; call P()
    end algorithm`;

  it.each([algorithm(braces), present(rewriteModule(algorithm(words)).rewritten).module])(
    "change the algorithm (%#)",
    (text) => {
      expect(mutate(text, "SPECIFICATION Spec").edits).toEqual([
        ...["< → <=", "2 → 1", "v := 1 → skip", "Low → TRUE", "x # y → FALSE", "Set(x) → skip", "{y} → {}"],
        ...["x := i ||  → ", " || y := i → ", "call P() → skip"],
      ]);
    },
  );

  it("keep the fairness that a flag gave the translation", () => {
    const text = algorithm("{ variable x = 0; { a: x := 1 } }");
    const { module } = present(rewriteModule(text, { fairness: "wfNext" }).rewritten);
    const { original, mutants } = mutate(module, "SPECIFICATION Spec");
    expect(compileMutant(original, mutants[0], {}).model?.source.text).toMatch(/a: skip.*WF_vars/s);
  });

  it("leave a refined algorithm alone", () => {
    const other = moduleOf("Other", "(* --algorithm A { variable x = 0; { a: while (TRUE) { x := 1 } } } *)");
    const text = withSteps("Next == x' = 1 /\\ y' = y\nI == INSTANCE Other\nRefines == I!Spec");
    expect(mutate(text, `${PLAIN} PROPERTY Refines`, other).places).toEqual(["M.tla Next"]);
  });
});
