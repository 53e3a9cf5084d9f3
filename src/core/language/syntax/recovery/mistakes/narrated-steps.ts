import { error } from "../../../../base/diagnostic.js";
import { missingSign } from "../../errors.js";
import { insert, type ParseFailure, type Repair, remove, replace } from "../parse-failure.js";

/** `A(p) says "…"` and `A: "…"` in a narration, and `marks` or `by` outside one. */
export function narratedSteps(failure: ParseFailure): readonly Repair[] {
  const { token, before, after, gap } = failure;
  if (failure.head?.text !== "narration") {
    if (!["marks", "by"].includes(token.text) || after.kind !== "string") return [];
    const diagnostic = error("E0136", token.span, `\`${token.text}\` is allowed only in a \`narration\``, {
      hint: `write \`narration { A ${token.text} "…" }\` for an action, with \`P.L\` in place of \`A\` for a label`,
    });
    return [replace(token.span, "says"), replace(token.span, "if true else"), replace(token.span, "else")].map(
      (edit) => ({ diagnostic, edits: [edit] }),
    );
  }
  if (before.kind !== "word") return [];
  if (token.text === "." && failure.at(-2).text === ".") {
    let last = 1;
    while (failure.at(last + 1).text === ".") last += 2;
    const [span, short] = [failure.span(-3, last), failure.slice(failure.span(last - 2, last))];
    const message = "a narration names the label of a procedure without its callers";
    return [
      { diagnostic: error("E0113", span, message, { hint: `write \`${short}\`` }), edits: [replace(span, short)] },
    ];
  }
  if (token.text === "(") {
    const span = failure.span(0, failure.partner(0) ?? 0);
    const diagnostic = error("E0131", span, `a narration names \`${before.text}\` without parameters`, {
      hint: "remove them; the sentence can use the parameters by their declared names",
    });
    return [{ diagnostic, edits: [remove(span)] }];
  }
  const diagnostic = missingSign(gap, "says", `after \`${before.text}\``);
  if (token.kind === "string") return [{ diagnostic, edits: [insert(gap.end, " says ")] }];
  return token.text === ":" && after.kind === "string" ? [{ diagnostic, edits: [replace(token.span, " says ")] }] : [];
}
