import { hasOffset } from "../../core/base/source.js";
import type { Control, ResolvedSpec } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { leadingPatterns } from "../../core/language/syntax/progress.js";
import {
  blocksOf,
  declarationStatements,
  expressionsIn,
  localsOf,
  namesIn,
  patternsBoundBy,
  patternsOf,
  testedPatterns,
} from "../../core/language/syntax/visit.js";

/** Returns the names that are bound at an offset: parameters, locals, and those of `let`, binders and patterns. */
export function boundAt(d: ast.Declaration, offset: number, resolved: ResolvedSpec): readonly string[] {
  const inBody = "body" in d && "statements" in d.body ? inBlock(d.body, offset, resolved) : [];
  const names = [...parametersOf(d), ...inBody];
  if (d.kind === "progress") names.push(...inProgress(d, offset, resolved));
  const arm = d.kind === "linearizable" && d.arms.findLast(({ span }) => span.start <= offset);
  if (arm) names.push(d.object.text, ...textsIn(arm.patterns));
  const picked = arm ? (arm.pick ?? []).filter(({ set }) => set.span.end < offset) : [];
  names.push(...textsIn(picked.flatMap(({ patterns }) => patterns)));
  for (const e of expressionsIn(d)) {
    if (!hasOffset(e.span, offset)) continue;
    if (e.kind === "fold") names.push(e.accumulator.text);
    names.push(...textsIn(e.kind === "match" ? armAt(e.arms, offset) : patternsOf(e)));
  }
  return [...new Set(names)];
}

/** Returns the names that a declaration binds in any of its steps. */
export function boundIn(d: ast.Declaration): readonly string[] {
  return [...new Set([...parametersOf(d), ...textsIn(declarationStatements(d).flatMap(patternsBoundBy))])];
}

function parametersOf(d: ast.Declaration): readonly string[] {
  switch (d.kind) {
    case "def":
    case "macro":
      return d.parameters.flatMap(({ name, pattern }) => (pattern === undefined ? [name.text] : textsIn([pattern])));
    case "procedure":
      return [...d.parameters, ...localsOf(d)].map(({ name }) => name.text);
    case "action":
    case "show":
      return textsIn(d.parameters.flatMap(({ patterns }) => patterns));
    case "fairness":
      return textsIn(d.binders.flatMap(({ patterns }) => patterns));
    case "refines":
      return d.mappings.flatMap((mapping) => (mapping.kind === "variable" ? [] : (mapping.parameter?.text ?? [])));
    case "process":
      return [...(d.parameter === undefined ? [] : [d.parameter.name.text]), ...d.locals.map(({ name }) => name.text)];
    default:
      return [];
  }
}

function inProgress(d: ast.ProgressDeclaration, offset: number, { symbolOf }: ResolvedSpec): readonly string[] {
  const symbol = symbolOf.get(d.claim);
  const property = symbol?.kind === "claim" ? symbol.declaration : undefined;
  const leading = property?.kind === "claim" ? leadingPatterns(property.predicate) : [];
  const binders = d.lines.find(({ span }) => hasOffset(span, offset))?.binders ?? [];
  return textsIn([...leading, ...binders.flatMap(({ patterns }) => patterns)]);
}

/** A label or a call ends the step, and with it what the statements before it bind. */
function inBlock({ statements }: ast.Block, offset: number, control: Control): readonly string[] {
  let names: string[] = [];
  for (const s of statements) {
    if (s.span.start >= offset) break;
    const isAround = hasOffset(s.span, offset);
    if (s.kind === "label" || s.kind === "crash" || (!isAround && control.calls.has(s))) names = [];
    if (isAround) names.push(...inStatement(s, offset, control));
    else if (s.kind === "var") names.push(s.name.text);
    else if (s.kind !== "pick") names.push(...textsIn(patternsBoundBy(s)));
  }
  return names;
}

function inStatement(s: ast.Statement, offset: number, control: Control): readonly string[] {
  switch (s.kind) {
    case "pick":
    case "for":
      return [...textsIn(s.binders.flatMap(({ patterns }) => patterns)), ...inBlock(s.body, offset, control)];
    case "if": {
      const branch = s.branches.find(({ body }) => hasOffset(body.span, offset));
      if (branch === undefined) return s.else && hasOffset(s.else.span, offset) ? inBlock(s.else, offset, control) : [];
      return [...textsIn(testedPatterns(branch.condition)), ...inBlock(branch.body, offset, control)];
    }
    case "while":
      return inBlock(s.body, offset, control);
    case "match": {
      const arms = s.arms.filter(({ span }) => hasOffset(span, offset));
      return arms.flatMap(({ pattern, body }) => [...textsIn([pattern]), ...inBlock(body, offset, control)]);
    }
    default:
      return blocksOf(s).flatMap((block) => (hasOffset(block.span, offset) ? inBlock(block, offset, control) : []));
  }
}

function armAt(arms: readonly ast.Arm<ast.Expr>[], offset: number): readonly ast.Pattern[] {
  return arms.filter(({ span }) => hasOffset(span, offset)).map(({ pattern }) => pattern);
}

function textsIn(patterns: readonly ast.Pattern[]): readonly string[] {
  return patterns.flatMap(namesIn).map(({ text }) => text);
}
