import { characterAt, type Source, type Span } from "../../core/base/source.js";
import type { CompileOptions } from "../../core/language/compilation.js";
import { resolveNames } from "../../core/language/names/resolve-names.js";
import { type Call, isAssignable, varArgumentsOf } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import {
  binderExpressions,
  blocksOf,
  comparedIn,
  declarationExpressions,
  definedOnly,
  keysOf,
  patternsBoundBy,
  rootOf,
  statementExpressions,
  testedPatterns,
} from "../../core/language/syntax/visit.js";
import { inferTypes } from "../../core/language/typing/infer-types.js";
import { expressionMutants, fixedConditions, nameMutants, operatorSpan } from "./expression-mutants.js";
import { applyMutant, type Mutant, quoted, replaced } from "./mutant.js";
import { adjacentLabels, type Context, otherNames, withBound } from "./other-names.js";
import { claimsByDefinition, systemOf } from "./targets.js";

export { applyMutant, type Mutant };

/*
 * Mutation analysis (DeMillo, Lipton and Sayward, "Hints on test data selection", 1978): each mutant has one small
 * mistake. Names and types choose plausible mistakes, but only compiling a mutant shows whether it is a valid spec.
 */

/**
 * Returns the mutants of a spec without errors, in source order. No two give the same text, and none changes an
 * imported file.
 *
 * @param declarations those to change, whatever their kind. Default: the system, without claims and what only they use
 */
export function mutantsOf(
  spec: ast.Spec,
  source: Source,
  declarations?: readonly ast.Declaration[],
  read?: CompileOptions["read"],
): readonly Mutant[] {
  const { resolved } = resolveNames(spec, read, source);
  const context: Context = { source: resolved.source, typed: inferTypes(resolved).typed, scope: [] };
  const claims = claimsByDefinition(resolved);
  return (declarations ?? systemOf(resolved))
    .filter((declaration) => !resolved.imported.has(declaration))
    .flatMap((declaration) => {
      const mutants = distinct(declarationMutants(declaration, context), declaration.span, resolved.source);
      const changedClaims = claims.get(declaration) ?? [];
      return mutants.map((mutant) => ({ ...mutant, changedClaims }));
    })
    .sort((a, b) => a.focus.start - b.focus.start)
    .map((mutant) => inOwnFile(mutant, resolved.source));
}

function inOwnFile(mutant: Mutant, table: Source): Mutant {
  const { source, span } = table.locate(mutant.span);
  return source === table ? mutant : { ...mutant, file: source.name, span, focus: table.locate(mutant.focus).span };
}

function distinct(mutants: readonly Mutant[], { start, end }: Span, source: Source): readonly Mutant[] {
  const seen = new Set([source.slice({ start, end })]);
  return mutants.filter(({ span, replacement }) => {
    const text = source.slice({ start, end: span.start }) + replacement + source.slice({ start: span.end, end });
    return !seen.has(text) && seen.add(text);
  });
}

function declarationMutants(d: ast.Declaration, context: Context): readonly Mutant[] {
  switch (d.kind) {
    case "init":
      return blockMutants(d.body, context);
    case "macro":
      return blockMutants(d.body, withBound(context, [], d.parameters));
    case "procedure": {
      const symbol = context.typed.resolved.globals.get(d.name.text);
      const routine = symbol?.kind === "procedure" ? symbol : undefined;
      return blockMutants(d.body, withBound({ ...context, routine }, [], d.parameters));
    }
    case "def": {
      const isCondition = context.typed.typeOf.get(d.body)?.kind === "bool";
      const fixed = isCondition ? fixedConditions(d.body, context, true, false) : [];
      return [...fixed, ...expressionMutants(d.body, withBound(context, [], d.parameters))];
    }
    case "claim":
      return [...fixedConditions(d.predicate, context, true, false), ...expressionMutants(d.predicate, context)];
    case "action": {
      const inner = withBound(context, patternsIn(d.parameters));
      return [...fairnessMutants(d, context), ...binderMutants(d.parameters, context), ...blockMutants(d.body, inner)];
    }
    case "process": {
      const process = context.typed.resolved.processes.get(d);
      const outer = { ...context, routine: process, scope: definedOnly([process?.parameter]) };
      return [
        ...fairnessMutants(d, context),
        ...d.locals.flatMap((local) => declarationMutants(local, outer)),
        ...blockMutants(d.body, { ...outer, scope: [...outer.scope, ...(process?.locals ?? [])] }),
      ];
    }
    case "fairness": {
      const dropped = { span: d.span, replacement: "", focus: d.span, description: "drop this fairness" };
      const strong = d.strength === "strong" ? [wordIn(d.span, /strong/, context.source)] : [];
      const weak = strong.map((word) => replaced(context.source, word, "weak"));
      return [dropped, ...weak].map((mutant) => ({ ...mutant, isOfFairness: true }));
    }
    case "var":
      return declarationExpressions(d)
        .flatMap((e) => expressionMutants(e, context))
        .map((mutant) => ({ ...mutant, isOfStart: true }));
    case "const":
      return declarationExpressions(d).flatMap((e) => expressionMutants(e, context));
    default:
      return [];
  }
}

function fairnessMutants(d: ast.ActionDeclaration | ast.ProcessDeclaration, { source }: Context): readonly Mutant[] {
  if (d.fairness === "none") return [];
  const span = wordIn(d.span, /(?:strongly\s+)?fair/, source);
  const dropped = { span, replacement: "", focus: span, description: `drop ${quoted(source, span)}` };
  const weak = d.fairness === "strong" ? [replaced(source, span, "fair")] : [];
  return [dropped, ...weak].map((mutant) => ({ ...mutant, isOfFairness: true }));
}

/** Returns the first match in a span. */
function wordIn(span: Span, word: RegExp, source: Source): Span {
  const match = word.exec(source.slice(span));
  const start = span.start + (match?.index ?? 0);
  return { start, end: start + (match?.[0].length ?? 0) };
}

function patternsIn(binders: readonly ast.Binder[]): readonly ast.Pattern[] {
  return binders.flatMap(({ patterns }) => patterns);
}

function binderMutants(binders: readonly ast.Binder[], context: Context): readonly Mutant[] {
  const inner = withBound(context, patternsIn(binders));
  return binders.flatMap((binder) => [
    ...fixedConditions(binder.condition, context, true),
    ...binderExpressions(binder).flatMap((e) => expressionMutants(e, e === binder.condition ? inner : context)),
  ]);
}

function blockMutants({ statements }: ast.Block, outer: Context): readonly Mutant[] {
  let context = outer;
  return statements.flatMap((s) => {
    const mutants = [...statementMutants(s, context), ...nestedMutants(s, context)];
    if (s.kind === "label" || context.typed.resolved.calls.has(s)) context = afterStep(context);
    if (s.kind === "var") context = withBound(context, [], [s.name]);
    else if (s.kind !== "pick") context = withBound(context, patternsBoundBy(s));
    return mutants;
  });
}

/** Removes the names that end with a step. */
function afterStep(context: Context): Context {
  const parameter = context.routine?.kind === "process" ? context.routine.parameter : undefined;
  const scope = context.scope.filter((symbol) => symbol.kind !== "binding" || symbol.isLasting || symbol === parameter);
  return { ...context, scope };
}

function nestedMutants(s: ast.Statement, context: Context): readonly Mutant[] {
  if (s.kind === "match")
    return s.arms.flatMap(({ pattern, body }) => blockMutants(body, withBound(context, [pattern])));
  if (s.kind === "if") {
    const guarded = s.branches.flatMap(({ condition, body }) =>
      blockMutants(body, withBound(context, testedPatterns(condition))),
    );
    return [...guarded, ...(s.else ? blockMutants(s.else, context) : [])];
  }
  const inner = "binders" in s ? withBound(context, patternsIn(s.binders)) : context;
  return blocksOf(s).flatMap((block) => blockMutants(block, inner));
}

function statementMutants(s: ast.Statement, context: Context): readonly Mutant[] {
  const { source } = context;
  const call = context.typed.resolved.calls.get(s);
  const within = (parts: readonly ast.Expr[]): readonly Mutant[] =>
    parts.flatMap((e) => (e === call?.use ? argumentMutants(call.use, context) : expressionMutants(e, context)));
  // A call stays in the text, because claims may name it, or count it as in `rpc[2]`.
  const replacement = call === undefined ? "skip" : `if false { ${source.slice(s.span)} }`;
  const dropped = { span: s.span, replacement, focus: s.span, description: `drop ${quoted(source, s.span)}` };
  switch (s.kind) {
    case "label":
    case "skip":
    case "assert":
      return [];
    case "assign":
      return [
        dropped,
        ...targetMutants(s.target, context),
        ...signMutants(s, context),
        ...within([...keysOf(s.target), s.value]),
      ];
    case "break":
    case "continue":
      return [dropped, replaced(source, s.span, s.kind === "break" ? "continue" : "break")];
    case "return": {
      const isLast = context.routine?.declaration.body.statements.at(-1) === s;
      return [...(isLast ? [] : [dropped]), ...within(statementExpressions(s))];
    }
    case "when":
    case "send":
      return [dropped, ...within(statementExpressions(s))];
    case "macro":
      return [dropped, ...argumentMutants(s, context)];
    case "receive": {
      const variants = s.pattern.kind === "variant" ? nameMutants(s.pattern.name, context) : [];
      return [...variants, ...within([s.channel, ...comparedIn(s.pattern)])];
    }
    case "goto": {
      const labels = adjacentLabels(s.label.text, context.routine);
      return [dropped, ...labels.map((label) => replaced(source, s.label.span, label))];
    }
    case "if":
      return s.branches.flatMap(({ condition }) => [
        ...fixedConditions(condition, context, true, false),
        ...within([condition]),
      ]);
    case "either":
    case "crash":
      // The branch stays in the text, because claims may name its labels.
      return (s.kind === "crash" ? [s.body] : s.branches).map(({ span }) => ({
        span: characterAt(span.start),
        replacement: "{ when false;",
        focus: span,
        description: `drop the branch ${quoted(source, span)}`,
      }));
    case "pick":
    case "for":
      return binderMutants(s.binders, context);
    case "let":
    case "var":
    case "while":
    case "match":
      return within(statementExpressions(s));
  }
}

function argumentMutants(use: Call["use"], context: Context): readonly Mutant[] {
  const callee = context.typed.resolved.symbolOf.get(use.kind === "macro" ? use.name : use.callee);
  const passed = varArgumentsOf(use, callee);
  return use.arguments.flatMap((e) =>
    passed.includes(e)
      ? [...targetMutants(e, context), ...keysOf(e).flatMap((key) => expressionMutants(key, context))]
      : expressionMutants(e, context),
  );
}

/** Replaces `+=` and `-=` with each other, and with `:=`. */
function signMutants({ operator, target, value }: ast.StatementNode<"assign">, context: Context): readonly Mutant[] {
  if (operator === undefined) return [];
  const sign = operatorSpan({ left: target, right: value }, context);
  return [operator === "+" ? "-=" : "+=", ":="].map((other) => replaced(context.source, sign, other));
}

/** Assigns to another variable of a like type. */
function targetMutants(target: ast.Expr, context: Context): readonly Mutant[] {
  const root = rootOf(target);
  const symbol = root && context.typed.resolved.symbolOf.get(root);
  if (root === undefined || symbol === undefined) return [];
  const others = otherNames(symbol, { ...context, scope: context.scope.filter(isAssignable) });
  return others.map((other) => replaced(context.source, root.span, other));
}
