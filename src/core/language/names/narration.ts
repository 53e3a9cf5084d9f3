import type { Span } from "../../base/source.js";
import { unknownModel } from "../errors/claims.js";
import { labelOfAction, labelWithoutProcess, narratedTwice, unknownBranch } from "../errors/narration.js";
import type * as ast from "../syntax/ast.js";
import { branchNamesOf, describedBranchesOf, narratedName, narratedSteps } from "../syntax/narration.js";
import {
  declarationsOf,
  definedOnly,
  namesIn,
  patternsBoundBy,
  statementsIn,
  templateExpressions,
} from "../syntax/visit.js";
import { withLoopNames } from "./calls.js";
import { resolveExpression } from "./expressions.js";
import { checkLabel, labelIn, resolveStepName } from "./processes.js";
import { type NameContext, type NameResolver, nestedContext } from "./scope.js";

/**
 * Resolves the inline sentence of a step, and keeps its names for `narration`: those that are visible at `context`, and
 * those that the step binds.
 */
export function declareStep(
  r: NameResolver,
  context: NameContext,
  name: string,
  says: ast.Template | undefined,
  statements: Iterable<ast.Statement>,
): void {
  const within = nestedContext(context);
  for (const statement of statements) {
    const names = statement.kind === "var" ? [statement.name] : patternsBoundBy(statement).flatMap(namesIn);
    for (const bound of names) {
      const symbol = r.symbolOf.get(bound);
      if (symbol?.kind === "binding" && within.scope.find(symbol.name) === undefined) within.scope.add(symbol);
    }
  }
  for (const part of templateExpressions(says)) resolveExpression(r, within, part);
  r.steps.set(name, { context: within, says });
}

/** Like `declareStep`, for the branches of an action or a process. `steps`: the statements of each of its steps. */
export function declareBranches(
  r: NameResolver,
  context: NameContext,
  { name: owner, body }: ast.ActionDeclaration | ast.ProcessDeclaration | ast.ProcedureDeclaration,
  steps: readonly ReadonlySet<ast.Statement>[],
): void {
  const namesakes = new Map<string, ast.Statement[]>();
  for (const statement of statementsIn(body)) {
    for (const branch of describedBranchesOf(statement)) {
      const around = steps.flatMap((step) => (step.has(statement) ? [...step] : []));
      const name = `${owner.text}.${branch.name?.text ?? ""}`;
      const own = [...statementsIn(branch), ...around];
      declareStep(r, withLoopNames(r, context, branch), name, branch.says, own);
      // One entry of `narration` describes all branches of this name.
      const all = [...(namesakes.get(name) ?? []), ...own];
      if (namesakes.has(name)) declareStep(r, context, name, undefined, all);
      namesakes.set(name, all);
    }
  }
}

/** Requires that all actions and processes are resolved. */
export function resolveNarration(r: NameResolver, globals: NameContext): void {
  const written = new Map<string, Span>();
  for (const { owner, label, clauses } of narratedSteps(r.spec)) {
    const process = globals.scope.find(owner.text) === undefined ? labelIn(r, globals, owner.text) : undefined;
    if (process !== undefined) {
      r.report(labelWithoutProcess(owner, process.name));
      continue;
    }
    const named = globals.scope.find(owner.text);
    const symbol = named?.kind === "procedure" ? named : resolveStepName(r, globals, owner);
    if (symbol === undefined) continue;
    r.symbolOf.set(owner, symbol);
    const name = narratedName(owner, label);
    const step = r.steps.get(name);
    if (step === undefined) {
      if (label === undefined) continue;
      const branches = statementsIn(symbol.declaration.body).flatMap(branchNamesOf);
      const labels = symbol.kind === "action" ? [] : symbol.labels;
      if (branches.length > 0 && label.text !== "done")
        r.report(unknownBranch(label, symbol.name, [...labels, ...branches]));
      else if (symbol.kind === "action") r.report(labelOfAction(label, symbol.name));
      else checkLabel(r, label, symbol);
      continue;
    }
    if (step.says !== undefined) written.set(`${name} says`, step.says.span);
    for (const clause of clauses) {
      const first = written.get(`${name} ${clause.word}`);
      if (first !== undefined) r.report(narratedTwice(clause, name, first));
      else written.set(`${name} ${clause.word}`, clause.span);
      for (const part of templateExpressions(clause.template)) resolveExpression(r, step.context, part);
    }
  }
}

export function resolveComparison(r: NameResolver, globals: NameContext, { model, view, ends }: ast.Comparison): void {
  const models = declarationsOf(r.spec.declarations, "model").map(({ name }) => name.text);
  if (model !== undefined && !models.includes(model.text))
    r.report({ ...unknownModel(model.text, models), span: model.span });
  for (const e of definedOnly([view, ends])) resolveExpression(r, globals, e);
}
