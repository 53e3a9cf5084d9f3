import { describe, expect, test } from "vitest";
import { startSearch } from "../../src/check/choose-engine.js";
import { splitOptions } from "../../src/check/options.js";
import type { EngineFactory } from "../../src/core/contracts/engine.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import type { State } from "../../src/core/interpreter/semantics/frame.js";
import type { Model } from "../../src/core/language/model.js";
import { checkWith } from "../support/check-with.js";
import { specOf } from "../support/outcome.js";
import { modelOf } from "../support/spec.js";

/** The interpreter without its static rules for symmetry. */
const credulous: EngineFactory<State> = (model: Model, claims) => {
  const engine = interpret(model, claims);
  return {
    ...engine,
    symmetry: (selected) => {
      const symmetry = engine.symmetry(selected);
      return symmetry && { ...symmetry, obstacle: undefined };
    },
  };
};

const declared = `type S = symmetric 3
  def choose(all) = fold r = none for s in all: s
  var me: S = any
  var leader: S? = none
  var n: 0..300 = 0`;

describe.each(["reference", "generated"] as const)("without the static rules, in the %s engine", (engine) => {
  const checked = async (text: string) => {
    const options = { engine, continue: true };
    const model = modelOf(specOf(`${declared}\n${text}`));
    const { claims, symmetry } = await checkWith(credulous, model, options, (...all) =>
      startSearch(splitOptions(options), ...all),
    );
    return [claims.filter(({ status }) => status === "fails").map(({ name }) => name), symmetry?.unreduced];
  };
  const both = "invariant I: leader == none or leader == me  invariant J: leader != me";
  const count = "action Up { when n < 300  n := n + 1 }";

  test.each([
    [`action Elect { leader := choose(S) }  ${both}`, "the step Elect"],
    [`${count}  action Elect { when n == 300  leader := choose(S) }  ${both}`, "the step Elect"],
    [`process P { go: leader := choose(S) }  ${both}`, "the step P.go"],
    ["invariant I: choose(S) == me  invariant J: choose(S) != me", "I"],
    [`${count}  step invariant I: choose(S) == me'  step invariant J: choose(S) != me'`, "I"],
    ["property I: eventually choose(S) == me  property J: eventually choose(S) != me", "I"],
    ["always possible I: choose(S) == me  always possible J: choose(S) != me", "I"],
  ])("%s", async (text, culprit) => {
    const reason = `because ${culprit} distinguishes the values in a state that was tested`;
    expect(await checked(text)).toEqual([["I", "J"], reason]);
  });

  test.each([
    [`${count}  constraint C: choose(S) == me  invariant I: n == 0`, "C"],
    ["action A { n := 1 }  fairness weak: A when choose(S) == me  property I: eventually n == 1", "fairness"],
  ])("%s", async (text, culprit) => {
    expect(await checked(text)).toEqual([["I"], expect.stringContaining(`because ${culprit} distinguishes`)]);
  });

  test("a symmetric spec keeps its reduction", async () => {
    const text = `${count}  fair action Elect(s in S) { leader := s }  property I: forall s in S: eventually leader == s`;
    expect(await checked(text)).toEqual([[], undefined]);
  });
});
