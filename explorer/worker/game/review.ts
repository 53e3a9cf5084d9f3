import { drawSpaceTime } from "../../../src/check/report/messages/space-time-diagram.js";
import { lazyAccountsOf } from "../../../src/check/report/steps/step-account.js";
import { rowPhrasesOf } from "../../../src/check/report/steps/step-phrases.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { formatStep } from "../../../src/core/report/step.js";
import { inLanguage } from "../../../src/core/report/values.js";
import { selectClaims } from "../../../src/core/verdict/select-claims.js";
import type { SpecInput, Walk } from "../../types.js";
import { compileSpec, stepperOf } from "../compile.js";

/* What the page offers after a win. */

interface PastMove {
  /** Counts from 1. */
  readonly number: number;
  readonly text: string;
  /** What the move read and changed. */
  readonly detail: string;
}

/** Returns the moves of a game, in the words of the rows of a space-time diagram. */
export async function describeMoves({ spec, walk }: { readonly spec: SpecInput; readonly walk: Walk }) {
  const stepper = await stepperOf(spec);
  return inLanguage(stepper.about.language, () => {
    const trace = stepper.trace(walk.start, walk.steps);
    const accountOf = lazyAccountsOf(trace, drawSpaceTime(trace, undefined, [], stepper.model.allReceivers));
    return walk.steps.map(({ step }, at): PastMove => {
      const account = accountOf(at + 1);
      const phrases = account ? rowPhrasesOf(account) : [];
      // A sentence stands for the messages, which the scene draws.
      const own = phrases.filter(({ kind }) => !account?.sentence || (kind !== "receive" && kind !== "send"));
      const detail = own.map(({ text }) => text).join("; ");
      return { number: at + 1, text: account?.sentence ?? formatStep(step), detail };
    });
  });
}

/**
 * Returns the first model that expects no failure, and checks all claims that the chosen model expects to fail.
 * Undefined if there is none, or if the chosen model expects no failure. Nothing is searched.
 */
export async function rightModelOf(spec: SpecInput): Promise<string | undefined> {
  const { models, model } = await compileSpec(spec);
  const failures = model ? failuresOf(model) : [];
  if (failures.length === 0) return undefined;
  for (const name of models) {
    const { model: other } = await compileSpec({ ...spec, model: name, constants: {} });
    if (other === undefined || failuresOf(other).length > 0) continue;
    const checked = selectClaims(other, undefined).map((claim) => other.claims[claim]?.name);
    if (failures.every((failure) => failure.kind !== "fails" || checked.includes(failure.claim))) return name;
  }
  return undefined;
}

function failuresOf({ chosen }: Outline) {
  return chosen?.expectations.filter(({ kind }) => kind === "fails" || kind === "deadlock") ?? [];
}
