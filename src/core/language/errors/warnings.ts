import { correcting, type Diagnostic, type Hint, type Note, warning } from "../../base/diagnostic.js";
import { isInside, type Span } from "../../base/source.js";
import { lineOf } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import { shortText } from "./quote-expression.js";

/* W01xx: valid specs that are probably not what the author means. */

export function neverRead(name: ast.Name, what: "variable" | "local variable"): Diagnostic {
  return warning("W0101", name.span, `the ${what} \`${name.text}\` is never read`, {
    hint: "if only traces need it, use it in a `show`",
  });
}

export function neverReceived(name: ast.Name): Diagnostic {
  return warning("W0101", name.span, `nothing ever receives or reads from the channel \`${name.text}\``);
}

export function labelNeverReached(label: ast.Name): Diagnostic {
  return warning("W0102", label.span, `no path leads to the label \`${label.text}\``, {
    hint: `no statement continues to it, and no reachable \`goto ${label.text}\` leads to it`,
  });
}

export function statementNeverReached(span: Span): Diagnostic {
  return warning("W0102", span, "this is never reached: every path before it ends in `goto`");
}

export function nameNeverUsed(span: Span, name: string, variant?: string): Diagnostic {
  const needless = correcting("write `_` for a value that is not needed", "replace", "_");
  return warning("W0103", span, `\`${name}\` is bound here and never used`, {
    hint: variant === undefined ? needless : `it matches every value. Write \`${variant}\` for that variant, or \`_\``,
  });
}

export function evaluatedOnce(span: Span, parameter: string, definition: string): Diagnostic {
  const message = `this is evaluated once: \`${parameter}\` keeps its value in all states of \`${definition}\``;
  return warning("W0104", span, message, {
    hint: "write the condition into the definition. If the claim is only about its first value, name that with `let`",
  });
}

export function stepEvaluatedOnce(span: Span, name: string): Diagnostic {
  return warning("W0104", span, `this is evaluated once: \`${name}\` keeps its value in all later steps`, {
    hint: "to evaluate it in each step, write the condition in place of the name, or name it with `def`",
  });
}

function operatorNote(text: string, operator: Span, warned: Span): readonly Note[] {
  return isInside(warned, operator) ? [] : [{ message: `the \`${text}\` is here`, span: operator }];
}

export function idleOnConstant(span: Span, prime: Span): Diagnostic {
  return warning("W0106", span, "`'` has no effect on this: it reads no variable, so no step changes it", {
    notes: operatorNote("'", prime, span),
    hint: "apply `'` to an expression that reads a variable, as in `x[k]'` or `(x + 1)'`",
  });
}

/** `value`: the expression from which the name is computed. If `isWhole`, its text can replace the name. */
export function idleOnName(
  span: Span,
  name: string,
  operator: { readonly text: string; readonly span: Span },
  value: { readonly text: string; readonly level: "state" | "step"; readonly isWhole: boolean },
): Diagnostic {
  const repair = (): Hint => {
    if (value.level === "step") return `\`${value.text}\` is already about the step: leave out one \`'\``;
    if (value.isWhole) return correcting(`write \`${value.text}\` in place of \`${name}\``, "replace", value.text);
    if (operator.text !== "'") return `read \`${value.text}\` inside the operand of \`${operator.text}\``;
    return `\`${name}\` comes from \`${value.text}\`: take the value after the step from \`${value.text}'\``;
  };
  const message = `\`${operator.text}\` has no effect on \`${name}\`: the name keeps its value in later states`;
  return warning("W0106", span, message, { notes: operatorNote(operator.text, operator.span, span), hint: repair() });
}

export function stepValueKept(span: Span, name: string, use: Span): Diagnostic {
  return warning("W0107", span, `this is evaluated for one step: \`${name}\` keeps its value in all later steps`, {
    notes: [{ message: `a temporal operator reads \`${name}\` here`, span: use }],
    hint: "to evaluate it in each step, bind the name inside the temporal operator, or name the value with `def`",
  });
}

/** Warns of `i + 1 mod N` and `i - 1 + N mod N`, where books mean the whole sum. `1 + i mod N` is meant as it is. */
export function findPartialModulo(sum: ast.Expr): readonly Diagnostic[] {
  if (sum.kind !== "binary" || (sum.operator !== "+" && sum.operator !== "-")) return [];
  const { right } = sum;
  if (right.kind !== "binary" || right.operator !== "mod") return [];
  const [term, divisor] = [lineOf(right.left), lineOf(right.right)];
  if (right.left.kind !== "int" && term !== divisor) return [];
  const head = `${lineOf(sum.left)} ${sum.operator}`;
  const message = `\`mod\` applies only to \`${term}\`: this is \`${head} (${term} mod ${divisor})\``;
  const hint = `if you mean the remainder of the whole, write \`(${head} ${term}) mod ${divisor}\``;
  return [warning("W0115", sum.span, message, { hint })];
}

/** `code`: the text of the comment. */
export function commentedDivisor(span: Span, dividend: ast.Expr, code: string): Diagnostic {
  return warning("W0109", span, "`//` begins a comment, and does not divide", {
    hint: `if you mean a division, write \`${shortText(dividend) ?? "…"} div ${code}\``,
  });
}

/** `variables`: the variables that one step uses, as the spec writes them. */
export function stepNotAtomic(label: ast.Name, uses: ReadonlyMap<string, Span>): Diagnostic {
  const list = [...uses.keys()].map((variable) => `\`${variable}\``).join(", ");
  const notes = [...uses].map(([variable, span]) => ({ message: `\`${variable}\` is accessed here`, span }));
  return warning("W0110", label.span, `one step from \`${label.text}\` makes several accesses of ${list}`, {
    notes,
    hint:
      "put a label between them. If no label fits, check a model with `memory sequential`. " +
      "Otherwise, the real system must access them all atomically",
  });
}
