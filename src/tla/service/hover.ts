import { LINE_END } from "../../core/base/source.js";
import type { Found } from "./names.js";
import { countBefore } from "./tokens.js";

const MAX_LINES = 20;

/** Returns Markdown with the text of a declaration, its kind, its module and its comment. */
export function describeName(found: Found): string {
  const { file, declared } = found;
  const module = file.index.modules.find(({ names }) => names.includes(declared));
  const home = module ? ` of the ${file.isBuiltIn ? "built-in " : ""}module \`${module.name.text}\`` : "";
  const lines = codeOf(found).split(LINE_END);
  const code = ["```tla", ...lines.slice(0, MAX_LINES), ...(lines.length > MAX_LINES ? ["…"] : []), "```"].join("\n");
  const comment = module || declared.kind === "macro" ? commentOf(found) : "";
  return [code, declared.kind + home, comment.replace(/[\\<*_[`]/g, "\\$&")].filter(Boolean).join("\n\n");
}

/** Returns `Op(a, b)` for a definition, and otherwise the kind. */
export function headOf({ file, declared: { kind, span } }: Found): string {
  return kind === "definition" ? (file.slice(span).split("==", 1)[0] ?? "").replace(/\s+/g, " ").trim() : kind;
}

function codeOf({ file, declared: { kind, name, span } }: Found): string {
  const line = file.lineOf(span.start);
  if (kind === "label" || kind === "bound name" || kind === "process") return file.line(line).trim();
  if (kind === "module" || span.end - span.start === name.span.end - name.span.start) return name.text;
  const indent = new RegExp(`(?:${LINE_END.source}) {0,${span.start - file.lineStart(line)}}`, "g");
  return file
    .slice(span)
    .replace(indent, "\n")
    .replace(/\s*==\s*NATIVE$/, "");
}

/** Returns the comment at the end of a declaration, or else the one directly above. */
function commentOf({ file, declared: { kind, span } }: Found): string {
  const { tokens } = file.index;
  const gapBefore = (index: number): string => file.text.slice(tokens[index - 1]?.end, tokens[index]?.start);
  const rest = file.text.slice(span.end, file.lineStart(file.lineOf(span.end) + 1));
  const behind = kind === "label" ? undefined : /^[ \t,;]*([\\(]\*.*)/.exec(rest)?.[1];
  const first = countBefore(tokens, file.lineStart(file.lineOf(span.start)));
  const lines = gapBefore(first).split(LINE_END).slice(1, -1);
  const above = lines.slice(
    lines.findLastIndex((line) => /^\s*$|(BEGIN|END) TRANSLATION|--(fair|algo)/.test(line)) + 1,
  );
  const plain = (line: string): string => line.replace(/^\s*[\\(]?\*+\)?|\*+\)\s*$/g, "").trim();
  return (behind === undefined ? above : [behind]).map(plain).join("\n").trim();
}
