import { describe, expect, it } from "vitest";
import type { Location } from "../../../src/core/base/editor/protocol.js";
import { rewriteModule } from "../../../src/tla/pluscal/rewrite.js";
import { TlaService } from "../../../src/tla/service/service.js";
import { positionOf } from "../../support/editor.js";

const moduleOf = (body: string, name = "M") => `---- MODULE ${name} ----\n${body}\n====\n`;

const BASE = moduleOf(
  "EXTENDS Naturals\nCONSTANT N\nVARIABLE v\n\\* Adds one.\nUp(n) == n + 1\nLOCAL Hidden == 0\nInit == v = N\nNext == v' = v",
  "Base",
);

/** `‸` is the cursor, and `→` stands before a declaration. */
function edit(marked: string, uri = "M.tla") {
  const disk = new Map([
    ["Base.tla", BASE],
    ["Base.cfg", "CONSTANT N = 1\nINIT Init NEXT Next"],
  ]);
  const service = new TlaService({
    read: (name) => disk.get(name),
    placesOf: (module) => [`${module}.tla`],
    modulesOf: (config) => [config.replace(".cfg", ".tla")],
    filesAround: () => [...disk.keys()],
  });
  service.open(uri, marked.replace(/[‸→]/g, ""));
  const at = positionOf(`${marked.replace("→", "")}‸`, "‸");
  const errors = () =>
    service
      .diagnostics(uri)
      .flatMap(({ severity, range, message }) =>
        severity === 1 ? `${range.start.line}: ${message.split("\n")[0]}` : [],
      );
  return { service, disk, at, errors, labels: () => service.completion(uri, at).map(({ label }) => label) };
}

const placeOf = (found: Location | undefined) => found && `${found.uri}:${found.range.start.line}`;

const ALGORITHM = moduleOf(`EXTENDS Naturals
(* --algorithm A
variables x = 0;
define Low == x < 2 end define;
macro Set(to) begin x := to end macro;
process P \\in 1..2
variables t = 0;
begin
  read: t := x;
  write: Set(t + 1);
end process;
end algorithm *)
Inv == Low`);
const TRANSLATED = rewriteModule(ALGORITHM).rewritten?.module ?? "";

describe("errors", () => {
  it("evaluates nothing, and needs no configuration", () => {
    expect(edit(moduleOf('EXTENDS Json\nCONSTANT N\nASSUME FALSE\nL == JsonDeserialize("a")')).errors()).toEqual([]);
    expect(edit(moduleOf("VARIABLE x\nA == y\nB == (x')'")).service.diagnostics("M.tla")).toMatchObject([
      { code: "E0902", range: { start: { line: 2, character: 5 }, end: { line: 2, character: 6 } } },
      { code: "E0905" },
    ]);
  });

  it("follows the modules that a file names", () => {
    const { errors, disk, service } = edit(moduleOf("EXTENDS Base,\nMore"));
    expect(errors()).toEqual(["2: cannot find the module `More`"]);
    disk.set("More.tla", moduleOf("", "More"));
    expect(errors()).toEqual([]);
    service.open("Base.tla", BASE.replace("n + 1", "m"));
    expect(errors()).toEqual(["1: Base.tla:6: unknown name `m`"]);
  });

  it.each([
    ["no translation", ALGORITHM],
    ["a translation", TRANSLATED],
    ["a translation without checksums", TRANSLATED.replace(/\(chksum.*/, "")],
  ])("points into an algorithm with %s", (_, text) => {
    expect(edit(text).service.diagnostics("M.tla")).toEqual([]);
    expect(edit(text.replace("t := x", "t := y")).errors()).toEqual(["9: unknown name `y`"]);
    expect(edit(text.replace("t := x", "t := ")).errors()).toEqual(["9: expected an expression, but found `;`"]);
  });

  it("accepts added labels, an edited translation, and an algorithm that only illustrates", () => {
    const labelled = rewriteModule(ALGORITHM.replace("read:", ""), { label: true }).rewritten?.module ?? "";
    const edited = TRANSLATED.replace("Init ==", "Own == 1\nInit ==").replace("Inv == Low", "Inv == Own");
    const illustrated = ALGORITHM.replace("Inv == Low", "VARIABLE x\nNext == x' = x");
    expect([labelled, edited, illustrated].flatMap((text) => edit(text).errors())).toEqual([]);
  });

  it("checks a configuration only if it has a module", () => {
    expect(edit("CONSTANT N = 1\nINIT Init NEXT Nxt", "Base.cfg").errors()).toEqual([
      "1: the module `Base` has no definition `Nxt`",
    ]);
    expect(edit("[metadata]", "setup.cfg").errors()).toEqual([]);
  });
});

describe("definition", () => {
  it.each([
    "F(x) == x\nG(→x) == ‸x",
    "A == LET →x == CHOOSE x \\in {} : TRUE IN ‸x",
    "A == LET x == CHOOSE →x \\in {} : ‸x IN x",
    "A == (\\E y \\in {} : y) /\\ {‸y : <<x, →y>> \\in {}}",
    "A == LET RECURSIVE F(_)\n  G == ‸F(1)\n  →F(n) == G IN G",
    "a →(+) b == a\nA == 1 ‸\\oplus 2",
    "→A == TRUE\nTHEOREM A BY DEF ‸A",
    "THEOREM ASSUME NEW →p PROVE p\n<1> QED BY ‸p",
    "---- MODULE In ----\n→A == 1\n====\nI(n) == INSTANCE In\nB == I(1)!‸A",
    '→A(x) == IF (x ? "\nB == ‸A(1)',
    "VARIABLES a, →b,\nA == ‸b +",
    "A == LET F(→n) == ‸n +",
    "(* --algorithm A { process (P = 1) variable t; { a: t := 1 } process (Q = 2) variable →t; { a: ‸t := } } *)",
    "(* --algorithm A { macro →M(a) { skip } { ‸M(1) } } *)",
    "(* --algorithm A { { with (a = 1, →b \\in {}) { print ‸b } } } *)",
    "(* --algorithm A procedure F(→n) begin f: print ‸n end procedure begin skip end algorithm *)",
    '(* --algorithm A { { →go: skip } } *)\nA == pc = "‸go"',
  ])("%j", (body) => {
    const { service, at } = edit(moduleOf(body));
    expect(service.definition("M.tla", at)?.range.start).toEqual(positionOf(moduleOf(body).replace("‸", ""), "→"));
  });

  it.each([
    ["EXTENDS ‸Base", "Base.tla:0"],
    ["EXTENDS Base\nA == ‸Up(", "Base.tla:5"],
    ["N == 1\nI == INSTANCE Base WITH ‸N <- N", "Base.tla:2"],
    ["EXTENDS Base\nA == ‸Hidden", undefined],
    ["INSTANCE Base\nA == ‸N", undefined],
    ["EXTENDS Base\nA == [‸v |-> 1]", undefined],
    ["EXTENDS M\nA == ‸B", undefined],
  ])("%j leads to %s", (body, place) => {
    const { service, at } = edit(moduleOf(body));
    expect(placeOf(service.definition("M.tla", at))).toBe(place);
  });
});

it("finds references in other modules and configurations, but not in a translation", () => {
  const { service, at } = edit(moduleOf("EXTENDS Base\nA == ‸N + v.N"));
  expect(service.references("M.tla", at).map(placeOf)).toEqual(["M.tla:2", "Base.tla:2", "Base.tla:7", "Base.cfg:0"]);
  const uses = edit(TRANSLATED).service.references("M.tla", positionOf(TRANSLATED, "t :="), {
    includeDeclaration: false,
  });
  expect(uses.map(placeOf)).toEqual(["M.tla:9", "M.tla:10"]);
});

it.each([
  ["‸Up(1)", "```tla\nUp(n) == n + 1\n```\n\ndefinition of the module `Base`\n\nAdds one."],
  ["‸Nat", "```tla\nNat\n```\n\ndefinition of the built-in module `Naturals`"],
])("describes %s", (use, value) => {
  const { service, at } = edit(moduleOf(`EXTENDS Base\nA == ${use}`));
  expect(service.hover("M.tla", at)?.contents.value).toBe(value);
});

it("outlines a broken algorithm, and not its translation", () => {
  const named = (...names: string[]) => names.map((name) => ({ name }));
  expect(edit(TRANSLATED.replace("t := x", "t := (")).service.symbols("M.tla")[0]?.children).toMatchObject([
    { name: "A", children: [...named("x", "Low", "Set"), { name: "P", children: named("t", "read", "write") }] },
    { name: "Inv" },
  ]);
});

it.each([
  [moduleOf("CONSTANT N\nA(p) == /\\ \\E o \\in N : o\n        /\\ \\E q \\in N : ‸\nB == 1"), "q p N A TRUE"],
  [moduleOf("I == INSTANCE Base\nA == I!‸"), "Up Init Next Nat"],
  [moduleOf("A == [to |-> 1]\nB == A.t‸"), "to"],
  [moduleOf("A == 1 \\* ‸"), ""],
  [ALGORITHM.replace("t := x", "goto ‸"), "read write Done"],
  [ALGORITHM.replace("t := x", "t := ‸"), "self t read write x"],
])("completes %#", (text, first) => {
  expect(edit(text).labels().slice(0, 5).join(" ")).toBe(first);
});

it("completes a configuration by its section", () => {
  expect(edit("CONSTANT ‸", "Base.cfg").labels()[0]).toBe("N");
  expect(edit("INIT ‸", "Base.cfg").labels().slice(0, 4)).toEqual(["Hidden", "Init", "Next", "SPECIFICATION"]);
});
