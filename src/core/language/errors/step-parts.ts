import { type Diagnostic, error, joinCode, suggestionHint } from "../../base/diagnostic.js";
import type { ActionSymbol, ProcessSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";

export function unknownPart(
  { text, span }: ast.Name,
  owner: ActionSymbol | ProcessSymbol,
  known: readonly string[],
): Diagnostic {
  const message = `\`${owner.name}\` has no ${owner.kind === "action" ? "branch" : "label or branch"} \`${text}\``;
  if (known.length === 0)
    return error("E0205", span, message, { hint: `name a branch: \`either ${text} { … } or { … }\`` });
  const names = [...new Set(known)];
  const namesakes = names.filter((name) => name.split(".").at(-1) === text.split(".").at(-1));
  if (namesakes.length > 0) return error("E0205", span, message, { hint: `it has ${joinCode(namesakes)}` });
  return error("E0205", span, message, { hint: suggestionHint(text, names) ?? `it has ${joinCode(names)}` });
}

export function ambiguousPart({ text, span }: ast.Name): Diagnostic {
  return error("E0205", span, `\`${text}\` is a branch, and also a label or a procedure`, {
    hint: "rename the branch",
  });
}

export function fairCrash({ span }: ast.Name): Diagnostic {
  return error("E0205", span, "a crash is no step of its process, so fairness cannot force it", {
    hint: "write a failure that has to happen as a named branch of `either`",
  });
}
