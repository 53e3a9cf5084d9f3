import type { Model } from "../../core/language/model.js";
import { isEndless } from "../../core/language/processes/paths.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { declarationStatements, declarationsOf, expressionsIn } from "../../core/language/syntax/visit.js";
import { withoutCrash } from "../../core/model/crashes.js";
import type { Label } from "../../core/model/ir.js";
import { fairGroupsOf } from "../../core/model/steps.js";
import { targetsIn } from "../../core/model/visit.js";

/**
 * Finds `start` in each process that begins `start: while true { next: … }`, if nothing can observe its step. A state
 * at `start` then has the predicates of the one at `next`, which is its only successor within the process.
 */
export function findEmptySteps(model: Model): readonly Label[] {
  const { declarations } = model.tree.spec;
  const expressions = declarations.flatMap(expressionsIn);
  const isAboutSteps = ({ kind }: ast.Expr): boolean => kind === "prime" || kind === "enabled" || kind === "taken";
  const seesSteps = ({ kind }: ast.Declaration): boolean => ["refines", "progress", "linearizable"].includes(kind);
  if (expressions.some(isAboutSteps) || declarations.some(seesSteps)) return [];
  const tested = expressions.flatMap((each) => (each.kind === "at" ? each.labels : []));
  const narrated = declarationsOf(declarations, "narration").flatMap(({ steps }) => steps.map(({ label }) => label));
  return declarationsOf(declarations, "process").flatMap((process, at) => {
    const [start, next] = model.processes[at]?.labels ?? [];
    if (start === undefined || next === undefined || !startsWithEmptyStep(process)) return [];
    const targets = declarationStatements(process).flatMap((each) => (each.kind === "goto" ? each.label : []));
    const isNamed = [...tested, ...narrated, ...targets].some((name) => name?.text === start.name);
    const isInFairness = fairGroupsOf("process", at, model).length > 0;
    return isNamed || isInFairness || tested.some(({ text }) => text === next.name) || mayRestart(next) ? [] : start;
  });
}

function startsWithEmptyStep({ body }: ast.ProcessDeclaration): boolean {
  const [label, loop] = body.statements.filter(({ kind }) => kind !== "crash");
  if (label?.kind !== "label" || label.says !== undefined) return false;
  return loop?.kind === "while" && isEndless(loop) && loop.body.statements[0]?.kind === "label";
}

/** Without `start`, such a step could stutter, and fairness would force another branch. */
function mayRestart({ body }: Label): boolean {
  return targetsIn(withoutCrash(body)).includes(0);
}
