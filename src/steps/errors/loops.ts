import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type * as ast from "../syntax/ast.js";
import { lineOf, patternText } from "../syntax/print/expressions.js";

/* `break`, `continue`, and a `for` with labels or calls. */

type For = ast.StatementNode<"for">;

function headOf({ span, binders }: For): Span {
  return { start: span.start, end: (binders.at(-1)?.span ?? span).end };
}

function binderText({ patterns, set, condition }: ast.Binder): string {
  const names = patterns.map((pattern) => patternText(pattern)).join(", ");
  return `${names} in ${lineOf(set)}${condition === undefined ? "" : ` when ${lineOf(condition)}`}`;
}

export function exitOutsideLoop({ kind, span }: ast.Statement): Diagnostic {
  return error("E0520", span, `\`${kind}\` needs a \`while\` or a \`for\` around it, in the same body`, {
    hint: "to leave out the rest of a step, use `if`. An arm of a `match` ends by itself",
  });
}

export function iterationWithoutLabel(loop: For, path: Span | undefined): Diagnostic {
  return error("E0508", headOf(loop), "this `for` takes steps, so each of its iterations must reach a label", {
    notes: path === undefined ? [] : [{ message: "this path may reach none", span: path }],
    hint: "put a label at the start of its block. To skip elements without a step, write `for x in S when p`",
  });
}

export function severalNamesWithLabels(loop: For): Diagnostic {
  const heads = loop.binders.flatMap((binder) =>
    binder.patterns.map((pattern, at, { length }) => {
      const condition = at === length - 1 ? binder.condition : undefined;
      return `for ${binderText({ ...binder, patterns: [pattern], condition })}`;
    }),
  );
  return error("E0522", headOf(loop), "a `for` with labels or calls has one name", {
    hint: `nest the loops: \`${heads.reduceRight((inner, head) => `${head} { ${inner} }`, "…")}\``,
  });
}

export function gotoIntoLoop({ label }: ast.StatementNode<"goto">, loop: For): Diagnostic {
  return error("E0522", label.span, `\`goto\` cannot enter a \`for\`: at \`${label.text}\`, it would have no element`, {
    notes: [{ message: "the label is in this loop", span: headOf(loop) }],
    hint: "jump to a label before the `for`, which starts it again. To resume it, write a `while` with a local counter",
  });
}

/** `setType`: the type of the binder's set. */
export function stepsInSymmetricFor(
  loop: For,
  binder: ast.Binder,
  type: string,
  setType = `set of ${type}`,
): Diagnostic {
  const [pattern] = binder.patterns;
  const name = pattern?.kind === "name" ? pattern.text : "x";
  const set = binder.condition ? `{${name} in ${lineOf(binder.set)}: ${lineOf(binder.condition)}}` : lineOf(binder.set);
  const form = `todo := ${set}  each: while todo != {} { pick ${name} in todo { todo := todo \\ {${name}}  … } }`;
  return error(
    "E0314",
    headOf(loop),
    `this \`for\` takes steps in order, but the values of \`${type}\` have no order`,
    {
      hint: `take them in every order: declare the local \`var todo: ${setType} = {}\`, and write \`${form}\``,
    },
  );
}

export function earlyExitOfSymmetricFor({ kind, span }: ast.Statement, binder: ast.Binder, type: string): Diagnostic {
  const plain = binderText({ ...binder, condition: undefined });
  return error("E0314", span, `\`${kind}\` stops at the first match, but the values of \`${type}\` have no order`, {
    hint: `choose any match: \`if exists ${plain}: p { pick ${plain} when p { … } }\``,
  });
}
