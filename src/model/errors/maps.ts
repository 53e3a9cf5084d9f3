import { type Diagnostic, error } from "../../diagnostic.js";
import type { Span } from "../../source.js";
import type * as ast from "../../syntax/ast.js";

/* E03xx: maps, and values as traces print them. */

export function emptyTotalFunction(span: Span, type: string): Diagnostic {
  return error("E0301", span, `\`[]\` has no entries, but a function \`${type}\` has a value for each key`, {
    hint: "for a map whose keys can be missing, declare `K -> V?`; for the same value v at each key, write `[_: v]`",
  });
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
