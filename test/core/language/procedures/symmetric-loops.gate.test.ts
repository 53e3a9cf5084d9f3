import { describe, expect, it } from "vitest";
import { type CheckOptions, check, compile } from "../../../../src/index.js";
import { byGroup } from "../../../support/remarks.js";
import { modelOf } from "../../../support/spec.js";

/* `good` is any node, so each fixed order has behaviours in which it comes last. `«…»` is what the hint adds. */

const specOf = (text: string, type = "symmetric 2") => `spec Loops
type Node = ${type}
var good: Node = any
var won: bool = false
channel inbox: Node of bool max 1
${text.replace(/[«»]/g, "")}`;

async function failuresOf(text: string, options: CheckOptions = {}): Promise<readonly string[]> {
  const { claims, faults, symmetry } = await check(modelOf(text), { engine: "reference", continue: true, ...options });
  expect([faults, symmetry?.unreduced]).toEqual([[], undefined]);
  return claims.filter(({ status }) => status === "fails").map(({ name }) => name);
}

const once = (body: string) => `process P { a: for n in Node { «each:» ${body}  b: break } }`;
const retry = (body: string, fairness = "") =>
  `strongly fair process P { ${body} }  ${fairness}  property Wins: eventually won`;
const TRY = "if n == good { won := true }";

describe("a `for` with labels over symmetric values", () => {
  it.each([
    once("when n == good"),
    once("pick m in {n} intersect {good} { skip }"),
    `init { send true to inbox[good] }  ${once("receive m from inbox[n]")}`,
    `init { send true to inbox[good] }  ${once("send true to inbox[n]")}`,
    `def Await(m) { when m == good }  ${once("Await(n)")}`,
    "process P { a: for n in Node { «each:» if n != good { break }  b: won := true }  when won }",
    retry(`a: skip  while true { «again:» for n in Node { b: ${TRY}  break } }`),
    `procedure f() { «again:» for n in Node { b: ${TRY}  return } }  ${retry("a: skip  while true { f() }")}`,
    retry("a: for n in Node { «each:» if n != good { goto a }  b: won := true }"),
    retry(`a: for n in Node { «each:» ${TRY}  b: goto a }`, "fairness strong: P when won'"),
    retry(
      "a: for n in Node { «each:» if n == good { either win { won := true } or { skip } }  b: goto a }",
      "fairness strong: P.win",
    ),
  ])("needs a label to keep the failure of %s", async (marked) => {
    const written = marked.replace(/«.*?»/g, "");
    const place = marked.includes("«again") ? "before the `for`" : "at the start of the loop's block";
    const errors = compile(specOf(written)).diagnostics.filter(({ severity }) => severity === "error");
    expect(errors).toMatchObject([{ code: "E0314", hint: expect.stringContaining(place) }]);
    const ascending = await failuresOf(specOf(written, "1..2"));
    expect(ascending).toHaveLength(1);
    expect(await failuresOf(specOf(marked))).toEqual(ascending);
  });

  it("refuses fairness for the next element", () => {
    const text = retry(`a: for n in Node { b: ${TRY}  goto a }`, "fairness strong: P when (P.n == good)'");
    expect(compile(specOf(text)).diagnostics).toMatchObject([{ code: "E0314" }]);
  });

  it.each([
    [`a: skip  while true { for n in Node { b: ${TRY} } }`, []],
    [`a: for k in 1..2 { for n in Node { b: ${TRY}  break } }`, ["Wins"]],
    [`a: for n in {good, none} { b: ${TRY}  break }`, ["Wins"]],
  ])("needs no further label in %s", async (body, failures) => {
    expect(await failuresOf(specOf(retry(body)))).toEqual(failures);
  });

  it.each(["reference", "generated"] as const)("takes locks in different orders, in the %s engine", async (engine) => {
    const text = `var held: set of Node = {}
      procedure lock(n: Node) { take: when n not in held  held := held union {n} }
      process P(i in 1..2) { a: for n in Node { lock(n) }  b: held := {} }`;
    expect(await failuresOf(specOf(text), { engine, reduce: true })).toEqual(["deadlock"]);
  });

  it("keeps the findings of other steps under `--reduce`", async () => {
    const model = modelOf(
      specOf("process P { var t: 0..1 = 0  a: for n in Node { b: t := 1 }  spin: t := 1  goto spin }"),
    );
    const { findings } = byGroup(await check(model, { engine: "reference", reduce: true }));
    expect(findings).toMatchObject([{ code: "step changes nothing", details: { name: "P.spin" } }]);
  });

  it("lets `--reduce` reset the set of the loop, unless stuttering matters", async () => {
    const text = retry("var todo: set of Node = {}  a: todo := {good}  for n in todo { b: won := true }  goto a");
    const model = modelOf(specOf(text));
    const reductionFor = async (claim: string) =>
      (await check(model, { engine: "reference", reduce: true, claims: [claim] })).reduction?.locals;
    expect(await reductionFor("deadlock")).toContain("P.todo");
    expect(await reductionFor("Wins")).not.toContain("P.todo");
  });
});
