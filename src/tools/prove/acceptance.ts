import { isProvable } from "./check/obligations.js";
import { encode } from "./encode/encode.js";
import { BAGS, LISTS, unlessRefused } from "./encode/system.js";
import { Problem, type ProofInput } from "./problem.js";

/** True if a proof can encode the steps and one of these claims, for mailboxes of any size. It needs no solver. */
export function isAccepted(input: ProofInput, names: readonly string[]): boolean {
  const { model } = new Problem(input).compilation;
  if (model === undefined) return false;
  const claims = model.claims.flatMap(({ name }, at) => (names.includes(name) && isProvable(at, model) ? at : []));
  const isEncoded = (room: number): boolean => {
    const system = encode(model, { room });
    const [state, next] = [system.freshState("state"), system.freshState("next")];
    system.initial();
    system.steps(state);
    return claims.some((claim) => unlessRefused(() => system.claim(claim, state, next)) !== undefined);
  };
  return claims.length > 0 && [LISTS, BAGS].some((room) => unlessRefused(() => isEncoded(room)));
}
