import { describe, expect, it } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { positionOf } from "../../support/editor.js";

const files: Readonly<Record<string, string>> = {
  "lib.steps": `spec Lib
procedure lock(var held: bool) {
  var spins: 0..1 = 0
  grab: when not held  held := true  spins := 1
}
`,
  "a.steps": `spec A
import "lib.steps" as Q
var gate: bool = false
var total: 0..9 = 0
/// Calls a service.
procedure rpc(service: 1..2): bool {
  var tries: 0..2 = 0
  await: while tries < service {
    var step1 = 1
    tries += step1
    either reply { break } or { goto await }
  }
  assert tries > 0 says "after {tries}"
  return tries < 2
}
process P(i in 1..2) {
  var ok: bool = false
  charge: ok := rpc(1)
  ok := rpc(2)
  enter: Q.lock(gate)
  again: for j in 1..2 { one: total := j }
  for j in 1..2 { two: total := len([1, 2][j..]) }
}
invariant I: P(1) at {charge.rpc.await, rpc[2].await, rpc} => P(1).rpc.tries <= P(1).rpc.service + P(1).j
invariant J: P(1) not at {Q.lock.grab, enter.Q.lock} or P(1).Q.lock.spins == 0
fairness strong(i in 1..2): P(i).rpc.reply
fairness weak(i in 1..2): P(i).charge.rpc.await
narration {
  rpc.await says "try {tries} of {service}"
  rpc.reply says "is answered"
  Q.lock.grab says "has {spins}"
}
`,
};
const [uri, text] = ["a.steps", files["a.steps"] ?? ""];

function open(own = text) {
  const service = createLanguageService({ read: (name) => files[name] ?? "", specs: () => Object.keys(files) });
  service.open(uri, own);
  return service;
}

describe("procedures in an editor", () => {
  const service = open();

  it("have no errors", () => {
    expect(service.diagnostics(uri).filter(({ severity }) => severity === 1)).toEqual([]);
  });

  it.each("rpc service tries await step1 reply charge j Q lock grab spins enter".split(" "))("renames %s", (name) => {
    const word = new RegExp(`(?<!a )\\b${name}\\b`, "g");
    const rangesIn = (own: string) =>
      own
        .split("\n")
        .flatMap((code, line) => [...code.matchAll(word)].map(({ index }) => ({ line, character: index })));
    const changes = Object.entries(files)
      .map(([file, own]) => [file, rangesIn(own).map((start) => ({ range: { start } }))] as const)
      .filter(([, edits]) => edits.length > 0);
    const last = rangesIn(text).at(-1) ?? { line: 0, character: 0 };
    expect(service.rename(uri, last, "fresh")).toMatchObject({ changes: Object.fromEntries(changes) });
  });

  it.each([
    ["rpc[2]", "procedure rpc(service: 1..2): bool\n```\n\na procedure\n\nCalls a service."],
    ["grab", "a label of `Q.lock` from `lib.steps`"],
    ["tries <=", "tries: 0..2\n```\n\na local variable"],
    ["step1", "a temporary"],
    ["break", "leaves the innermost loop"],
    ["return", "ends the call"],
    ["procedure", "has steps of its own"],
  ])("explains %s", (part, help) => {
    expect(service.hover(uri, positionOf(text, part))?.contents.value).toContain(help);
  });

  it("shows parameters, children and folds", () => {
    expect(service.signatureHelp(uri, positionOf(text, "gate)"))?.signatures[0]?.label).toBe("Q.lock(var held: bool)");
    const rpc = service.symbols(uri).find(({ name }) => name === "rpc");
    expect(rpc?.children.map(({ name }) => name)).toEqual(["tries", "await"]);
    expect(service.foldingRanges(uri)).toContainEqual({ startLine: 5, endLine: 13 });
  });

  it.each([
    ["|", "procedure", "return"],
    ["invariant K: P(1) at |", "charge rpc Q.lock done", "await"],
    ["invariant K: P(1) not at {rpc[2].await, charge.|", "rpc", "Q.lock enter done"],
    ["invariant K: P(1) at rpc[2].|", "await", "rpc charge done"],
    ["invariant K: P(1) at Q.|", "lock", "rpc"],
    ["invariant K: P(1) at enter.Q.|", "lock", "rpc"],
    ["invariant K: P(1) at Q.lock.|", "grab", "await"],
    ["invariant K: P(1).|", "ok j rpc Q.lock", "tries"],
    ["invariant K: P(1).rpc.|", "service tries", "ok step1"],
    ["invariant K: P(1).Q.lock.|", "spins", "held"],
    ["fairness weak: P(1).|", "charge rpc", "ok done reply"],
    ["fairness weak: P(1).rpc.|", "await reply", "tries"],
    ["narration { rpc.|", "await reply", "done"],
    ["narration { Q.lock.|", "grab", "done"],
    ['narration { rpc.await marks "{|}" }', "tries service", "ok"],
    ["action B { | }", "var for", "break return goto while rpc"],
    ["action B { for k in 1..2 { var t = k\n | } }", "break continue t", "return"],
    ["action B { var t = | }", "total", "any rpc"],
    ["action B { total += | }", "total", "when"],
    ['action B { let t = 1  assert gate says "{|}" }', "t total", "when"],
    ['action B { assert gate says "a" if gate else "b"\n  total := 1\n  | }', "when", "forall"],
    ['action B { assert gate says "a" if gate\n  when gate\n  | }', "when", "forall"],
    ["process R { a: while gate { | } }", "break rpc goto", "return"],
    ["procedure f(a: |", "bool", "gate"],
    ["procedure f(var a: bool): |", "bool", "gate"],
    ["procedure f(var a: bool) {\n  b: |\n}", "a return rpc", "f break bool"],
    ["procedure f() {\n  var n: int = 0\n  b: var t = 1\n  let r = rpc(t)\n  |", "n r", "t"],
    ["procedure f() { b: goto | }", "b", "done charge"],
    ["procedure f(a: bool): bool { b: return | }", "a rpc true", "Q.lock when"],
    ["procedure f(a: bool): bool { b: return a and | }", "a", "rpc"],
  ])("completes %j", (added, offered, absent) => {
    const whole = `${text}${added}\n`;
    const items = open(whole.replace("|", "")).completion(uri, positionOf(whole, "|"));
    const labels = items.map(({ label }) => label);
    expect(offered.split(" ").filter((label) => !labels.includes(label))).toEqual([]);
    expect(absent.split(" ").filter((label) => labels.includes(label))).toEqual([]);
  });
});
