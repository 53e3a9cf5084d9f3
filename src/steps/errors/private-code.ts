import { type Diagnostic, error, warning } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type { GuestCode } from "../lower/places.js";
import { lineOf } from "../syntax/print/expressions.js";
import type { TypedSpec } from "../typing/typed-spec.js";

/* Code that runs in a step of another body. */

export interface Offence {
  readonly kind: "shared" | "blocks" | "observed" | "durable" | "claimed";
  /** The variable, or the keyword that blocks. */
  readonly name: string;
  readonly span: Span;
}

function reasonOf({ kind, name }: Offence): string {
  switch (kind) {
    case "shared":
      return `it uses \`${name}\`, and no other process could come in between`;
    case "blocks":
      return `its \`${name}\` could disable that step`;
    case "observed":
      return `it assigns \`${name}\`, which others read, and none of them could come in between`;
    case "durable":
    case "claimed":
      return `it assigns \`${name}\`, which survives a crash, and no crash could come in between`;
  }
}

export function notPrivate(code: GuestCode, offence: Offence, typed: TypedSpec): Diagnostic {
  const message = `this would run in the step \`${code.step}\`: ${reasonOf(offence)}`;
  return error("E0519", code.statement.span, message, {
    notes: [{ message: "only a label ends a step, and this call does not", span: code.call.name.span }],
    hint: repairOf(code, typed),
  });
}

export function crashHiddenFromClaim(code: GuestCode, offence: Offence): Diagnostic {
  return warning("W0113", code.statement.span, `this runs in the step \`${code.step}\`: ${reasonOf(offence)}`, {
    hint: "a claim reads it. Assign it after a label of its own, or reset it in `on crash`",
  });
}

function repairOf({ statement, part, call }: GuestCode, { resolved }: TypedSpec): string {
  if (part === "advance") return "put a label at the end of the loop's block";
  if (part === "result" && statement.kind === "assign") {
    const rewritten = `result := ${lineOf(statement.value)}  store: ${lineOf(statement.target)} := result`;
    return `declare a new local \`result\` for the result of \`${call.name.text}\`, and write \`${rewritten}\``;
  }
  const symbol = statement.kind === "var" ? resolved.symbolOf.get(statement.name) : undefined;
  if (statement.kind === "var" && symbol?.kind === "binding" && symbol.isLasting)
    return `start with a constant, and write \`${statement.name.text} := ${lineOf(statement.value)}\` after a label`;
  return "give it a step of its own: put a label before it";
}
