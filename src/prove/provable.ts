import { causeOf } from "../base/cause.js";
import type { Model } from "../steps/model.js";
import { choiceOf } from "../steps/model.js";
import { DEFAULT_ROOM, encode } from "./encode/encode.js";
import { BAGS, Unencodable } from "./encode/system.js";
import { Problem } from "./problem.js";

/** A trial takes about a tenth of a second at most. It says nothing about the rest of a larger formula. */
const MAX_WORK = 30_000;

/** Returns those of the invariants that `prove` does not refuse at once. It needs no solver. */
export function listEncodable(checked: Model, claims: readonly string[]): readonly string[] {
  const { text, name } = checked.source;
  const { model } = new Problem({ text, name, files: checked.tree.files, ...choiceOf(checked) }).compilation;
  if (model === undefined) return [];
  const listWith = (room: number): readonly string[] => {
    let taken = claims;
    const isTaken = isEncodable(() => {
      const system = encode(model, { room, maxWork: MAX_WORK });
      const state = system.freshState("now");
      const indexOf = (claim: string): number => model.claims.findIndex((each) => each.name === claim);
      taken = claims.filter((claim) => indexOf(claim) >= 0 && isEncodable(() => system.claim(indexOf(claim), state)));
      system.initial();
      system.steps(state);
    });
    return isTaken ? taken : [];
  };
  const withCells = listWith(DEFAULT_ROOM);
  return withCells.length === 0 && model.channels.length > 0 ? listWith(BAGS) : withCells;
}

function isEncodable(trial: () => unknown): boolean {
  try {
    trial();
    return true;
  } catch (error) {
    if (error instanceof Unencodable) return causeOf(error.diagnostic) === "large formula";
    throw error;
  }
}
