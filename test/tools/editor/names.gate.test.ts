import { describe, expect, it } from "vitest";
import { check, compile } from "../../../src/index.js";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { textOf } from "../../support/models.js";

const uri = "file:///specs/bakery.steps";
/** Without the refinement, whose types and constants have to keep their names. */
const text = textOf("specs/bakery.steps")
  .replace(/^step refines .*\n/m, "")
  .replaceAll(", Mutex within", " within");

/** The position of the nth occurrence of a text, counted from 0. */
function at(part: string, nth = 0, within = text) {
  let offset = within.indexOf(part);
  for (let count = 0; count < nth; count++) offset = within.indexOf(part, offset + 1);
  const before = within.slice(0, offset).split("\n");
  return { line: before.length - 1, character: before.at(-1)?.length ?? 0 };
}

function opened(content = text) {
  const service = createLanguageService();
  service.open(uri, content);
  return service;
}

describe("names in an editor", () => {
  it("finds the declaration of each kind of name", () => {
    const service = opened();
    const declaredAt = (use: ReturnType<typeof at>) => service.definition(uri, use)?.range.start;
    expect(declaredAt(at("number[j])"))).toEqual(at("number: Proc"));
    expect(declaredAt(at("Proc: false"))).toEqual(at("Proc = 1..N"));
    expect(declaredAt(at("L1 }"))).toEqual(at("L1:"));
    expect(declaredAt(at("L3} =>"))).toEqual(at("L3:"));
    expect(declaredAt(at("L3   says"))).toEqual(at("L3:"));
    expect(declaredAt(at("ticket == 0)"))).toEqual(at("ticket: Ticket"));
    expect(declaredAt(at("i}) enters the doorway"))).toEqual(at("i in Proc) {"));
    expect(declaredAt(at("other, j)"))).toEqual(at("other = number"));
    expect(declaredAt(at("Told within"))).toEqual(at("Told:"));
    expect(declaredAt(at("FewTickets\n"))).toEqual(at("FewTickets:"));
  });

  it("finds all references, with and without the declaration", () => {
    const service = opened();
    const found = service.references(uri, at("choosing[j]"));
    expect(found.map(({ range }) => range.start.line)).toEqual(
      text.split("\n").flatMap((line, index) => (/^[^/"]*\bchoosing\b/.test(line) ? [index] : [])),
    );
    expect(service.references(uri, at("choosing[j]"), { includeDeclaration: false })).toHaveLength(found.length - 1);
  });

  it("renames every name of a spec, and the spec keeps its counts", async () => {
    const service = opened();
    const places = [
      "number: Proc",
      "i in Proc) {",
      "Proc =",
      "N = 2",
      "cs:",
      "L3   says",
      "ticket: T",
      "P(",
      "other =",
    ];
    for (const [index, place] of [...places, "Told:", "FewTickets:"].entries()) {
      const renamed = service.rename(uri, at(place, 0, service.text(uri)), `renamed${index}`);
      if ("refused" in renamed) throw new Error(renamed.refused);
      service.change(
        uri,
        (renamed.changes[uri] ?? []).map(({ range, newText }) => ({ range, text: newText })).toReversed(),
      );
    }
    const result = compile(service.text(uri));
    expect(result.diagnostics).toEqual([]);
    expect(result.model && (await check(result.model, { continue: true }))).toMatchObject({
      status: "holds",
      counts: { states: 765, steps: 1418, depth: 55 },
    });
  });

  it("refuses new names that would change the meaning of others", () => {
    const service = opened();
    expect(service.rename(uri, at("number: Proc"), "choosing")).toMatchObject({
      refused: expect.stringMatching(/choosing/),
    });
    expect(service.rename(uri, at("number: Proc"), "while")).toEqual({ refused: "`while` cannot be a name" });
    expect(service.rename(uri, at("number: Proc"), "two words")).toEqual({ refused: "`two words` cannot be a name" });
    expect(service.rename(uri, at("max(ticket"), "most")).toEqual({ refused: "`max` is a built-in function" });
    const small =
      "spec S\ntype T = on | off\nvar t: T = on\naction A {\n  match t { on: { t := off }, x: { t := x } }\n}\n";
    service.open(uri, small);
    expect(service.rename(uri, at("x: {", 0, small), "off")).toHaveProperty("refused");
  });

  it("follows a `refines` to the other spec", () => {
    const service = createLanguageService({ read: (other) => textOf(other.replace("file:///", "")) });
    const refining = textOf("specs/two_phase_commit.steps");
    service.open(uri, refining);
    expect(service.diagnostics(uri)).toEqual([]);
    expect(service.definition(uri, at('transaction_commit.steps"', 0, refining))?.uri).toBe(
      "file:///specs/transaction_commit.steps",
    );
  });
});

describe("hover", () => {
  const hover = (part: string, model?: string) => {
    const service = opened();
    service.chooseModel(uri, model);
    return service.hover(uri, at(part))?.contents.value;
  };

  it("shows the type and the documentation", () => {
    expect(hover("number[j])")).toBe(
      "```everystep\nvar number: Proc -> Ticket = [i in Proc: 0]\n```\n\na variable\n\n0 for a process that is not in the bakery.",
    );
    expect(hover("other, j)")).toBe("```everystep\nother: Ticket\n```\n\na bound name");
    expect(hover("i}) enters")).toBe("```everystep\ni: Proc\n```\n\na bound name");
  });

  it("shows the value of a constant in the chosen model", () => {
    expect(hover("N\n")).toContain("`2` in model `two`");
    expect(hover("N\n", "three")).toContain("`3` in model `three`");
  });
});

describe("symbols", () => {
  it("lists the declarations with the labels of a process", () => {
    const symbols = opened().symbols(uri);
    expect(symbols.map(({ name }) => name).slice(0, 7)).toEqual([
      "N",
      "MaxTicket",
      "Proc",
      "Ticket",
      "choosing",
      "number",
      "P",
    ]);
    expect(symbols.find(({ name }) => name === "P")?.children.map(({ name }) => name)).toEqual(
      "ticket j L1 M M2 M3 L2 L3 cs out rest".split(" "),
    );
  });
});

describe("fields", () => {
  const spec = `spec S
type M = Ask(from: 1..2, at: int) | Tell(from: 1..2) | Stop(at: int)
type R = {low: int, high: int}
type Q = {low: int}
var r: R = {low: 0, high: 0}
var q: Q = {low: 0}
var m: M? = none
action A { when m != none and r.low == 0 r.low := r.high + q.low r := r with {low: 1} }
action B { match m { Ask(from, at): { m := none }, _: { skip } } }
invariant I: forall {low: x} in {r}: x == r.low
`;
  const edited = (part: string, newName: string, nth = 0, content = spec) => {
    const service = opened(content);
    expect(service.diagnostics(uri).filter(({ severity }) => severity === 1)).toEqual([]);
    const renamed = service.rename(uri, at(part, nth, content), newName);
    if ("refused" in renamed) return renamed.refused;
    const edits = renamed.changes[uri] ?? [];
    service.change(uri, edits.map(({ range, newText }) => ({ range, text: newText })).toReversed());
    return service.text(uri);
  };

  it("are renamed in their records, and not in others", () => {
    const renamed = spec.replace(/(?<!Q = \{|q: Q = \{|q\.)low/g, "least");
    expect(edited("low: int, high", "least")).toBe(renamed);
    expect(edited("low == 0", "least")).toBe(renamed);
    expect(edited("low: x", "least")).toBe(renamed);
    expect(edited("low: 1", "when")).toBe(renamed.replaceAll("least", "when"));
    expect(edited("low: int, high", "high")).toMatch(/high/);
    expect(edited("low: int}", "2")).toBe("`2` cannot be a name");
  });

  it("are renamed in all variants only if they are read of all", () => {
    expect(edited("from: 1", "by")).toBe(spec.replace("from: 1", "by: 1"));
    const shared = spec.replace("| Stop(at: int)", "").replace("when m != none", "when m != none and m.from == 1");
    expect(edited("from == 1", "by", 0, shared)).toBe(shared.replace(/from(?=: 1| ==)/g, "by"));
    expect(edited("from: 1", "by", 1, shared)).toBe(shared.replace(/from(?=: 1| ==)/g, "by"));
  });

  it("have a declaration and a type", () => {
    const service = opened(spec);
    expect(service.definition(uri, at("low == 0", 0, spec))?.range.start).toEqual(at("low: int, high", 0, spec));
    expect(service.hover(uri, at("low == 0", 0, spec))?.contents.value).toContain("low: int");
  });
});

describe("names of a refined spec", () => {
  const abstract =
    "spec A\nvar x: 0..1 = 0\nprocess P(i in 1..2) { var seen: bool = false A: x := 1 B: seen := true }\n";
  const refining = `spec S
var y: 0..1 = 0
process Q(i in 1..2) { L: y := 1 M: skip }
refines A from "a.steps" with {
  x = y,
  P(i) at = if Q(i) at L then A else B,
  P(i).seen = false
}
`;
  const other = "file:///specs/a.steps";
  const service = createLanguageService({ read: () => abstract });
  service.open(uri, refining);

  it.each([
    ["x = y", "x: 0..1"],
    ["P(i) at =", "P(i in"],
    ["A else", "A: x"],
    ["B,", "B: seen"],
    ["seen =", "seen: bool"],
  ])("lead from `%s` to their declaration", (use, declaration) => {
    const start = at(declaration, 0, abstract);
    expect(service.definition(uri, at(use, 0, refining))).toMatchObject({ uri: other, range: { start } });
  });

  it("are found and renamed in both files", () => {
    const places = service.references(uri, at("seen =", 0, refining));
    expect(places.map(({ uri, range }) => [uri, range.start])).toEqual([
      [uri, at("seen =", 0, refining)],
      [other, at("seen: bool", 0, abstract)],
      [other, at("seen := true", 0, abstract)],
    ]);
    expect(service.references(uri, at("B,", 0, refining))).toHaveLength(2);
    const renamed = service.rename(uri, at("B,", 0, refining), "C");
    expect(Object.entries("changes" in renamed ? renamed.changes : {})).toEqual([
      [other, [{ range: { start: at("B: seen", 0, abstract), end: at(": seen :=", 0, abstract) }, newText: "C" }]],
      [uri, [{ range: { start: at("B,", 0, refining), end: at(",\n  P(i).seen", 0, refining) }, newText: "C" }]],
    ]);
  });
});

describe("groups of statements", () => {
  it("are found by their uses, and renamed", () => {
    const service = opened(
      "spec S\nvar x: 0..3 = 0\naction A { Set(1) }\ndef Set(v: 0..3) { x := v }\ninvariant I: x < 3\n",
    );
    expect(service.diagnostics(uri)).toEqual([]);
    expect(service.definition(uri, { line: 2, character: 12 })?.range.start).toEqual({ line: 3, character: 4 });
    expect(service.rename(uri, { line: 2, character: 12 }, "Put")).toMatchObject({ changes: { [uri]: { length: 2 } } });
    service.change(uri, [{ range: { start: { line: 3, character: 4 }, end: { line: 3, character: 7 } }, text: "Put" }]);
    expect(service.diagnostics(uri)).not.toEqual([]);
  });
});
