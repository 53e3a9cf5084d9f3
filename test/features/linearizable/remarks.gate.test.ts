import { expect, it } from "vitest";
import { check, simulate } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";

async function outcomeOf(text: string): Promise<string[]> {
  const { status, general } = byGroup(await check(modelOf(text), { engine: "reference" }));
  return [status, ...general.map(({ code }) => code).filter((code) => code.startsWith("call "))];
}

const EARLY = ["fails", "call seen before its first step"];
const TEAR = "if W at save.flush { disk := W.save.v }";

it.each([
  ["", TEAR, "", EARLY],
  ["", "", "def busy = W at save  action Leak { when busy  disk := 1 }", EARLY],
  ["", "disk := W.save.v", "", EARLY],
  ["begin: skip", TEAR, "", ["holds"]],
  ["begin: skip", TEAR, "action Rot { disk := 1 }", ["fails"]],
  ["", "if W at save.flush { disk := 0 }", "", ["holds"]],
])("a call that starts with `%s`, beside `on crash { %s }` and `%s`", async (start, crash, other, expected) => {
  const text = `spec Disk  var disk: 0..1 = 0  ${other}
    procedure save(v: 0..1) { ${start}  flush: disk := v }
    procedure load(): 0..1 { seek: skip  fetch: return disk }
    process W { go: save(1)  on crash { ${crash}  goto done } }
    process R { go: load() }
    linearizable Durable from r: 0..1 = 0 { save(v) becomes v, load() returns r }`;
  expect(await outcomeOf(text)).toEqual(expected);
});

const MISSING = ["holds", "call without an arm"];
const store = (call: string, other = "") => `spec Store  var x: 0..1 = 0  var y: 0..1 = 0
  procedure put(v: 0..1) { do: x := v }
  procedure peek(): 0..1 { ask: return x }
  procedure get(): 0..1 { var v: 0..1 = 0  ask: v := peek()  reply: return v }
  process C { go: put(1)  again: get()  last: ${call} }  ${other}
  linearizable L from r: 0..1 = 0 { put(v) becomes v, get() returns r }`;

it.each([
  ["peek()", "", MISSING],
  ["both()", "procedure both(): bool { a: peek()  b: put(0)  c: return true }", MISSING],
  ["skip", "process Reader { go: peek() }", MISSING],
  ["skip", "", ["holds"]],
  ["skip", "process Copier { go: peek()  copy: y := 1 }", ["holds"]],
  ["retry()", "procedure retry(): bool { a: get()  b: return true }", ["holds"]],
  ["toss()", "procedure toss(): bool { a: either { return true } or { return false } }", ["holds"]],
  ["pause()", "procedure pause() { a: when x == 1 }", ["holds"]],
  ["peek()", "linearizable M from r: 0..1 = 0 { put(v) becomes v, peek() returns r }", ["holds"]],
])("a client that ends with `%s`, beside `%s`", async (call, other, expected) => {
  expect(await outcomeOf(store(call, other))).toEqual(expected);
});

it("a simulation names a call without an arm", async () => {
  const { general } = byGroup(await simulate(modelOf(store("peek()")), { engine: "reference", runs: 1, seed: 1 }));
  expect(general).toMatchObject([{ code: "call without an arm", level: "caveat", claims: ["L"] }]);
});
