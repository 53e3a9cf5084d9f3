import { error } from "../../../../base/diagnostic.js";
import { type ParseFailure, type Repair, replace } from "../parse-failure.js";

/** `0x1F`, `0b101` and `0o17`. */
export function otherBases(failure: ParseFailure): readonly Repair[] {
  return [-1, 0].flatMap((at) => {
    const { start } = failure.at(at).span;
    const [text] =
      /^0(?:x[\da-f]+|b[01]+|o[0-7]+)\b/i.exec(failure.slice({ start, end: failure.lineEnd(start) })) ?? [];
    if (text === undefined) return [];
    const [span, code] = [{ start, end: start + text.length }, String(BigInt(text))];
    const message = `numbers are decimal: write \`${code}\`, not \`${text}\``;
    const diagnostic = error("E0107", span, message, { correction: { kind: "replace", code } });
    return [{ diagnostic, edits: [replace(span, code)] }];
  });
}
