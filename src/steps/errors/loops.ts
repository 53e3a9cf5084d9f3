import { type Diagnostic, error } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { Control } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { lineOf, patternText } from "../syntax/print/expressions.js";
import { namesIn } from "../syntax/visit.js";
import type { Type } from "../typing/typed-spec.js";
import { type Body, declareText, joinChanges, type RepairWriter, renameTexts, replaceText } from "./repairs.js";
import { ATOMIC_STEPS, pathNote } from "./steps.js";
import { assignmentsText, binderText, storedNames, withNewNames } from "./stored-names.js";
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

export function stepsInSymmetricFor(loop: For, type: string, changes: readonly string[]): Diagnostic {
  const message = `this \`for\` takes steps in order, but the values of \`${type}\` have no order`;
  return error("E0314", headOf(loop), message, { hint: `take them in every order: ${joinChanges(changes)}` });
}

/** Returns the changes that make a `while` with `pick` of a `for`. `type`: that of the binder's set. */
export function pickingChanges(
  binder: ast.Binder,
  type: Type | undefined,
  body: Body,
  writer: RepairWriter,
): readonly string[] {
  const pattern = present(binder.patterns[0]);
  const symbols = namesIn(pattern).flatMap((name) => writer.resolved.symbolOf.get(name) ?? []);
  const names = storedNames(
    symbols.filter((symbol) => symbol.kind === "binding"),
    writer,
  );
  const [todo, label] = [writer.newName("todo"), writer.newName("each")];
  const isName = pattern.kind === "name" && names.length === 1;
  const renamed = withNewNames(patternText(pattern), names);
  const element = isName ? renamed : writer.newName("element");
  const condition = binder.condition === undefined ? "true" : withNewNames(lineOf(binder.condition), names);
  const set = isName && !binder.condition ? lineOf(binder.set) : `{${renamed} in ${lineOf(binder.set)}: ${condition}}`;
  const take = isName ? assignmentsText(names) : `let ${renamed} = ${element}  ${assignmentsText(names)}`;
  const pick = `pick ${element} in ${todo} { ${take}  ${todo} := ${todo} \\ {${element}} }`;
  const locals = names.map(({ symbol, variable }) => writer.localText(variable, writer.typed.bindingType.get(symbol)));
  return [
    declareText([writer.localText(todo, type), ...locals], body),
    replaceText(`for ${binderText(binder)} { … }`, `${todo} := ${set}  ${label}: while ${todo} != {} { ${pick}  … }`),
    ...renameTexts(new Map(names.map(({ symbol, variable }) => [symbol.name, variable]))),
  ];
}

export function earlyExitOfSymmetricFor({ kind, span }: ast.Statement, binder: ast.Binder, type: string): Diagnostic {
  const plain = binderText({ ...binder, condition: undefined });
  return error("E0314", span, `\`${kind}\` stops at the first match, but the values of \`${type}\` have no order`, {
    hint: unlessOrdered(type, `choose any match: \`if exists ${plain}: p { pick ${plain} when p { … } }\``),
  });
}
