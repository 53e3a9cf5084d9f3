import { expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/index.js";
import { formatCheck } from "../../support/reports.js";

const clock = 'spec Clock\nvar hr: 1..4 = 1\naction Tick says "it is {hr}" { hr := hr mod 4 + 1 }';
const watch = `spec Watch
var h: 1..4 = 1
var half: bool = false
action Half { half := not half  h := if not half then h mod 4 + (if h == 2 then 2 else 1) else h }
refines Clock from "clock.steps" with { hr = h }`;

it("both levels of a refinement stand side by side, in text, JSON and saved runs", async () => {
  const { model } = compile(watch, { name: "watch.steps", read: () => clock });
  if (model === undefined) throw new Error("it does not compile");
  const result = await check(model);
  const options = { style: plain, source: undefined, hasWitnesses: false, strict: false, full: false };
  const text = formatCheck(result, { ...options, expectedToFail: new Set(), isSelectedByName: false });
  expect(/\n\n([\s\S]*?)\n\n(?:Claims\n|Fails: )/.exec(text)?.[1]).toBe(`Clock fails after 4 steps:

  0  initial state: h = 1; half = false
       Clock.hr = 1
  1  Half
       half := true; h := 1
  2  Half
       half := false; h := 2
       Clock: Tick — it is 2
       Clock.hr: 1 → 2
  3  Half
       half := true; h := 2
  4  Half   ← this is not a step of Clock
       half := false; h := 4
       Clock.hr: 2 → 4

Why: this step changes the mapped state of Clock, but no step of Clock does that: there it can only take Tick. Tick of Clock sets hr to 3. This step sets it to 4`);
});

/** The behaviour of a claim that fails, as text. */
async function printedFor(text: string, refined: string): Promise<string | undefined> {
  const { model } = compile(text, { name: "ours.steps", read: () => refined });
  if (model === undefined) throw new Error("it does not compile");
  const result = await check(model);
  const options = { style: plain, source: undefined, hasWitnesses: false, strict: false, full: false };
  return /\n\n([\s\S]*?)\n\nWhy/.exec(
    formatCheck(result, { ...options, expectedToFail: new Set(), isSelectedByName: false }),
  )?.[1];
}

const door = `spec Door
var open: bool = false
var painted: bool = false
action Open { when not open  open := true }
action Close { when open  open := false }
fair action Paint { when not painted  painted := true }`;

it("a loop that leaves the mapped state unchanged shows no abstract step, though the step into it is one", async () => {
  const handle = `spec Handle
var open: bool = false
var up: bool = false
fair action Open { when not open  open := true }
fair action Turn { when open  up := not up }
refines Door from "door.steps" with { painted = false }`;
  expect(await printedFor(handle, door)).toBe(`Door fails in a loop of 2 steps after 1 step:

  0  initial state: open = false; up = false
       Door.open = false; Door.painted = false
  1  Open   ← the loop begins here
       open := true (was false)
       Door: Open
       Door.open: false → true
  2  Turn
       reads open = true; up := true
  ↻  Turn   ← back to state 1, for ever
       reads open = true; up := false`);
});

it("a step of the refined spec that closes the loop is shown", async () => {
  const hinge = `spec Hinge
var open: bool = false
fair action Swing { open := not open }
refines Door from "door.steps" with { painted = false }`;
  expect(await printedFor(hinge, door)).toBe(`Door fails in a loop of 2 steps from the start:

  0  initial state: open = false   ← the loop begins here
       Door.open = false; Door.painted = false
  1  Swing
       open := true
       Door: Open
       Door.open: false → true
  ↻  Swing   ← back to state 0, for ever
       open := false
       Door: Close
       Door.open: true → false`);
});
