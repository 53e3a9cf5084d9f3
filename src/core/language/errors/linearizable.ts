import { type Diagnostic, error, suggestionHint, warning } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type AnySymbol, declarationNote, describeKind, type ProcedureSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { usageOf } from "./calls.js";

/* E064x: `linearizable` claims. */

export function notAnOperation(
  { text, span }: ast.Name,
  symbol: AnySymbol | undefined,
  procedures: readonly string[],
): Diagnostic {
  const hint =
    suggestionHint(text, procedures) ??
    "write the operation as a `procedure` with a label, and call it from a `process`";
  if (symbol === undefined) return error("E0640", span, `there is no procedure \`${text}\``, { hint });
  const kind = symbol.kind === "macro" ? "a `def` with statements" : describeKind(symbol);
  return error("E0640", span, `\`${text}\` is ${kind}, but an operation must be a procedure`, {
    notes: declarationNote(symbol),
    hint,
  });
}

export function varParameterOfOperation({ text, span }: ast.Name, parameter: ast.Parameter): Diagnostic {
  return error("E0640", span, `\`${text}\` has a \`var\` parameter, so it cannot be an operation`, {
    notes: [{ message: "this stands for a variable, but a call is judged by values", span: parameter.span }],
    hint: `name a procedure without \`var\` parameters that calls \`${text}\``,
  });
}

export function operationWithoutStep({ span }: ast.Name, procedure: ProcedureSymbol): Diagnostic {
  return error("E0640", span, `the operation \`${procedure.name}\` takes no step if a \`for\` has no elements`, {
    notes: declarationNote(procedure),
    hint: "put a label before its first statement, after any locals",
  });
}

export function armParameters(
  { procedure: { text, span }, patterns }: ast.OperationArm,
  procedure: ProcedureSymbol,
): Diagnostic {
  const { length } = procedure.declaration.parameters;
  const count = length === 1 ? "1 parameter" : `${length} parameters`;
  return error("E0641", span, `\`${text}\` has ${count}, but this arm has ${patterns.length}`, {
    notes: declarationNote(procedure),
    hint: `write \`${usageOf(procedure)}\`${length === 0 ? "" : ", with `_` for a parameter that does not matter"}`,
  });
}

export function untypedParameter({ span }: ast.Pattern, { name }: ast.Parameter): Diagnostic {
  return error("E0641", span, `this arm uses the parameter \`${name.text}\`, which has no declared type`, {
    notes: [{ message: `\`${name.text}\` is declared here`, span: name.span }],
    hint: `write \`${name.text}: T\` in the procedure, or \`_\` in the arm`,
  });
}

export function resultOfNothing(span: Span, procedure: ProcedureSymbol): Diagnostic {
  return error(
    "E0641",
    span,
    `\`${procedure.name}\` has no result, so its arm has neither \`returns\` nor \`pending\``,
    {
      notes: declarationNote(procedure),
      hint: "remove the clause, or give the procedure a result",
    },
  );
}

export function missingReturns({ span }: ast.OperationArm, procedure: ProcedureSymbol): Diagnostic {
  return error("E0641", span, `\`${procedure.name}\` has a result, but this arm has no \`returns\``, {
    notes: declarationNote(procedure),
    hint: "add `returns e`, with the result that a single copy would give",
  });
}

export function pendingReadsObject(span: Span, object: string): Diagnostic {
  return error("E0641", span, `\`pending\` cannot read \`${object}\`: the call may not have taken effect yet`, {
    hint: "name the result with which the caller gives up, such as `pending unknown`",
  });
}

export function provedLinearizable({ text, span }: ast.Name): Diagnostic {
  return error("E0642", span, `\`${text}\` is a \`linearizable\` claim, which \`prove\` does not cover`, {
    hint: `write \`holds ${text}\`, which checks it for the constants of this model`,
  });
}

export function unguardedArm({ span }: ast.OperationArm, guard: ast.Expr | ast.Binder): Diagnostic {
  return warning("W0114", span, "this arm also applies if an earlier one does, unlike in `match`", {
    notes: [{ message: `it does not wait for this to be ${"kind" in guard ? "false" : "empty"}`, span: guard.span }],
    hint: "give it the opposite condition. Only if the real system may answer like this at any time, write `when true`",
  });
}
