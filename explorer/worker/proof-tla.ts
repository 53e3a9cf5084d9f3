/* The prover for TLA+. A proof of a `.steps` spec never loads this file. */

import { ProofRefused } from "../../src/prove/problem.js";
import type { SpecInput } from "../types.js";
import { compileSpec } from "./compile.js";
import { tlaModelOf } from "./lemmas-tla.js";

export { proveRows, tlaHint, tlaTable } from "../../src/prove/tla/table/tla-table.js";

export async function inputOf(spec: SpecInput) {
  const [model, { diagnostics, source }] = [await tlaModelOf(spec), await compileSpec(spec)];
  if (model === undefined) throw new ProofRefused(diagnostics.map((each) => ({ source, ...each })));
  return model.spec.input;
}
