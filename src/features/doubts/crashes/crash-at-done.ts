import { present } from "../../../core/base/present.js";
import { asPlainInvariant } from "../../../core/contracts/outline.js";
import type { Model } from "../../../core/language/model.js";
import { withCrashChanged } from "../../../core/model/crashes.js";
import type { Block, Expr, Process, Type } from "../../../core/model/ir.js";
import { replaceExprs } from "../../../core/model/replace.js";
import { overMembers } from "../../../core/model/steps.js";
import { BOOL, readBinding } from "../../../core/model/terms.js";
import { hasPart, replaceStatements } from "../../../core/model/visit.js";
import { findEndingProcesses } from "./exits.js";
import { lastLabelRepair } from "./repairs.js";
import type { CrashVariant } from "./variants.js";

/*
 * Lets processes crash after their last statement. `done` becomes an ordinary label whose only step is the crash. A new
 * last label is for a process that a crash has stopped, and which does not crash again. Both have the name `done`, and
 * `at done` is true of both. So claims and traces read as they do in the spec.
 */

export function withCrashAtDone(original: Model): CrashVariant | undefined {
  const ending = findEndingProcesses(original);
  if (ending.length === 0) return undefined;
  const counters = new Set(ending.map(({ process }) => process.pc));
  const widened = replaceExprs(withExplicitEnd(original), "at", (use) => {
    const { pc, labels } = present(original.processes[use.process]);
    const isOfDone = counters.has(pc) && use.labels.includes(labels.length - 1);
    return isOfDone ? { ...use, labels: [...use.labels, labels.length] } : use;
  });
  const model: Model = {
    ...widened,
    variables: widened.variables.map((each, slot) =>
      counters.has(slot) ? { ...each, type: withSecondDone(each.type) } : each,
    ),
    processes: widened.processes.map((each) => (counters.has(each.pc) ? crashingAtDone(each) : each)),
    claims: widened.claims.map(asPlainInvariant),
  };
  return {
    model,
    excluded: { claims: findSharingRefinements(original), reason: "the refined spec needs a last label too" },
    restate: (claim) => (claim.waits ? { ...claim, waits: claim.waits.filter(({ from }) => from !== "done") } : claim),
    repair: (steps) => {
      const crashed = new Set(steps.filter(({ from }) => from === "done").map(({ name }) => name));
      const concerned = ending.filter(({ process }) => crashed.size === 0 || crashed.has(process.name));
      return lastLabelRepair(concerned, original);
    },
  };
}

/** Returns the refinements whose abstract spec has the labels of such a process, or has such a process itself. */
export function findSharingRefinements(model: Model): string[] {
  const counters = new Set(findEndingProcesses(model).map(({ process }) => process.pc));
  const readsLabel = (value: Expr): boolean =>
    hasPart(value, [], (part) => part.kind === "variable" && counters.has(part.slot));
  const sharingLabels = model.claims.filter(
    ({ refinement }) =>
      refinement !== undefined &&
      (refinement.parts.some(({ value }) => readsLabel(value)) || findEndingProcesses(refinement.abstract).length > 0),
  );
  return sharingLabels.map(({ name }) => name);
}

/** Adds to `done when` the rule that a spec may stop if all processes are at `done`. */
function withExplicitEnd(model: Model): Model {
  const node = { type: BOOL, span: model.tree.spec.name.span };
  const eachIsDone = model.processes.map((each, process) => {
    const parameter = each.parameter && { ...each.parameter, number: model.bindings + process };
    const instance = parameter && readBinding(parameter, node.span);
    const test: Expr = { kind: "at", ...node, process, labels: [each.labels.length - 1], instance };
    return overMembers("forall", { ...each, parameter }, test);
  });
  const allAreDone = eachIsDone.reduce((left, right) => ({ kind: "and", ...node, left, right }));
  const done: Expr = model.done ? { kind: "or", ...node, left: allAreDone, right: model.done } : allAreDone;
  return { ...model, done, bindings: model.bindings + model.processes.length };
}

function withSecondDone(type: Type): Type {
  if (type.kind === "function") return { ...type, value: withSecondDone(type.value) };
  return type.kind === "variants" ? { ...type, variants: [...type.variants, { name: "done", fields: [] }] } : type;
}

function crashingAtDone(process: Process): Process {
  const done = process.labels.length - 1;
  const stopping = (block: Block): Block =>
    replaceStatements(block, (each) =>
      each.kind === "goto" && each.label === done ? [{ ...each, label: done + 1 }] : undefined,
    );
  const { labels } = withCrashChanged(process, stopping);
  const stopped = present(labels[done]);
  const { span } = stopped;
  const blocked: Block = [
    { kind: "when", span, condition: { kind: "literal", type: BOOL, span, value: false } },
    { kind: "goto", span, label: done },
  ];
  const body = present(labels[0]).body.map((each) =>
    each.kind === "either" ? { ...each, branches: each.branches.with(0, blocked) } : each,
  );
  return { ...process, labels: [...labels.slice(0, done), { ...stopped, body }, stopped] };
}
