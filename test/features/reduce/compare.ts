import { expect } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { listFindings } from "../../../src/core/contracts/remarks/caveat.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { type CheckOptions, type CheckResult, check, type Model, type Trace } from "../../../src/index.js";

/** Checks a model with and without `reduce`. Only counts, lassos and the choice among symmetric traces may differ. */
export async function checkBothWays(model: Model, options: CheckOptions = {}) {
  const full = await check(model, { continue: true, ...options });
  const reduced = await check(model, { continue: true, ...options, reduce: true });
  expect(comparable(reduced)).toEqual(comparable(full));
  for (const { trace } of [...reduced.claims, ...reduced.faults]) if (trace) expectReal(trace, model);
  return { full, reduced };
}

function comparable({ status, claims, faults, remarks, constraints, symmetry }: CheckResult) {
  const isExact = symmetry === undefined;
  return {
    status,
    symmetry,
    claims: claims.map((claim) => {
      if (claim.kind === "property" || claim.trace?.loop) return claim.status;
      return isExact ? claim : [claim.status, claim.trace?.states.length];
    }),
    faults: isExact ? faults : faults.map(({ fault, trace }) => `${fault.span.start} ${trace.states.length}`).sort(),
    findings: listFindings({ remarks }).map((each) =>
      each.code === "cut off by a constraint" ? { ...each, message: "" } : each,
    ),
    examples: constraints.map(({ example }) => (isExact ? example : example?.states.length)),
  };
}

/** Expects that each step of a trace, and the one that closes its loop, is a step of the spec as it is written. */
function expectReal({ states, loop }: Trace, model: Model): void {
  const engine = interpret(model, []);
  const rows = loop?.back ? [...states, { ...present(states[loop.start]), step: loop.back }] : states;
  for (const [at, { step, values }] of rows.slice(1).entries()) {
    const branches = engine.branches(engine.stateOf(present(rows[at]).values));
    expect(branches.map((each) => [each.step, each.next && engine.values(each.next)])).toContainEqual([step, values]);
  }
  for (const { state = Infinity } of loop?.fairness ?? []) expect(state).toBeGreaterThanOrEqual(loop?.start ?? 0);
}
