import { noteOn } from "../../../../core/contracts/note.js";
import type { Remark } from "../../../../core/contracts/remark.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";
import type { Spec } from "../../../../tla/core.js";
import type { TlaModel } from "../../../../tla/engine/model.js";
import { findRandomConstants } from "../../../../tla/engine/notes/random-calls.js";
import { guessOf } from "../../../../tla/engine/notes/samples.js";
import { aroundSearch, bodyOf, reachedBy, reachedFrom, searchedIn } from "../../../../tla/evaluate/index.js";

/** A module can draw one value at random, or guess one, where a check has to try all. */
export const samples: Doubt<TlaModel> = {
  omissions: ({ spec }) => guessedElements(spec),
  find: (result, { model, counters }) => model.machine.randomCalls.remarksOnSearch(result, counters.arms ?? []),
  afterSimulation: ({ spec }) => findRandomConstants(spec),
};

/** Returns a note for each call of an operator that has many values in Apalache, and one here. */
function guessedElements(spec: Spec): readonly Remark[] {
  const reached = reachedBy([...searchedIn(spec), ...aroundSearch(spec)]);
  const calls = reached.filter((expr) => guessOf(expr) !== undefined);
  const inLibrary = reachedFrom(calls.flatMap((call) => bodyOf(call) ?? []));
  const notes = new Map<number, Remark>();
  for (const call of calls) {
    const name = guessOf(call);
    if (name === undefined || inLibrary.has(call)) continue;
    const message = `only one value of \`${name}\` was tried, but Apalache tries all: for that, write \`\\E x \\in S\``;
    notes.set(spec.source.origin(call.span).start, noteOn("one element guessed", { name, message, span: call.span }));
  }
  return [...notes].sort(([one], [other]) => one - other).map(([, note]) => note);
}
