import { type Diagnostic, error, joinCode } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import { isInside, type Source } from "../../base/source.js";
import { isAssignable, type ProcedureSymbol, type ResolvedSpec } from "../names/symbols.js";
import { lineOf } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import { sentencesOf } from "../syntax/narration.js";
import { allExpressions, rootOf, statementExpressions, subexpressions } from "../syntax/visit.js";
import { callWithoutParentheses, noResult } from "./calls.js";
import { atStartOf, declarations, type Edit, type FixBuilder, gapAt, insertion, withFix } from "./fixes.js";
import { prologueOf } from "./label-places.js";
import { isPrivate, mayBeShared } from "./private-text.js";
import {
  type Body,
  bodyAround,
  declareText,
  joinChanges,
  levelsAround,
  type RepairWriter,
  replaceText,
  usesAcross,
} from "./repairs.js";
import { groupByBinder, keepingRepair } from "./stored-names.js";

/* E0515: a call within an expression. The hint moves it into a statement of its own. */

type NestedCall = readonly [use: ast.Expr, procedure: ProcedureSymbol];

/** Returns one error for each statement with such calls. */
export function nestedCallErrors(writer: RepairWriter): readonly Diagnostic[] {
  const { resolved } = writer;
  const all = [...resolved.nestedCalls];
  return all.flatMap(([use, procedure]) => {
    const report = (hint: string): Diagnostic => {
      const message = `the procedure \`${procedure.name}\` takes steps, so it cannot be called within an expression`;
      return error("E0515", use.span, message, { hint });
    };
    const body = bodyAround(use, resolved);
    const statement = body && levelsAround(use, body.body)[0]?.[0];
    const local = body?.kind === "process" ? body.locals.find(({ span }) => isInside(use.span, span)) : undefined;
    const own = statement === undefined ? [] : allExpressions(statementExpressions(statement));
    const isInSentence = statement !== undefined && sentencesOf(statement).some(({ span }) => isInside(use.span, span));
    if (body === undefined || isInSentence || (local === undefined && !own.includes(use)))
      return report(
        "only statements of processes and procedures can call it. If the real call is atomic, declare a `def`",
      );
    const name = { text: procedure.name, span: use.span };
    if (use.kind !== "call") return callWithoutParentheses({ name, procedure });
    if (procedure.declaration.result === undefined) return noResult({ name, procedure });
    if (statement === undefined) return report(initialValueHint(present(local), [use, procedure], body, writer));
    const calls = all.filter(([each]) => own.includes(each));
    if (calls[0]?.[0] !== use) return [];
    const { hint, fix } = statementAdvice(statement, calls, body, writer);
    return withFix(report(hint), fix);
  });
}

function initialValueHint(local: ast.VarDeclaration, [use, procedure]: NestedCall, body: Body, writer: RepairWriter) {
  const result = writer.resultName(procedure);
  const [start, after] = [writer.newLabel(body), writer.newLabel(body, procedure.name)];
  const whole = local.initial.kind === "value" ? lineOf(local.initial.value) : lineOf(use);
  const value = whole.replace(lineOf(use), result);
  const steps = `${start}: ${result} := ${lineOf(use)}  ${after}: ${local.name.text} := ${value}`;
  const changes = [
    declareText([writer.resultText(result, procedure)], body),
    replaceText(lineOf(use), result),
    `write \`${steps}\` before the first label`,
  ];
  return `a local has its initial value before any step: ${joinChanges(changes)}`;
}

function statementAdvice(
  s: ast.Statement,
  calls: readonly NestedCall[],
  body: Body,
  writer: RepairWriter,
): { readonly hint: string; readonly fix?: FixBuilder } {
  const [first, procedure] = present(calls[0]);
  const naming = (): string => `let ${writer.resultName(procedure)} = ${lineOf(first)}`;
  if (s.kind === "when")
    return {
      hint: `to repeat the call until the condition holds, write \`while true { ${naming()}  if … { break } }\``,
    };
  if (calls.some(([use]) => !isEvaluatedOnce(use, s)))
    return {
      hint:
        "this part is not always evaluated exactly once. Express that with the statements `if` or `for`, " +
        `and write \`${naming()}\` in their block`,
    };
  const needsLabel = !isPrivate(s, body, writer.resolved);
  const needsLocals = needsLabel || calls.length > 1;
  // Inner calls come first, so the text of an outer one has their results.
  const results: { readonly name: string; readonly call: string; readonly callee: ProcedureSymbol }[] = [];
  const withResults = (e: ast.Expr) =>
    results.reduce((text, { name, call }) => replaceCall(text, call, name), lineOf(e));
  for (const [use, callee] of calls) {
    const inner = results.filter((_, at) => isInside(present(calls[at])[0].span, use.span));
    const call = inner.reduce((text, each) => replaceCall(text, each.call, each.name), lineOf(use));
    results.push({ name: writer.resultName(callee), call, callee });
  }
  const moved = results.flatMap(({ name, call, callee }) => [
    needsLocals ? `${name} := ${call}` : `let ${name} = ${call}`,
    ...(needsLabel ? [`${writer.newLabel(body, callee.name)}:`] : []),
  ]);
  const locals = results.map(({ name, callee }) => writer.resultText(name, callee));
  const changes = needsLocals ? [declareText(locals, body)] : [];
  if (s.kind === "while") {
    const loop = `while true { ${moved.join("  ")}  if not (${withResults(s.condition)}) { break }  … }`;
    changes.push(replaceText(`while ${lineOf(s.condition)} { … }`, loop));
  } else {
    changes.push(...results.map(({ name, call }) => replaceText(call, name)));
    changes.push(`write \`${moved.join("  ")}\` before this statement`);
  }
  const ended = usesAcross(s, body, writer.resolved).filter(({ use }) => !isInside(use.span, first.span));
  const groups = groupByBinder(new Set(ended.map(({ symbol }) => symbol)), writer.resolved.spec);
  const keeping = groups.flatMap(({ statement, symbols }) => {
    if (statement === undefined || statement.kind === "for") return [];
    const names = joinCode(symbols.map(({ name }) => name));
    return `To keep ${names} beyond the call, ${joinChanges(keepingRepair(statement, symbols, body, writer).changes)}`;
  });
  const hint = [joinChanges(changes), ...keeping].join(". ");
  const isLocal = prologueOf(body).some((local) => local === s);
  if (calls.length > 1 || isLocal || readsBefore([first, procedure], s, writer.resolved)) return { hint };
  const [call = "", label] = moved;
  const fix: FixBuilder = (source) => ({
    title: movingTitle(procedure, label),
    edits: [
      ...declarations(needsLocals ? locals : [], body, source),
      ...movingEdits(s, call, label ? `${label} ` : "", { span: first.span, text: present(results[0]).name }, source),
    ],
  });
  return { hint, fix };
}

function movingTitle({ name }: ProcedureSymbol, label: string | undefined): string {
  const title = `Call \`${name}\` in a statement of its own`;
  return label === undefined ? title : `${title}, and start the step \`${label}\``;
}

/** `result` replaces the call within the statement. A `while` repeats the call before each test. */
function movingEdits(s: ast.Statement, call: string, label: string, result: Edit, source: Source): readonly Edit[] {
  if (s.kind !== "while") return [insertion(s.span.start, call + gapAt(s, source) + label), result];
  const { span } = s.condition;
  const condition =
    source.text.slice(span.start, result.span.start) + result.text + source.text.slice(result.span.end, span.end);
  const operand = condition === result.text ? condition : `(${condition})`;
  const test = `${label}if not ${operand} { break }`;
  return [{ span, text: "true" }, atStartOf(s.body, call, source), atStartOf(s.body, test, source)];
}

/** True for `count + get()`: if the call moved, `count` would be read after it, and might have changed. */
function readsBefore([use, procedure]: NestedCall, s: ast.Statement, { symbolOf }: ResolvedSpec): boolean {
  const assigned = s.kind === "assign" && s.operator === undefined ? rootOf(s.target) : undefined;
  const mayAssignLocals = procedure.declaration.parameters.some(({ isVariable }) => isVariable);
  return allExpressions(statementExpressions(s)).some((e) => {
    const symbol = symbolOf.get(e.kind === "call" ? e.callee : e);
    if (symbol === undefined || e === assigned || e.span.end > use.span.start) return false;
    return mayBeShared(symbol) || (mayAssignLocals && isAssignable(symbol));
  });
}

/** Replaces the first `f(x)` that is not the end of `half(x)`. */
function replaceCall(text: string, call: string, name: string): string {
  const words = [...text.matchAll(/[\p{L}\d_]+/gu)];
  const at = words.find(({ index }) => text.startsWith(call, index))?.index;
  return at === undefined ? text : text.slice(0, at) + name + text.slice(at + call.length);
}

const STRICT_KINDS: readonly string[] = "binary unary paren call index field tuple set seq record with".split(" ");

/** False after `and`, in an `else if`, under a quantifier, and so on: moving such a call would change its meaning. */
function isEvaluatedOnce(use: ast.Expr, s: ast.Statement): boolean {
  const isIn = (e: ast.Expr | undefined): boolean => e !== undefined && isInside(use.span, e.span);
  if (s.kind === "if" && !isIn(s.branches[0]?.condition)) return false;
  if ((s.kind === "for" || s.kind === "pick") && !isIn(s.binders[0]?.set)) return false;
  return allExpressions(statementExpressions(s))
    .filter(isIn)
    .every((e) => {
      const isLazy = e.kind === "binary" ? ["and", "or", "=>"].includes(e.operator) : ["if", "match"].includes(e.kind);
      return isLazy ? isIn(subexpressions(e)[0]) : STRICT_KINDS.includes(e.kind);
    });
}
