import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type AnySymbol, describeKind, type MacroSymbol, type ProcedureSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { quote } from "./quote-expression.js";

/* E0213 for the `var` parameters of macros. */

export function varParameterOfDefinition({ name, span }: ast.Parameter): Diagnostic {
  return error("E0213", span, `a definition with a value assigns nothing, so \`${name.text}\` cannot be a \`var\``, {
    hint: "leave out `var`, or write a macro: `def M(var a) { … }`",
  });
}

export function valueParameterAssigned(
  span: Span,
  { name }: ast.Parameter,
  macro: ast.MacroDeclaration | ast.ProcedureDeclaration,
): Diagnostic {
  return error(
    "E0213",
    span,
    `\`${name.text}\` is a value parameter of \`${macro.name.text}\` and cannot be assigned`,
    {
      notes: [{ message: `\`${name.text}\` is declared here`, span: name.span }],
      hint:
        `to assign the variable that is passed for it, declare it as \`var ${name.text}\`. ` +
        "Otherwise, copy it to a new `var`",
    },
  );
}

/** `root`: the meaning of the name that the argument begins with. */
export function argumentNotAssignable(
  argument: ast.Expr,
  root: AnySymbol | undefined,
  macro: MacroSymbol | ProcedureSymbol,
  parameter: ast.Parameter,
): Diagnostic {
  const is =
    root === undefined
      ? `${quote(argument)} is not one`
      : `\`${root.name}\` is ${root.kind === "binding" ? "a name for a value" : describeKind(root)}`;
  return error(
    "E0213",
    argument.span,
    `\`${macro.name}\` needs a variable for \`var ${parameter.name.text}\`, but ${is}`,
    {
      notes: [{ message: "the parameter is declared here", span: parameter.span }],
      hint:
        root?.kind === "channel"
          ? `a channel cannot be passed: name it in the ${macro.kind}, and pass the key of the mailbox`
          : "pass a variable or a part of one, as in `x`, `m[k]` or `r.f`; to pass a value, leave out `var`",
    },
  );
}
