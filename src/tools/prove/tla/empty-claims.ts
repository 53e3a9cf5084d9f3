import { checkClaims } from "../../../check/check-claims.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { TlaModel } from "../../../tla/engine/model.js";
import { fromDatum, show } from "../../../tla/values/index.js";
import { smallSearchOf } from "../finite/small-search.js";
import { ProofRefused } from "../problem.js";
import type { SmallSearch } from "../result.js";
import { NoImage } from "./guard/images.js";
import { Original } from "./guard/original.js";
import { compileInput, type TranslatedProof } from "./translated-proof.js";

/** The search of the module gets this many states more than that of the translation has taken. */
const SPARE_STATES = 2000;

/**
 * Repeats a complete search of the translation on the module, so that the findings are those of a check. It prefers
 * the constants of the configuration.
 */
export async function searchModule(
  proof: TranslatedProof,
  searched: Pick<SmallSearch, "constants" | "states">,
  { claims, every, seconds }: { claims: readonly string[]; every: readonly string[]; seconds: number },
): Promise<SmallSearch | undefined> {
  const stopTime = performance.now() + 1000 * seconds;
  const search = async (model: TlaModel | undefined): Promise<SmallSearch | undefined> => {
    const limits = { maxStates: searched.states + SPARE_STATES, seconds: (stopTime - performance.now()) / 1000 };
    if (model === undefined || claims.length === 0 || limits.seconds <= 0) return undefined;
    const result = await checkClaims(model, { claims, continue: true, ...limits });
    const varied = result.constants.filter(({ name }) => every.includes(name));
    return smallSearchOf(result, varied);
  };
  return (await search(proof.model)) ?? (every.length === 0 ? undefined : search(modelAt(searched, proof)));
}

function modelAt(
  { constants: size }: Pick<SmallSearch, "constants">,
  { model, translation }: TranslatedProof,
): TlaModel | undefined {
  const { input } = model.spec;
  return unlessThrown([NoImage, ProofRefused], () => {
    const read = (id: string) => size.find(({ name }) => name === id)?.value;
    const { constants, machine } = new Original(model.spec, translation, read);
    const texts = constants.map(({ name, value }) => [name, show(machine.heap, fromDatum(machine.heap, value))]);
    return compileInput({ ...input, constants: { ...input.constants, ...Object.fromEntries(texts) } });
  });
}
