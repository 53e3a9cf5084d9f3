import type { Explanation, Trace, TraceStep } from "everystep";
import { formatOneLine } from "../../src/check/report/explain-violation.js";
import { present } from "../../src/core/base/present.js";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { truncate } from "../../src/core/report/printable-text.js";
import { formatBindings } from "../../src/core/report/values.js";
import { engineOf, valuesOf } from "../../src/tools/stepping/engine-of.js";
import { findStateSets } from "../../src/tools/stepping/state-sets.js";
import { isSameStep } from "../../src/tools/stepping/step-effects.js";
import type { SpecInput } from "../types.js";
import type { Context } from "./calls.js";
import { modelOf, stepperOf } from "./compile.js";

/** A counterexample to induction, of a proof or of a check. */
export interface Counterexample {
  readonly trace: Trace;
  /** Indices of the variables that matter. Default: those of `describeBreak`. */
  readonly relevant?: readonly number[] | undefined;
  readonly why: Explanation | undefined;
  readonly error: { readonly fault: { readonly message: string }; readonly step: TraceStep } | undefined;
}

export type FirstState = "reachable" | "unreachable" | "unknown";

interface BreakRequest {
  readonly spec: SpecInput;
  readonly name: string | undefined;
  readonly trace: Trace;
  readonly step: TraceStep | undefined;
}

const [MAX_CODE_LINES, MAX_CODE_WIDTH] = [6, 120];

/** Returns the code that ran in a step, and the variables that the step and the broken conjunct use. */
export async function describeBreak({ spec, name, trace, step }: BreakRequest) {
  const model = await modelOf(spec);
  const engine = engineOf(model);
  const [before, after] = trace.states;
  const branch =
    step &&
    (engine.code ?? engine.actions)
      ?.branches(engine.stateOf(present(before).values), step)
      .find((each) => isSameStep(each.step, step) && isSameDatum(valuesOf(engine, each.next), after?.values));
  if (branch === undefined) return undefined;
  const spans = new Map(branch.executed().map((span) => [span.start, span]));
  const lines = [...spans.values()].map((each) => {
    const { source, span } = model.source.locate(each);
    return truncate(formatOneLine(source.text.slice(span.start, span.end)), MAX_CODE_WIDTH);
  });
  // The first part is the label or the head of the action, which the name of the step has.
  const statements = lines.slice(engine.code ? 1 : 0);
  const code = [...statements.slice(0, MAX_CODE_LINES), ...(statements.length > MAX_CODE_LINES ? ["…"] : [])];
  const claim = engine.invariants.find((each) => model.claims[each]?.name === name);
  const read = claim === undefined ? undefined : after ? engine.temporal().slotsOfViolation?.(claim, branch.next) : [];
  const { messages, name: actor } = branch.step;
  const implied = engine.variables.flatMap((each, slot) =>
    (each.role === "pc" ? each.process === actor : messages.some(({ channel }) => channel === each.name)) ? slot : [],
  );
  const used = branch.accesses().map(({ slot }) => slot);
  return { code: code.join("\n"), relevant: read && [...new Set([...read, ...used, ...implied])] };
}

interface SetsRequest {
  readonly spec: SpecInput;
  readonly claims: readonly string[];
  readonly step: Trace | undefined;
}

/** `given` lists the constants for which the sets count. */
export async function stateSets({ spec, claims, step }: SetsRequest, { signal }: Context) {
  const stepper = await stepperOf(spec);
  const given = truncate(formatBindings(stepper.about.constants), MAX_CODE_WIDTH);
  return { given, sets: await findStateSets(stepper, claims, { preferred: step, signal }) };
}
