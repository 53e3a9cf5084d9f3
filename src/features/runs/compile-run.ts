import { type Diagnostic, inTextOrder } from "../../core/base/diagnostic.js";
import { limits } from "../../core/base/limits.js";
import { present } from "../../core/base/present.js";
import { Source } from "../../core/base/source.js";
import { locateDiagnostic } from "../../core/base/sources/locate.js";
import { isStateInvariant } from "../../core/contracts/outline.js";
import type { DeclaredRun, RunLine, Runs } from "../../core/contracts/runs/run.js";
import { resultOrFault } from "../../core/contracts/transition-system.js";
import { interpret } from "../../core/interpreter/engine.js";
import { explainPredicate } from "../../core/interpreter/explain/predicate.js";
import { evaluateConstants } from "../../core/interpreter/semantics/abstract-program.js";
import { evaluate } from "../../core/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../core/interpreter/semantics/frame.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { compileExpressions } from "../../core/language/compile-queries.js";
import { MAX_REPEATED, notAClaimOfRuns, notACount, runTooLong } from "../../core/language/errors/runs.js";
import { notACondition } from "../../core/language/errors/types.js";
import type { Model } from "../../core/language/model.js";
import { programOfCopy, queryOf } from "../../core/language/queries.js";
import { requireStage } from "../../core/language/stages.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { parseRunLines } from "../../core/language/syntax/parse.js";
import { runExpressions } from "../../core/language/syntax/runs.js";
import { declarationsOf } from "../../core/language/syntax/visit.js";
import { typeName } from "../../core/model/ir.js";
import { hasPart } from "../../core/model/visit.js";
import { compileStep, lostVariantOf, type RunContext } from "./compile-step.js";
import { copiesOf } from "./copies.js";

type CompiledRun = ReturnType<Runs<Model, State>["compile"]>;

/** Returns the runs that belong to the chosen model. */
export function runsOf({ tree: { spec, chosen } }: Model): readonly DeclaredRun[] {
  const [first] = declarationsOf(spec.original ?? spec.declarations, "model");
  return (spec.runs ?? [])
    .filter(({ model = first?.name }) => model === undefined || model.text === chosen?.name.text)
    .map(({ name, doc, span }) => ({ name: name.text, doc, span }));
}

export function compileRun(model: Model, run: DeclaredRun | { readonly lines: string }): CompiledRun {
  const { spec } = model.tree;
  if ("name" in run) {
    const { lines } = present(spec.runs?.find(({ name }) => name.text === run.name));
    return compileLines(structuredClone(lines), model, model.source);
  }
  const source = model.source.withFile(new Source("run", run.lines));
  const { lines, diagnostics } = parseRunLines(run.lines, model.source.nextStart, spec);
  return lines === undefined ? refuse(diagnostics, source) : compileLines(lines, model, source);
}

function refuse(diagnostics: readonly Diagnostic[], source: Source): CompiledRun {
  return { diagnostics: inTextOrder(diagnostics).map((each) => ({ source, ...locateDiagnostic(each, source) })) };
}

/** All expressions are compiled at once, because each time costs as much as the whole spec. */
function compileLines(lines: readonly ast.RunLine[], model: Model, source: Source): CompiledRun {
  const excess = lines[limits.runLines.value];
  if (excess !== undefined) return refuse([runTooLong(excess.span)], source);
  const variants = lines.flatMap((line) =>
    "step" in line && lostVariantOf(line.step, model) ? line.step.message : [],
  );
  const written = runExpressions({ lines }).filter((expr) => !variants.includes(expr));
  const { model: copy, expressions, diagnostics } = compileExpressions(model, written, source, evaluateConstants, true);
  if (copy === undefined) return { diagnostics };
  const compiled = new Map(written.map((expr, at) => [expr, present(expressions[at])]));
  const context: RunContext = {
    program: programOfCopy(copy, programOf(model)),
    signatures: interpret(model, []).calls().signatures.flat(),
    exprOf: (expr) => present(compiled.get(expr)),
    hasExpr: (expr) => compiled.has(expr),
    errors: [],
  };
  const all: RunLine<State>[] = [];
  const taken: ast.RunLine[] = [];
  for (const line of lines) {
    const once = compileLine(line, source.slice(line.span), model, context);
    const count = "count" in line ? countOf(line.count, MAX_REPEATED - all.length, context) : undefined;
    for (let round = 1; once !== undefined && round <= (count ?? 1); round++) {
      all.push(count === undefined ? once : { ...once, text: `${once.text} (step ${round} of ${count})` });
      taken.push(line);
    }
  }
  if (context.errors.length > 0) return refuse(context.errors, source);
  const copiesFor = (claims: readonly number[]) =>
    copiesOf(model.time ? requireStage(model, "time").withRealNow(model, true) : model, claims, taken, context);
  return { lines: all, copiesFor };
}

/** Returns how often `repeat` takes its step; 0 after an error. */
function countOf(written: ast.Expr, most: number, { exprOf, program, errors }: RunContext): number {
  const expr = exprOf(written);
  const isConstant = !hasPart(expr, program.model.definitions, ({ kind }) =>
    ["variable", "at", "enabled"].includes(kind),
  );
  const count = isConstant ? resultOrFault(() => evaluate(expr, new Frame(program))) : undefined;
  if (typeof count === "number" && count >= 0 && count <= most) return count;
  errors.push(notACount(written.span));
  return 0;
}

function compileLine(line: ast.RunLine, text: string, model: Model, context: RunContext): RunLine<State> | undefined {
  const { program, errors } = context;
  const { span } = line;
  if ("step" in line) {
    const stepIn = compileStep(line.step, context);
    return stepIn && { kind: line.kind, text, span, stepIn };
  }
  if ("condition" in line) {
    const expr = context.exprOf(line.condition);
    const written = text.slice(line.condition.span.start - span.start);
    if (expr.type.kind !== "bool") errors.push(notACondition(line.condition.span, written, typeName(expr.type)));
    const explain = (state: State) => explainPredicate(expr, new Frame(program, state.values));
    return { kind: line.kind, text, span, condition: queryOf(expr, program), explain };
  }
  const claim = line.claim.text;
  const checked = model.claims.filter(
    (each) => isStateInvariant(each) || ["step invariant", "property"].includes(each.kind),
  );
  const names = [...checked.map(({ name }) => name), "deadlock"];
  const isDeclared = model.claims.some(({ name }) => name === claim);
  if (!names.includes(claim)) errors.push(notAClaimOfRuns(line.claim, isDeclared, names));
  return { kind: "fails", text, span, claim };
}
