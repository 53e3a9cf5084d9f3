import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type AnySymbol, declarationNote, describeKind, firstNote } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";

/* `on crash` and named branches. */

type Crash = ast.StatementNode<"crash">;

function headOf({ span, body }: Crash): Span {
  return { start: span.start, end: (body.name ?? body).span.end };
}

export function crashMisplaced(crash: Crash): Diagnostic {
  return error("E0512", headOf(crash), "`on crash` belongs to a whole process, and applies at each of its labels", {
    hint: "move it before the closing `}` of the process that can crash",
  });
}

export function crashTwice(crash: Crash, first: Crash): Diagnostic {
  return error("E0512", headOf(crash), "a process has only one `on crash`", {
    notes: firstNote(headOf(first)),
    hint: "join them: `on crash { either { … } or { … } }`",
  });
}

export function crashWithoutGoto(crash: Crash, start: string): Diagnostic {
  return error("E0513", headOf(crash), "`on crash` must say whether the process restarts or stops", {
    hint:
      `to check both, end its block with \`either { goto ${start} } or { goto done }\`. ` +
      `\`goto ${start}\` alone assumes that the real process always restarts there, ` +
      `and \`goto done\` that it never does`,
  });
}

export function branchNamedLikeValue(name: ast.Name, other: AnySymbol): Diagnostic {
  return error("E0514", name.span, `the branch \`${name.text}\` has the name of ${describeKind(other)}`, {
    notes: declarationNote(other),
    hint: "choose another name; if you mean a condition, write it after `when` inside the braces",
  });
}

export function sentenceOutsideStep(span: Span): Diagnostic {
  return error("E0514", span, "a branch in a macro or in `init` cannot have a sentence", {
    hint: "give it only a name, as in `or timeout { … }`",
  });
}
