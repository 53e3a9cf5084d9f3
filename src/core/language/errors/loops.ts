import { type Diagnostic, error, type Note } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type { Control } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { labelBefore, withFix } from "./fixes.js";
import { ATOMIC_STEPS, pathNote } from "./steps.js";
import { binderText } from "./stored-names.js";
import { unlessOrdered } from "./types.js";

/* A `for` with labels, calls or an early exit. */

type For = ast.StatementNode<"for">;

function headOf({ span, binders }: For): Span {
  return { start: span.start, end: (binders.at(-1)?.span ?? span).end };
}

export function iterationWithoutLabel(loop: For, path: Span | undefined, control: Control): Diagnostic {
  return error("E0508", headOf(loop), "this `for` takes steps, so each of its iterations must reach a label", {
    notes: path === undefined ? [] : [pathNote(path, control)],
    hint: `put a label at the start of its block. ${ATOMIC_STEPS}`,
  });
}

export function severalNamesWithLabels(loop: For): Diagnostic {
  const heads = loop.binders.flatMap((binder) =>
    binder.patterns.map((pattern, at, { length }) => {
      const condition = at === length - 1 ? binder.condition : undefined;
      return `for ${binderText({ ...binder, patterns: [pattern], condition })}`;
    }),
  );
  const nested = heads.reduceRight((inner, head) => `${head} { ${inner} }`, "…");
  return error("E0522", headOf(loop), "a `for` with labels or calls has one name", {
    hint: `nest the loops: \`${nested}\`. If an inner loop may be empty, put a label before it`,
  });
}

export function gotoIntoLoop({ label }: ast.StatementNode<"goto">, loop: For): Diagnostic {
  return error("E0522", label.span, `\`goto\` cannot enter a \`for\`: at \`${label.text}\`, it would have no element`, {
    notes: [{ message: "the label is in this loop", span: headOf(loop) }],
    hint: "jump to a label before the `for`, which starts it again. To resume it, write a `while` with a local counter",
  });
}

export function waitSelectsElement(loop: For, { kind, span }: { kind: string; span: Span }): Diagnostic {
  const message = `this \`for\` takes symmetric values in every order, but would pass over one whose \`${kind}\` waits`;
  return withLabelInBlock(loop, message, [{ message: "this runs in the step that chooses the element", span }]);
}

const FORCED_ORDER = "this `for` takes symmetric values in every order, but fairness would rule out some orders";

/** `isInLoop`: true if the process is at the label during an iteration. */
export function restartMayStutter(loop: For, { span }: ast.Name, isInLoop: boolean): Diagnostic {
  const notes = [{ message: "this step can start the loop and stutter, so fairness forces another element", span }];
  if (!isInLoop) return withLabelInBlock(loop, FORCED_ORDER, notes);
  const hint = "start the loop in a step of its own: put a label before the `for`";
  return withFix(error("E0314", headOf(loop), FORCED_ORDER, { notes, hint }), labelBefore(loop, "again"));
}

export function fairnessSelectsElement(loop: For, span: Span, isElementRead: boolean): Diagnostic {
  const notes = [{ message: "whether this counts a step can depend on the element that the step chooses", span }];
  if (!isElementRead) return withLabelInBlock(loop, FORCED_ORDER, notes);
  const hint = "in that condition, read the loop's name and `enabled` only before the step, without `'`";
  return error("E0314", headOf(loop), FORCED_ORDER, { notes, hint });
}

function withLabelInBlock(loop: For, message: string, notes: readonly Note[]): Diagnostic {
  const hint = "choose the element in an earlier step: put a label at the start of the loop's block";
  return withFix(error("E0314", headOf(loop), message, { notes, hint }), labelBefore(loop.body.statements[0], "each"));
}

export function earlyExitOfSymmetricFor({ kind, span }: ast.Statement, binder: ast.Binder, type: string): Diagnostic {
  const plain = binderText({ ...binder, condition: undefined });
  return error("E0314", span, `\`${kind}\` stops at the first match, but the values of \`${type}\` have no order`, {
    hint: unlessOrdered(type, `choose any match: \`if exists ${plain}: p { pick ${plain} when p { … } }\``),
  });
}
