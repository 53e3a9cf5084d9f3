import { asMisreading, type Diagnostic, joinCode } from "../../../core/base/diagnostic.js";
import type { Declaration } from "../../core.js";
import { childTermsOf } from "../../evaluate/children.js";
import { is, part, type Term, variableOf } from "../../evaluate/index.js";
import type { TlaClaim } from "../claims.js";
import { incompleteSubscript } from "../errors.js";
import type { Machine } from "../machine.js";
import { HiddenParts } from "../views/hidden-parts.js";
import { HiddenReads } from "../views/hidden-reads.js";

/*
 * `[][Next]_x` allows steps that keep `x`, and give `y` any value. A search takes only the steps of `Next`. That loses
 * nothing for a claim if neither it, nor a guard, nor the new value of `x` depends on `y`.
 */

export function subscriptWarnings(machine: Machine): readonly Diagnostic[] {
  const { spec, behaviour } = machine;
  if (behaviour?.subscript === undefined) return [];
  const listed = listWholeVariables(behaviour.subscript, machine);
  const missing = spec.variables.filter((variable) => !listed.includes(variable));
  if (missing.length === 0) return [];
  const names = missing.map(({ name }) => name);
  const warning = incompleteSubscript(behaviour.subscript.expr.span, names);
  const reason = `the steps that change only ${joinCode(names)} were not searched`;
  const steps = new HiddenReads(machine, HiddenParts.ofVariables(machine, missing));
  steps.visitAction(behaviour.next.term);
  if (steps.first !== undefined) return [asMisreading(warning, reason)];
  const claims = machine.claims.filter((claim) => mayDepend(claim, missing, machine)).map(({ name }) => name);
  return [claims.length === 0 ? warning : asMisreading(warning, reason, claims)];
}

/** A subscript such as `r.sent` or `x + y` can stay the same while its variables change. */
function listWholeVariables(subscript: Term, machine: Machine): readonly Declaration[] {
  const term = machine.evaluator.resolve(subscript);
  const variable = variableOf(term.expr);
  if (variable !== undefined) return [variable];
  const isList = is(term, "tuple") || is(term, "record") || (is(term, "native") && term.expr.name === "\\o");
  return isList ? childTermsOf(term).flatMap((each) => listWholeVariables(each, machine)) : [];
}

function mayDepend(claim: TlaClaim, missing: readonly Declaration[], machine: Machine): boolean {
  if (claim.part === "initial") return false;
  const { spec, evaluator, behaviour } = machine;
  const reads = new HiddenReads(machine, HiddenParts.ofVariables(machine, missing));
  for (const { term } of claim.conjuncts) reads.visit(term);
  for (const { expr } of [...spec.constraints, ...spec.actionConstraints]) reads.visit(evaluator.term(expr));
  for (const { term } of claim.part === "liveness" ? (behaviour?.temporal ?? []) : []) {
    if (!is(term, "fairness")) reads.visit(term);
    else {
      reads.visit(part(term, term.expr.subscript));
      reads.visitAction(part(term, term.expr.action));
    }
  }
  return reads.first !== undefined;
}
