import { expect } from "vitest";
import { interpret } from "../../../../../src/core/interpreter/engine.js";
import { risingRuleOf } from "../../../../../src/features/endless/stamps/rising.js";
import { modelOf } from "../../../../support/spec.js";
import { randomSpec } from "../random/generator.js";
import { specOf } from "../random/grammars.js";
import { countRounds, ROUNDS } from "./oracle.js";

/** The oracle takes this many loops of a property, and no longer ones. */
const [MAX_LOOPS, MAX_LENGTH] = [2, 5];

export interface Tally {
  loops: number;
  /** Those with several amounts, and those whose spec has `mod` of a number that rises. */
  amounts: number;
  remainders: number;
  /** The loops that the rule refuses for a narrow gap, and that do end. */
  ending: number;
}

/** Every third spec has owners, and every sixth takes the remainder of a stamp. */
function textOf(seed: number): string {
  if (seed % 3 === 0) return specOf(seed % 2 === 0 ? "owners" : "locals", seed / 3).text;
  const remainder = seed % 6 === 1 ? `\nproperty R: always eventually (x + 1) mod ${2 + (seed % 4)} == 0` : "";
  return randomSpec(seed) + remainder;
}

/** Repeats some loops that the rule accepts in random specs, whether or not they violate their property. */
export function repeatLoops(first: number, count: number): Tally {
  const tally = { loops: 0, amounts: 0, remainders: 0, ending: 0 };
  for (let seed = first; seed < first + count; seed++) {
    const text = textOf(seed);
    const model = modelOf(text, text.includes("model only") ? "only" : undefined);
    const claim = model.claims.findLastIndex(({ kind }) => kind === "property");
    const rule = claim < 0 ? undefined : risingRuleOf(model, [claim]);
    if (rule === undefined) continue;
    const engine = interpret(model, []);
    const sampled = rule.sample(seed).loops.filter(({ states, start }) => states.length - 1 - start <= MAX_LENGTH);
    const loops = sampled.map((loop) => ({ ...loop, rising: rule.risingOf(loop) }));
    // The first loops of a run have the narrowest gaps.
    const accepted = loops.filter(({ rising }) => rising);
    const layered = accepted.filter(({ rising }) => rising?.rises[1]).slice(0, 1);
    for (const { rising, ...loop } of new Set([...accepted.slice(0, MAX_LOOPS), ...layered])) {
      expect(countRounds({ engine, claim, ...loop, ...rising }), `seed ${seed}`).toEqual(ROUNDS);
      tally.loops += 1;
      if (rising?.rises[1]) tally.amounts += 1;
      if (model.claims[claim]?.name === "R") tally.remainders += 1;
    }
    const refused = loops.find(({ rising }) => !rising);
    if (refused && countRounds({ engine, claim, ...refused }) < ROUNDS) tally.ending += 1;
  }
  return tally;
}
