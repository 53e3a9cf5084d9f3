import { error } from "../../../../base/diagnostic.js";
import { type ParseFailure, type Repair, replace } from "../parse-failure.js";

/** `0X1F`, `0B101` and `0o17`. */
export function otherBases(failure: ParseFailure): readonly Repair[] {
  return [-1, 0].flatMap((at) => {
    const { start } = failure.at(at).span;
    const [text] =
      /^0(?:X[\da-fA-F]+|B[01]+|[oO][0-7]+)\b/.exec(failure.slice({ start, end: failure.lineEnd(start) })) ?? [];
    if (text === undefined) return [];
    const [span, code] = [{ start, end: start + text.length }, `0x${BigInt(text).toString(16).toUpperCase()}`];
    const message = `a number is decimal, or begins with \`0x\` or \`0b\`: write \`${code}\`, not \`${text}\``;
    const diagnostic = error("E0107", span, message, { correction: { kind: "replace", code } });
    return [{ diagnostic, edits: [replace(span, code)] }];
  });
}
