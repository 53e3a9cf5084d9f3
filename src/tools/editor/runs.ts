import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Source } from "../../core/base/source.js";
import type { Compiler } from "../../core/language/compilation.js";
import { runHeadErrors } from "../../core/language/runs/heads.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { runExpressions } from "../../core/language/syntax/runs.js";
import { findOpenBracket, isFirstOnLine, type Token } from "../../core/language/syntax/tokens.js";
import { compileRun, runsOf } from "../../features/runs/compile-run.js";
import { OPEN, tokensDirectlyIn } from "./brackets.js";
import type { Expected } from "./expected.js";

/* Runs are not among the declarations of a spec, so the compiler resolves none of their names. */

/** The first words of the lines of a run. */
export const RUN_LINE_WORDS = ["until", "expect", "refused", "fails", "lose", "repeat"];

/** Returns a copy in which the expressions of each run are a `show`, so that they get names and types. */
export function withRunsAsShows(spec: ast.Spec): ast.Spec {
  if (spec.runs === undefined) return spec;
  const shows = spec.runs.map((run): ast.Declaration => {
    const { span } = run;
    const value = { kind: "tuple", items: runExpressions(run), span } as const;
    const name = { ...run.name, text: `run ${run.name.text}` };
    return { kind: "show", name, parameters: [], value, says: undefined, doc: undefined, span };
  });
  const declarations = [...spec.declarations, ...shows].toSorted((one, other) => one.span.start - other.span.start);
  return { ...spec, declarations, original: spec.declarations };
}

/** Returns the mistakes that show without a step, for each run in its own model. `source` is the document's. */
export function errorsInRuns(whole: ast.Spec, compile: Compiler, source: Source): readonly Diagnostic[] {
  const ofHeads = runHeadErrors(whole).filter(({ span }) => span !== undefined && span.end <= source.text.length);
  const own = (whole.runs ?? []).filter(({ span }) => span.end <= source.text.length);
  if (ofHeads.length > 0) return ofHeads;
  const found = own.flatMap((run) => {
    const { model } = compile({ model: run.model?.text });
    const declared = model && runsOf(model).find(({ name }) => name === run.name.text);
    const compiled = model && declared && compileRun(model, declared);
    return compiled !== undefined && "diagnostics" in compiled ? compiled.diagnostics : [];
  });
  return found.map((each): Diagnostic => {
    const { source: file, ...rest } = each;
    return file?.name === source.name ? rest : each;
  });
}

/**
 * Returns what can stand after the tokens of a run; undefined within an expression.
 *
 * @param isFirst true at the start of a line
 */
export function expectedInRun(before: readonly Token[], source: Source, isFirst: boolean): Expected | undefined {
  const brace = before.findIndex(({ text }) => text === "{");
  if (brace < 0) return ([{ words: "in" }, { words: "model" }, "model"] as const)[before.length - 2] ?? "new name";
  const open = findOpenBracket(before);
  const last = before.at(-1);
  if (open < 0 || last === undefined) return undefined;
  if (open === brace && (last === before[brace] || last.text === ";" || (isFirst && !OPEN.has(last.text))))
    return "line of a run";
  const outer = tokensDirectlyIn(before, brace);
  const line = outer.slice(outer.findLastIndex((token, at) => beginsLine(token, outer[at - 1], source)));
  const [first, ...rest] = line.map(({ text }) => text);
  if (first === "repeat") return last.text === "times" ? "step of a run" : undefined;
  if (first === "until" || first === "expect") return undefined;
  if (rest.length === 0 && open === brace) {
    if (first === "fails") return "broken claim";
    if (first === "refused") return "step of a run";
    if (first === "lose") return "channel";
  }
  if (first === undefined || rest.includes("with") || first === "lose") return undefined;
  const name = /^(refused|flush|flicker)$/.test(first) ? (rest[0] ?? "") : first;
  if (open !== brace) {
    const isAfterBlank = before[open] === line.at(-1) && source.text[(before[open]?.span.start ?? 0) - 1] === " ";
    return isAfterBlank ? { branchOf: name } : undefined;
  }
  const path = /(?::|->|→)(?:in\b)?((?:[^.:>→]+\.)*)$/.exec(rest.join(""))?.[1];
  return path === undefined ? "line of a run" : { labelOf: name, path };
}

function beginsLine(token: Token, previous: Token | undefined, source: Source): boolean {
  if (previous === undefined || previous.text === ";") return true;
  // What a bracket holds is not among the tokens.
  if (OPEN.has(previous.text) && !"([{".includes(previous.text)) return false;
  return RUN_LINE_WORDS.includes(token.text) || isFirstOnLine(source, token.span.start);
}
