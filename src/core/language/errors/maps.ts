import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type * as ast from "../syntax/ast.js";
import type { KeyUse } from "../typing/typed-spec.js";
import { shortText } from "./quote-expression.js";

/* E03xx: maps, and values as traces print them. */

export function emptyTotalFunction(span: Span, type: string): Diagnostic {
  return error("E0301", span, `\`[]\` has no entries, but a function \`${type}\` has a value for each key`, {
    hint: "for a map whose keys can be missing, declare `K -> V?`; for the same value v at each key, write `[_: v]`",
  });
}

/** `own` and `given` are key types. `other` is a use with the keys `own`. */
export function twoKeyTypes({ subject, use }: KeyUse, own: string, given: string, other?: ast.Node): Diagnostic {
  const isParameter = !("kind" in subject);
  const text = isParameter ? subject.name.text : shortText(subject);
  const name = isParameter ? `the parameter \`${text}\`` : `the map \`${text ?? "[…]"}\``;
  const notes = [
    ...(other === undefined ? [] : [{ message: `this use has the keys \`${own}\``, span: other.span }]),
    ...(subject === use ? [] : [{ message: "it has one key type in all uses", span: subject.span }]),
  ];
  const hint =
    subject === use
      ? "give the functions one key type, or use a literal with each of them separately"
      : "give the functions one key type, or write a copy of the `def`, `const` or `let` for each key type";
  return error("E0321", use.span, `${name} has the keys \`${own}\`, but this use needs the keys \`${given}\``, {
    hint,
    notes,
  });
}

/** Adds to a mismatch in an argument that the first use of the definition has decided the type. */
export function withFirstUse(
  mismatch: Diagnostic,
  name: string,
  parameter: ast.Parameter,
  first: ast.Node,
): Diagnostic {
  const note = { message: `\`${parameter.name.text}\` has its type from this first use`, span: first.span };
  const hint = `for arguments of another type, write a copy of \`${name}\``;
  return { ...mismatch, hint, notes: [...mismatch.notes, note] };
}

/** `Append(leader: 2, term: 1)`. `fields` are the declared ones; undefined if the callee is no variant. */
export function wrongFieldName(name: ast.Name, callee: string, fields: readonly string[] | undefined): Diagnostic {
  if (fields === undefined) {
    const message = `\`${callee}\` is no variant, so its arguments have no names`;
    return error("E0304", name.span, message, { hint: `leave out \`${name.text}:\`` });
  }
  const hint = `write \`${callee}(${fields.map((field) => `${field}: …`).join(", ")})\`, in this order`;
  return error("E0304", name.span, `\`${callee}\` has no field \`${name.text}\` at this position`, { hint });
}
