import { present } from "./base/present.js";
import { Source } from "./base/source.js";
import type { ClaimResult, FaultResult, Status } from "./contracts/result.js";
import { type InterpretedEngine, interpret } from "./interpreter/engine.js";
import type { State } from "./interpreter/semantics/frame.js";
import type { CompileOptions } from "./language/compilation.js";
import { compileInput } from "./language/compile.js";
import type { Model } from "./language/model.js";
import { AbsentStage, type StepsLanguage } from "./language/stages.js";
import { formatDiagnostics } from "./report/diagnostics.js";
import { plain } from "./report/style.js";
import { formatVerdicts } from "./report/trace.js";
import { BreadthFirst } from "./search/breadth-first.js";
import { claimResults } from "./verdict/claim-outcome.js";
import { pathToFault } from "./verdict/confirm.js";
import { coverageOf, statusOf } from "./verdict/grant-holds.js";
import type { Searched } from "./verdict/searched.js";
import { selectClaims } from "./verdict/select-claims.js";
import { faultResult } from "./verdict/trace.js";

/*
 * The model checker at its smallest: it parses a spec, visits its states breadth first, and prints a trace.
 * `everystep check` runs the same stages, with compiled code, liveness and all features around them.
 */

const language: StepsLanguage = { name: "steps", engine: interpret, stages: {} };

export interface CoreOptions extends Omit<CompileOptions, "atomicity"> {
  /** Default: those that the model names, or all. */
  readonly claims?: readonly string[];
}

export interface CoreResult {
  /** `invalid` if the text has errors. */
  readonly status: Status | "invalid";
  readonly states: number;
  readonly report: string;
}

/** @throws AbsentStage if the spec or a selected claim needs more than the core */
export function checkText(text: string, options: CoreOptions = {}): CoreResult {
  const file = new Source(options.name ?? "spec", text);
  const { model, diagnostics, source } = compileInput({ language, file, read: options.read }, options);
  if (model === undefined)
    return { status: "invalid", states: 0, report: formatDiagnostics(diagnostics, source, plain) };

  const selected = selectClaims(model, options.claims);
  refuseAbsentStages(model, selected);
  const engine = interpret(model, selected);

  const search = new BreadthFirst(engine.system, { continueAfterViolation: false });
  search.advance(Number.POSITIVE_INFINITY);

  const { status, claims, faults } = judge(engine, search, selected);
  return { status, states: search.counters.states, report: formatVerdicts(claims, faults) };
}

function refuseAbsentStages(model: Model, selected: readonly number[]): void {
  if (model.chosen?.bounds !== undefined) throw new AbsentStage("bounded");
  if (model.combinations !== undefined) throw new AbsentStage("several values");
  for (const index of selected) {
    const { kind, linearizable } = present(model.claims[index]);
    if (linearizable !== undefined) throw new AbsentStage("linearizable");
    if (kind !== "invariant" && kind !== "step invariant" && kind !== "reachable") throw new AbsentStage(kind);
  }
}

/** Turns what the search has found into verdicts, each failure with its trace. */
function judge(
  engine: InterpretedEngine,
  search: Searched<State>,
  selected: readonly number[],
): { status: Status; claims: readonly ClaimResult[]; faults: readonly FaultResult[] } {
  const ofLaterStages = new Map();
  const claims = claimResults(engine, search, selected, ofLaterStages);
  const faults = search.verdicts.faults.map((each) =>
    faultResult(engine, each, pathToFault(engine.system, search, each)),
  );
  return { status: statusOf(claims, search.verdicts.hasFailed, coverageOf(engine, search)), claims, faults };
}
