import type { Diagnostic } from "../../../src/core/base/diagnostic.js";
import { parseExpression } from "../../../src/tla/syntax/parse.js";

/** Prints a tree as nested lists, without spans, flags that are off and absent parts. */
export function outline(node: unknown): string {
  if (Array.isArray(node)) return node.map(outline).join(" ");
  if (typeof node !== "object" || node === null) return String(node);
  const { span: _, ...fields } = node as Record<string, unknown>;
  const { kind, value } = fields;
  if (kind === "string") return JSON.stringify(value);
  const parts = Object.entries(fields)
    .filter(([key, each]) => each !== undefined && each !== false && !(key === "arity" && each === 0))
    .map(([key, each]) => (each === true ? key : outline(each)))
    .filter((part, index) => part !== "" && !(index === 0 && (kind === "apply" || kind === "number")));
  return parts.length === 1 ? (parts[0] ?? "") : `(${parts.join(" ")})`;
}

export function outlineOf(text: string): string {
  const { expression, diagnostics } = parseExpression(text, 0);
  return diagnostics[0]?.message ?? outline(expression);
}

export function inModule(body: string): string {
  return `---- MODULE M ----\n${body}\n====`;
}

/** Prints a diagnostic with its line, in which `«»` mark its span. */
export function marked(text: string, { code, message, hint, span }: Diagnostic): string {
  const { start = 0, end = 0 } = span ?? {};
  const before = text.slice(0, start).split("\n").at(-1);
  const line = `${before}«${text.slice(start, end)}»${text.slice(end).split("\n")[0]}`;
  return `${line}\n  ${code}: ${message}${hint === undefined ? "" : `\n  hint: ${hint}`}`;
}
