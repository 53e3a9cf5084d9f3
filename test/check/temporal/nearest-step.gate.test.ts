import { expect, it } from "vitest";
import { check, compile } from "../../../src/index.js";

const variables = `
var reply: 0..9 = 0
var flag: 1..5 -> bool = [i in 1..5: false]
var seen: set of 1..3 = {1}
var slot: {term: 0..3, by: 0..3}? = none
`;

/** Returns what the reason says after its list of steps. */
async function comparison(abstract: string, concrete: string): Promise<string> {
  const text = `spec Ours${variables}${concrete}\nrefines Cell from "cell.steps"`;
  const { model, diagnostics } = compile(text, { name: "ours.steps", read: () => `spec Cell${variables}${abstract}` });
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  const { claims } = await check(model);
  return (claims.find(({ name }) => name === "Cell")?.reason ?? "holds").replace(/^this step changes[^.]*(\. )?/, "");
}

it.each([
  ["action Read { reply := 2 }", "reply := 1", "Read of Cell sets reply to 2. This step sets it to 1"],
  ["action Get { reply := 2 }", "reply := 1", "Get of Cell sets reply to 2. This step sets it to 1"],
  ["action Read { reply := 0 }", "reply := 1", "Read of Cell leaves reply at 0. This step sets it to 1"],
  [
    "action Read { pick v in 2..7 { reply := v } }",
    "reply := 1",
    "Read of Cell sets reply to 2 or 3 or 4 or 3 more. This step sets it to 1",
  ],
  [
    "action Other { reply := 3 } action Read { reply := 2  flag[2] := true }",
    "reply := 1",
    "Read of Cell sets reply to 2 and sets flag[2] to true. This step sets reply to 1 and leaves flag[2] at false",
  ],
  [
    "action Set(i in 1..5) { flag[i] := true  reply := i }",
    "flag[4] := true",
    "Set(4) of Cell sets reply to 4. This step leaves it at 0",
  ],
  ["action Read { seen := {1, 2} }", "seen := {}", "Read of Cell adds 2 to seen. This step removes 1 from it"],
  ["action Read { seen := {2} }", "seen := {1, 3}", "Read of Cell replaces 1 in seen with 2. This step adds 3 to it"],
  [
    "action Read { slot := {term: 1, by: 1} }",
    "slot := {term: 2, by: 1}",
    "Read of Cell sets slot to {term: 1, by: 1}. This step sets it to {term: 2, by: 1}",
  ],
  ["action Other { flag[1] := true }", "reply := 1", ""],
])("compares `%s` with a step `%s`", async (abstract, body, expected) => {
  expect(await comparison(abstract, `action Read { ${body} }`)).toBe(expected);
});

it("counts the differences that it does not list", async () => {
  const text = await comparison("action Read { flag := [i in 1..5: true] }", "action Read { reply := 1 }");
  expect(text).toMatch(/leaves flag\[2\] at false\. They differ in 3 more values$/);
});
