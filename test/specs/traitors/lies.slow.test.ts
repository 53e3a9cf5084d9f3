import { describe, expect, it } from "vitest";
import { drawSpaceTime } from "../../../src/check/report/messages/space-time-diagram.js";
import { present } from "../../../src/core/base/present.js";
import { check, createStepper, type StepperState } from "../../../src/index.js";
import { textOf } from "../../support/models.js";
import { modelWith } from "./edit.js";

/* What the traces of specs/byzantine/ say about traitors. */

const narrated = (name: string): string => textOf(`specs/byzantine/${name}.steps`).replace(/^model .*/ms, "");

describe.each(["bracha", "pbft"])("a step of %s", (name) => {
  it("is marked exactly if no `Step` with the same arguments is enabled, and then names the forged message", () => {
    const stepper = createStepper(modelWith(narrated(name), {}));
    const keyOf = ({ values }: StepperState): string => JSON.stringify(values);
    const reached = new Map(stepper.initialStates().map((state) => [keyOf(state), state]));
    const marks = new Set<string | undefined>();
    // Depth first, so that a few states include late rules.
    const open = [...reached.values()];
    for (let count = 0; count < 600 && open.length > 0; count++) {
      const steps = stepper.steps(present(count % 20 === 0 ? open.shift() : open.pop()));
      const loyal = steps.filter(({ step }) => step.name === "Step").map(({ step }) => JSON.stringify(step.arguments));
      for (const { step, state } of steps) {
        const needsLie = !loyal.includes(JSON.stringify(step.arguments));
        expect(step.mark).toBe(needsLie ? "misled" : undefined);
        expect(/^traitors \{Node#\d\} tell Node#\d \w+\((red|blue)\)/.test(present(step.says))).toBe(needsLie);
        marks.add(step.mark);
        if (state === undefined || reached.has(keyOf(state))) continue;
        reached.set(keyOf(state), state);
        open.push(state);
      }
    }
    expect(marks.size).toBe(2);
  });
});

describe("a message in a set that is keyed by its sender", () => {
  const spec = (send: string, take: string): string => `
    spec Boxes
    type Node = 1..2
    type Msg = Ping(v: bool) | Other
    var box: Node -> set of Msg = [_: {}]
    var got: bool = false
    action Say(p in {1}) { ${send} }
    action Hear(p in {2}) { pick q in Node, m in box[q] { ${take}  got := true } }
    invariant Deaf: not got`;

  it.each([
    ["others read it", "box[p] := {Ping(true)}", "", true],
    ["its reader removes it", "box[p] := {Ping(true)}", "box[q] := {}", false],
    ["the key is its receiver after all", "box[2] := {Ping(true)}", "", false],
  ])("is a broadcast or not if %s", async (_, send, take, expected) => {
    const { claims } = await check(modelWith(spec(send, take), {}), { claims: ["Deaf"] });
    const { steps } = drawSpaceTime(present(claims.find(({ name }) => name === "Deaf")?.trace));
    const arrows = steps.flatMap((step) => step?.arrows ?? []);
    expect(arrows.map(({ isBroadcast }) => isBroadcast)).toEqual([expected, expected]);
  });
});
