import type { HintInput } from "./hint.js";
import type { Hint } from "./lab.js";

export async function compareRuns(
  _input: HintInput,
): Promise<{ status: "same" } | { status: "limit" } | { status: "differs"; cause: string; hint: Hint }> {
  return { status: "limit" };
}
