import { present } from "../../base/present.js";
import { usesUnboundName } from "../../model/analysis/unbound-names.js";
import type * as ir from "../../model/ir.js";
import { crashOf } from "../processes/labels.js";
import type * as ast from "../syntax/ast.js";
import { describeCall } from "./calls/calls.js";
import { type CopiedLabel, stackOf } from "./calls/copies.js";
import { cellsOnStack } from "./calls/frames.js";
import { loseFrames, narrateCrash } from "./calls/lost-frames.js";
import { type Context, lookUp } from "./context.js";
import { lowerFrom, withoutDeadCode } from "./continuations.js";
import { lowerValue } from "./expressions.js";
import { lowerNarration } from "./narration.js";
import { startOfStep } from "./places.js";
import { lowerBlock } from "./statements.js";
import { lowerWithin } from "./time/lower.js";

/*
 * A *copy* is the body of the process, or of a procedure for one chain of calls (calls/copies.ts). If a process calls
 * `get` twice, it has three copies, and the label `load` of `get` becomes `get[1].load` and `get[2].load`.
 *
 * A *cell* is a variable that lowering adds (calls/cells.ts), here as a further local of the process. A local of `get`
 * becomes one cell, which both copies share.
 */

/** Lowers a process to labelled steps. */
export function lowerProcess(declaration: ast.ProcessDeclaration, pc: number, context: Context): ir.Process {
  const process = context.process(declaration);
  const labels = lookUp(process, context.layouts).labels.map((label) =>
    context.inCopy(label.copy, () => lowerLabel(label, context)),
  );
  const { parameter } = process;
  const cells = [...context.cells.values()].filter((cell) => cell.process === process);
  return {
    name: process.name,
    doc: declaration.doc,
    fairness: declaration.fairness,
    ...(crashOf(declaration) && { mayCrash: true }),
    parameter: parameter === undefined ? undefined : context.binding(parameter),
    set: declaration.parameter === undefined ? undefined : lowerValue(declaration.parameter.set, context),
    pc,
    locals: [
      ...process.locals.map((local) => lookUp(local.declaration, context.slotOf)),
      ...cells.map(({ slot }) => slot),
    ],
    labels: [...labels, { name: "done", body: [], says: undefined, span: declaration.name.span }],
    span: declaration.span,
  };
}

function lowerLabel(label: CopiedLabel, context: Context): ir.Label {
  const { name, statement, copy, position } = label;
  const written = `${copy.routine.name}.${statement.name.text}`;
  const start = { ...startOfStep(written), mayStutterAt: label };
  const step = lowerFrom({ ...position, index: position.index + 1 }, start, context);
  const { dropsDeadCode, labels, process } = copy.layout;
  const parameters = process.parameter === undefined ? [] : [context.binding(process.parameter)];
  // Dead code that compiles has to stay: the reductions read it, so the states in a checkpoint depend on it.
  const needsPruning = !dropsDeadCode && usesUnboundName(step, parameters);
  const body = withCrash(needsPruning ? withoutDeadCode(step, labels.length) : step, label, context);
  const narration = lowerNarration(copy.routine.declaration.name, statement.name, statement.says, context);
  const calls = stackOf(copy)
    .slice(1)
    .map((callee) => describeCall(callee, context));
  return {
    name,
    ...(calls.length > 0 && { copyOf: { name: written, calls } }),
    ...(copy.routine.kind === "procedure" && copy.routine.declaration.isAtomic && { isAtomic: true }),
    ...(lowerWithin(written, statement, context) ?? lowerWithin(process.name, process.declaration, context)),
    body,
    ...narration,
    span: statement.name.span,
  };
}

/** Returns `either { step } or { crash }` if the process can crash. */
function withCrash(step: ir.Block, label: CopiedLabel, context: Context): ir.Block {
  const { statement, copy, position } = label;
  const { process, copies } = copy.layout;
  const crash = crashOf(process.declaration);
  if (crash === undefined) return step;
  const { span, body } = crash;
  const block = process.declaration.body;
  const outer = { block, index: block.statements.indexOf(crash), outer: undefined };
  return context.inCopy(present(copies[0]), () => {
    const recovery = lowerBlock(body, 0, { ...startOfStep(`${process.name}.crash`), outer }, context);
    const branches = [step, loseFrames(cellsOnStack(copy, position), recovery, span, context)];
    const marks = [context.arms.ofLabel(statement.name), context.arms.of(body, "crash")];
    return [
      { kind: "either", span, branches, marks, names: [undefined, narrateCrash(body, label, context)], hasCrash: true },
    ];
  });
}
