import { rangeOf } from "../../core/base/editor/positions.js";
import type { CompletionItem } from "../../core/base/editor/protocol.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { lineStart } from "../../core/language/syntax/tokens.js";
import { resolveUri, type SpecDocument } from "./document.js";

/** `CompletionItemKind.File` of the protocol. */
const FILE = 17;

/**
 * Returns the specs that the `import "` or `refines … from "` around an offset can name, the nearest first.
 * Undefined if the offset is not in such a path.
 */
export function fileCompletionAt(
  document: SpecDocument,
  offset: number,
  specs: () => readonly string[],
): readonly CompletionItem[] | undefined {
  const { source, uri } = document;
  if (!source.text.slice(lineStart(source.text, offset), offset).includes('"')) return undefined;
  const { tokens } = document.analysis.parsed;
  const at = tokens.findLastIndex(({ span }) => span.start < offset);
  const token = tokens[at];
  const isRefined = tokens[at - 1]?.text === "from" && tokens[at - 3]?.text === "refines";
  const isNamed = ["import", "include", "of"].includes(tokens[at - 1]?.text ?? "");
  if (token === undefined || !(isRefined || isNamed)) return undefined;
  if (token.kind !== "string" && token.kind !== "open string") return undefined;
  const isClosed = token.kind === "string";
  if (offset > token.span.end - (isClosed ? 1 : 0)) return undefined;
  // A string without its quote takes the rest of the line, which is not part of the path.
  const range = rangeOf(source, { start: token.span.start + 1, end: isClosed ? token.span.end - 1 : offset });
  const depthOf = (path: string): number => path.split("/").length;
  return specs()
    .flatMap((other) => (other === uri ? [] : (relativePath(uri, other) ?? [])))
    .sort((one, other) => depthOf(one) - depthOf(other) || one.localeCompare(other))
    .map((label) => ({ label, kind: FILE, textEdit: { range, newText: isClosed ? label : `${label}"` } }));
}

/** Returns the path by which one document names another; undefined if a spec cannot contain such a path. */
function relativePath(from: string, to: string): string | undefined {
  const [folders, parts] = [from.split("/").slice(0, -1), to.split("/")];
  const different = folders.findIndex((folder, at) => folder !== parts[at]);
  const common = different < 0 ? folders.length : different;
  if (different === 0 && to.includes(":")) return undefined;
  const path = [...folders.slice(common).map(() => ".."), ...parts.slice(common)].join("/");
  const decoded = unlessThrown([URIError], () => decodeURIComponent(path)) ?? path;
  return [decoded, path].find((each) => !/["\\\n{}]/.test(each) && resolveUri(from, each) === to);
}
