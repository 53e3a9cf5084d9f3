import type { ParsedExpression, ParsedModules } from "./ast.js";

const interned = { tokens: [], strings: [] };

/** Parses a `.tla` file. `start` is its offset in the file table. */
export function parseModules(_text: string, _start: number): ParsedModules {
  return { modules: [], interned, algorithm: undefined, diagnostics: [] };
}

/** Parses a query or a value of `--const`. `start` is its offset in the file table. */
export function parseExpression(_text: string, _start: number): ParsedExpression {
  return { expression: undefined, interned, diagnostics: [] };
}
