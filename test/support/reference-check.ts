import { ReferenceSearch } from "../../src/check/reference-search.js";
import { checkTemporalClaims } from "../../src/check/temporal/check-temporal.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import type { CompileOptions } from "../../src/core/language/compilation.js";
import { claimResults } from "../../src/core/verdict/claim-outcome.js";
import { selectClaims } from "../../src/core/verdict/select-claims.js";
import { compile } from "../../src/features/assembly/steps/compile.js";

/**
 * Goes from the text of a spec to its verdicts and traces. It visits every state, without any reduction, and loads
 * nothing of the compiler (test/project/imports.gate.test.ts). Inductive and linearizable claims need more than this.
 */
export async function checkByReference(text: string, options: CompileOptions) {
  const { model, diagnostics } = compile(text, options);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  const selected = selectClaims(model, undefined);
  const engine = interpret(model, selected);

  const search = new ReferenceSearch(engine, selected, { continueAfterViolation: true });
  search.advance(Number.POSITIVE_INFINITY);
  const temporal = await checkTemporalClaims(engine, search, selected, { early: undefined, progress: () => {} });

  const { states, initial, steps, depth, outside } = search.counters;
  return {
    model,
    counts: { states, initial, steps, depth, outside },
    claims: claimResults(engine, search, selected, temporal.outcomes),
    faults: [...search.verdicts.faults, ...temporal.faults],
  };
}
