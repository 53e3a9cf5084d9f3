import { expect } from "vitest";
import type { InternalOptions } from "../../../../../src/check/options.js";
import { unrolled } from "../../../../../src/check/report/rising-loop.js";
import { present } from "../../../../../src/core/base/present.js";
import type { Outline } from "../../../../../src/core/contracts/outline.js";
import type { CheckResult, ClaimResult } from "../../../../../src/core/contracts/result.js";
import { check } from "../../../../../src/features/assembly/check.js";
import { HangSearch, hangClaims } from "../../../../../src/features/hunt/hangs/hang-search.js";
import { languageOf } from "../../../../../src/speed/language.js";
import { textOf } from "../../../../support/models.js";
import { modelOf } from "../../../../support/spec.js";
import { countRounds, ROUNDS } from "./oracle.js";

export const FOLDER = "test/features/endless/stamps/rising";

/** @param more further declarations */
export function hangNamed(name: string, more = "", model?: string) {
  return modelOf(`${textOf(`${FOLDER}/hangs/${name}.steps`)}\n${more}`, model);
}

/** Lets the search for rising loops do this much work, or find one. */
export async function seekHang(model: Outline, work: number): Promise<ClaimResult | undefined> {
  const search = new HangSearch(model, hangClaims(model, undefined), { seed: 0, isRisingOnly: true });
  while (!search.isOver && search.work < work) {
    const found = await search.advance();
    if (found !== undefined) return present(found.claims[0]);
  }
  return undefined;
}

/** Checks a model as the command does, and interrupts its first search after this many states. */
export function checkUpTo(model: Outline, states: number, options: InternalOptions = {}): Promise<CheckResult> {
  const stop = new AbortController();
  const onPause: InternalOptions["onPause"] = ({ counts }) => void (counts.states > states && stop.abort());
  return check(model, { maySeekBugs: true, signal: stop.signal, onPause, ...options });
}

/** Requires a rising loop that the oracle can repeat, and returns it. */
export function requireRising(model: Outline, failed: ClaimResult | undefined) {
  const trace = present(failed?.trace);
  const { start, rising } = present(trace.loop);
  const engine = languageOf(model).engine(model, []);
  const states = unrolled(trace).states.map(({ values }) => engine.stateOf(values));
  const claim = model.claims.findIndex(({ name }) => name === failed?.name);
  expect(countRounds({ engine, claim, states, start, leaves: rising?.leaves })).toEqual(ROUNDS);
  return { trace, start, length: trace.states.length - start, ...present(rising) };
}
