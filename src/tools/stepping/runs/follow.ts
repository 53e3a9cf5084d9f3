import { limits } from "../../../core/base/limits.js";
import { present } from "../../../core/base/present.js";
import type { Engine } from "../../../core/contracts/engine.js";
import type { CompiledRun } from "../../../core/contracts/runs/run.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { Follower, type FollowOptions, type Outcome } from "./follower.js";
import { NeedsRemovals, Ways } from "./ways.js";

/* Follows the lines of a run with the set of all states that fit them. See docs/internals/runs.md. */

/** A run that tries at most this many steps has all its states, also with `duplicating`. Reports then count them. */
const FEW_STEPS = 100;

export async function followLines<S>(
  engine: Engine<S>,
  run: CompiledRun<S>,
  options: FollowOptions<S>,
): Promise<Outcome<S>> {
  const { model } = engine;
  const { lines } = run;
  const named = new Set(lines.flatMap((line) => (line.kind === "fails" ? line.claim : [])));
  const expected = [...model.claims.keys()].filter((claim) => named.has(present(model.claims[claim]).name));
  const selected = options.from === undefined ? selectClaims(model, undefined) : [];
  const claims = new Set([...selected, ...expected]);
  const newFollower = (steps: number = limits.runSteps.value) =>
    new Follower(new Ways(engine, claims, steps, options.signal), lines, expected, options);
  const copies = run.copiesFor([...engine.invariants, ...engine.stepInvariants].filter((claim) => claims.has(claim)));
  // With all copies, a way need not return to the state in which its loop began.
  const hasProperty = expected.some((claim) => model.claims[claim]?.kind === "property");
  if (copies === undefined || hasProperty) return newFollower().follow();
  const small = await newFollower(FEW_STEPS).follow();
  if ("path" in small || small.misfit.reason !== "limit" || options.signal?.aborted) return small;
  try {
    const { seesRemoval } = copies;
    const quick = seesRemoval.includes(true) ? await newFollower().trySamples(copies) : undefined;
    return quick ?? (await newFollower().follow({ copies, from: seesRemoval.lastIndexOf(true) + 1 }));
  } catch (error) {
    if (error instanceof NeedsRemovals) return newFollower().follow();
    throw error;
  }
}
