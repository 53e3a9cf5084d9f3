import type { Diagnostic } from "../../base/diagnostic.js";
import { lineBreakOf } from "../../base/editor/propose-fixes.js";
import type { Source } from "../../base/source.js";
import type { CrashEdit } from "../../contracts/crash-caveat.js";
import type * as ast from "../syntax/ast.js";
import { lineBefore } from "../syntax/tokens.js";
import type { Body, RepairWriter } from "./repairs.js";

/* The edits that follow a hint. Only an editor builds them, and it offers those that remove their error. */

export type Edit = CrashEdit;

export interface Fix {
  /** It mentions each step that the edits add. */
  readonly title: string;
  /** They do not overlap. Insertions at one offset keep their order. */
  readonly edits: readonly Edit[];
}

export type FixBuilder = (source: Source, writer: RepairWriter) => Fix;

/** A copy of a diagnostic has no fix, because its spans may refer to another text. */
const fixes = new WeakMap<Diagnostic, FixBuilder>();

export function withFix(diagnostic: Diagnostic, build: FixBuilder | undefined): Diagnostic {
  if (build !== undefined) fixes.set(diagnostic, build);
  return diagnostic;
}

export function fixOf(diagnostic: Diagnostic): FixBuilder | undefined {
  return fixes.get(diagnostic);
}

export function replacement(start: number, end: number, text: string): Edit {
  return { span: { start, end }, text };
}

export function insertion(offset: number, text: string): Edit {
  return replacement(offset, offset, text);
}

/** Returns the space between a statement and a new neighbour: a line break, if only a label precedes it in its line. */
export function gapAt({ span }: ast.Node, source: Source): string {
  const file = source.fileAt(span.start);
  const before = lineBefore(file.source.text, span.start - file.start);
  return /^\s*([\p{L}\d_]+:\s*)?$/u.test(before) ? lineBreakOf(source) + before.replace(/\S/g, " ") : "  ";
}

/** Inserts code as the first of a block. A comment after the brace stays there. */
export function atStartOf({ span }: ast.Block, code: string, source: Source): Edit {
  const start = span.start + 1;
  const [, rest, indent] = /^([ \t]*(?:\/\/.*)?)\s*\n([ \t]*)/.exec(source.slice({ start, end: span.end })) ?? [];
  if (rest === undefined) return insertion(start, ` ${code} `);
  return insertion(start + rest.length, `${lineBreakOf(source)}${indent}${code}`);
}

export function declarations(locals: readonly string[], { body }: Body, source: Source): readonly Edit[] {
  return locals.map((local) => atStartOf(body, local, source));
}

export function labelFix(label: string, edits: readonly Edit[]): Fix {
  return { title: `Start a new step with the label \`${label}:\``, edits };
}

/** Returns the fix that puts a label before a statement. A number follows `stem` if that name is taken. */
export function labelBefore(statement: ast.Statement | undefined, stem: string): FixBuilder | undefined {
  if (statement === undefined) return undefined;
  return (_, writer) => {
    const label = writer.newLabelAt(statement, stem);
    return labelFix(label, [insertion(statement.span.start, `${label}: `)]);
  };
}
