import { present } from "../../core/base/present.js";
import { writtenName } from "../../core/contracts/outline.js";
import { listRemarks, type Remark, subjectOf } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { Model } from "../../core/language/model.js";
import type { CallSite, Expr, Label } from "../../core/model/ir.js";
import { hasPart } from "../../core/model/visit.js";

/** Returns the findings of an answer that can mean that it passes a model vacuously. */
export function suspectFindings(result: CheckResult): readonly Remark[] {
  return listRemarks("finding", result).filter(
    ({ code }) => code !== "cut off by a constraint" && code !== "no model checks",
  );
}

/** Returns those of the findings that the solution does not have. */
export function withoutKnown(findings: readonly Remark[], known: readonly Remark[]): readonly Remark[] {
  const texts = new Set(known.map(({ message }) => message));
  return findings.filter(({ message }) => !texts.has(message));
}

/** Returns a label that is never reached, with a checked claim that names it. */
export function findDeadLabel(findings: readonly Remark[], { processes, ...model }: Model, { claims }: CheckResult) {
  const checked = claims.filter(({ status }) => status !== "not selected").map(({ name }) => name);
  const dead = findings.flatMap((finding) => (finding.code === "label never reached" ? [subjectOf(finding)] : []));
  for (const finding of findings) {
    if (finding.code !== "label never reached") continue;
    const isLabel = (expr: Expr): boolean => {
      if (expr.kind !== "at") return false;
      const process = present(processes[expr.process]);
      const nameOf = (label: Label): string => `${process.name}.${writtenName(label)}`;
      const named = expr.labels.map((at) => present(process.labels[at]));
      // `P at rpc` needs only one reachable label in the call.
      const isLiveCall = (call: CallSite): boolean => {
        const within = process.labels.filter(({ copyOf }) => copyOf?.calls.some(({ path }) => path === call.path));
        return within.every((label) => named.includes(label)) && within.some((label) => !dead.includes(nameOf(label)));
      };
      return named.some((label) => nameOf(label) === subjectOf(finding) && !label.copyOf?.calls.some(isLiveCall));
    };
    const claim = model.claims.find(
      ({ name, predicate }) => checked.includes(name) && predicate && hasPart(predicate, model.definitions, isLabel),
    );
    if (claim !== undefined) return { label: subjectOf(finding), claim: claim.name };
  }
  return undefined;
}
