import type { Source, Span } from "./source.js";

/** Returns a place in a TLA+ module, with the fields that it has in TLC. The end is inclusive. */
export function locationOf(source: Source, inTable: Span) {
  const span = source.origin(inTable);
  const [begin, end] = [source.position(span.start), source.position(Math.max(span.start, span.end - 1))];
  const module = source.fileAt(span.start).source.name.replace(/^.*[/\\]|\.tla$/gi, "");
  return { beginLine: begin.line, beginColumn: begin.column, endLine: end.line, endColumn: end.column, module };
}
