import { causeOf } from "../base/cause.js";
import type { Model } from "../steps/model.js";
import { choiceOf } from "../steps/model.js";
import { DEFAULT_ROOM, encode } from "./encode/encode.js";
import { BAGS, Unencodable } from "./encode/system.js";
import { Problem } from "./problem.js";

/** A trial takes about a tenth of a second at most. It says nothing about the rest of a larger formula. */
const MAX_WORK = 30_000;

/** The characters of a translation that a trial compiles. */
const MAX_TRANSLATION = 20_000;

export interface EncodingTrial {
  /** The invariants that `prove` does not refuse at once. */
  readonly claims: readonly string[];
  /** True if the trial has not reached the end of each formula. */
  readonly isStopped: boolean;
}

/** A TLA+ model as a `.steps` spec. */
interface Translation {
  readonly text: string;
  readonly claims: readonly { readonly name: string; readonly id: string }[];
}

const REFUSED: EncodingTrial = { claims: [], isStopped: false };

/** Needs no solver. */
export function tryEncoding(checked: Model, claims: readonly string[]): EncodingTrial {
  const { text, name } = checked.source;
  return tryProblem(new Problem({ text, name, files: checked.tree.files, ...choiceOf(checked) }), claims);
}

/** A claim is taken if all its parts are. */
export function tryTranslation(
  translation: Translation | "stopped" | undefined,
  claims: readonly string[],
): EncodingTrial {
  if (translation === "stopped" || (translation?.text.length ?? 0) > MAX_TRANSLATION)
    return { claims, isStopped: true };
  const parts = translation?.claims ?? [];
  const ids = parts.map(({ id }) => id);
  const trial = translation ? tryProblem(new Problem({ text: translation.text }), ids) : REFUSED;
  const refused = parts.flatMap(({ name, id }) => (trial.claims.includes(id) ? [] : name));
  return { ...trial, claims: [...new Set(parts.map(({ name }) => name))].filter((name) => !refused.includes(name)) };
}

function tryProblem({ compilation: { model } }: Problem, claims: readonly string[]): EncodingTrial {
  if (model === undefined) return REFUSED;
  const tryWith = (room: number): EncodingTrial => {
    let [taken, isStopped] = [claims, false];
    const isEncodable = (trial: () => unknown): boolean => {
      try {
        trial();
        return true;
      } catch (error) {
        if (!(error instanceof Unencodable)) throw error;
        const isLarge = causeOf(error.diagnostic) === "large formula";
        isStopped ||= isLarge;
        return isLarge;
      }
    };
    const isTaken = isEncodable(() => {
      const system = encode(model, { room, maxWork: MAX_WORK });
      const state = system.freshState("now");
      const indexOf = (claim: string): number => model.claims.findIndex((each) => each.name === claim);
      taken = claims.filter((claim) => indexOf(claim) >= 0 && isEncodable(() => system.claim(indexOf(claim), state)));
      system.initial();
      system.steps(state);
    });
    return { claims: isTaken ? taken : [], isStopped };
  };
  const withCells = tryWith(DEFAULT_ROOM);
  return withCells.claims.length === 0 && model.channels.length > 0 ? tryWith(BAGS) : withCells;
}
