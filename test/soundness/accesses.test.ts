import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { check } from "../../src/features/assembly/check.js";
import { findUnrelated } from "../../src/features/doubts/unrelated-names/doubt.js";
import { isIndependent, stepsOf } from "../../src/speed/compiler/steps/independence.js";
import { modelOf } from "../support/spec.js";

const engines = ["reference", "generated"] as const;

/* Each member stores whether the other one has run. Both orders must be searched, wherever the read of `ran` hides. */
describe.each([
  ["a key", "", "saw[i] := [b in bool: b][ran[1 - i]]"],
  [
    "the key of an assignment",
    "var t: Id -> bool -> bool = [j in Id: [b in bool: false]]",
    "t[i][ran[1 - i]] := true  saw[i] := t[i][true]",
  ],
  ["a second call of a definition", "def has(j) = ran[j]", "saw[i] := has(i) or has(1 - i)"],
  ["a call in its own argument", "def has(j, b) = ran[j] or b", "saw[i] := has(i, has(1 - i, false))"],
  ["swapped arguments", "def has(j, k) = ran[j]  def swapped(j, k) = has(k, j)", "saw[i] := swapped(i, 1 - i)"],
  ["a function that is passed whole", "def get(f: Id -> bool, j) = f[1 - j]", "saw[i] := get(ran, i)"],
  ["a macro", "def Look(j, k) { saw[j] := ran[k] }", "Look(i, 1 - i)"],
  ["a pattern", "", "pick (== ran[1 - i], b) in {(c, c) for c in bool} { saw[i] := b }"],
  [
    "the instance of `at`",
    "process Q(b in bool) { go: when b }",
    "when Q(true) at done  saw[i] := Q(ran[1 - i]) at done",
  ],
])("a read in %s", (_, declarations, look) => {
  const text = `spec S type Id = 0..1
    var ran: Id -> bool = [j in Id: false]
    var saw: Id -> bool = [j in Id: false]
    process P(i in Id) { go: ${look}  ran[i] := true }
    ${declarations}
    done when true
    invariant First: not saw[0]
    invariant Second: not saw[1]`;

  it("makes two steps dependent", async () => {
    const model = modelOf(text);
    const step = present(stepsOf(model)[0]?.[0]);
    expect(isIndependent(step, step)).toBe(false);
    for (const engine of engines) {
      const { claims } = await check(model, { engine, continue: true });
      expect(claims.map(({ status }) => status)).toEqual(["holds", "fails", "fails"]);
    }
  });

  it("is in the cone of influence", () => expect(findUnrelated(modelOf(text))).toEqual([]));
});

it.each(engines)("induction finds the cells of a call whose argument calls a definition (%s)", async (engine) => {
  const model = modelOf(`spec S
    var f: 0..1 -> bool = [i in 0..1: false]
    def other(j: int) = 1 - j
    def has(j: int, k: int) = f[j] and f[other(k)]
    action Go { when f[1]  f[0] := true }
    done when true
    inductive invariant I: not has(other(1), other(other(0)))`);
  expect((await check(model, { engine })).status).toBe("fails");
});
