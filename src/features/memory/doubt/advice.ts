/* Explains a claim that fails while a step is half done, or while a write waits. */

import { present } from "../../../core/base/present.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import { type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { Trace, TraceStep } from "../../../core/contracts/result.js";
import { decodeState } from "../../../core/interpreter/semantics/decode-state.js";
import { holds } from "../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import type { Model } from "../../../core/language/model.js";
import { Cells } from "../../../core/model/analysis/cells.js";
import type { Expr } from "../../../core/model/ir.js";
import { hasPart } from "../../../core/model/visit.js";

/** See `Doubt.adviseOnViolation`. */
export function adviseOnUnfinishedWrites(model: Model, name: string, trace: Trace): readonly string[] {
  return explain(model, name, trace).map(({ advice }) => advice);
}

/** Without this, the last line of a report would blame an algorithm for the place of a label. */
export function remarksOnUnfinishedStep(model: Model, name: string, trace: Trace): readonly Remark[] {
  if (trace.loop !== undefined) return [];
  return explain(model, name, trace).flatMap(({ inside }) => {
    if (inside === undefined) return [];
    const message = `the trace ends while ${inside.name} is halfway through ${inside.from}, and still counts as there`;
    return remarkOn("fails within a step", { claims: [name], span: NO_PLACE, message });
  });
}

function explain(model: Model, name: string, trace: Trace): readonly { advice: string; inside?: TraceStep }[] {
  const { memory } = model;
  const claim = memory?.original.claims.find((each) => each.name === name);
  if (memory === undefined || claim === undefined || claim.linearizable) return [];
  const { values } = present(trace.states.at(-1));
  if (values.length !== model.variables.length) return [];
  if (holds(memory.flushed, new Frame(programOf(model), decodeState(values, model).values))) return [];

  const { original, settings } = memory;
  const exprs = claim.predicate ? [claim.predicate] : (claim.refinement?.parts ?? []).map(({ value }) => value);
  const uses = (isSought: (part: Expr) => boolean) =>
    exprs.some((expr) => hasPart(expr, original.definitions, isSought));
  const isLabelOf = (step: TraceStep, part: Expr): boolean => {
    if (part.kind !== "at") return false;
    const process = present(original.processes[part.process]);
    return process.name === step.name && part.labels.some((label) => process.labels[label]?.name === step.from);
  };
  const inside = listUnfinished(trace).find((step) => uses((part) => isLabelOf(step, part)));
  if (inside !== undefined) return [{ advice: proposeLabel(inside), inside }];

  const { shared } = new Cells(original, settings.ghosts);
  const readsMemory = uses((part) => part.kind === "variable" && shared.has(part.slot));
  const hasFlushed = uses((part) => part.kind === "call" && part.definition === settings.flushed);
  if (claim.kind !== "invariant" || !readsMemory || hasFlushed) return [];
  const moment = settings.level === "sequential" ? "a step is half done" : "a step is half done or a write waits";
  const condition = "Only if nothing in the real system relies on it at such a moment";
  return [{ advice: `${name} fails while ${moment}. ${condition}, begin the claim with \`flushed =>\`.` }];
}

/** Returns the last step of each process that is inside a split step at the end of a trace. */
function listUnfinished({ states }: Trace): readonly TraceStep[] {
  const steps = states.flatMap(({ step }) => (step?.from === undefined ? [] : step));
  const latest = new Map(steps.map((step) => [JSON.stringify([step.name, step.arguments]), step]));
  return [...latest.values()].filter(({ isUnfinished }) => isUnfinished);
}

function proposeLabel({ name, from = "" }: TraceStep): string {
  const label = present(from.split(".").at(-1));
  return (
    `${name} is \`at ${label}\` until the last access of that step. Only if the real process has left ${label} ` +
    `before these accesses, give them a label of their own: \`${label}: skip  leave: …\`.`
  );
}
