import type { CheckOptions } from "../check/check.js";
import type { Compilation } from "../compile.js";
import type { CheckResult } from "../engine/result.js";
import type { Hint, Lab } from "./lab.js";

export interface HintInput {
  readonly lab: Lab;
  readonly answer: Compilation;
  readonly solution: Compilation | undefined;
  readonly result: CheckResult;
  readonly options: CheckOptions;
}

export async function findHint(_input: HintInput): Promise<Hint | undefined> {
  return undefined;
}
