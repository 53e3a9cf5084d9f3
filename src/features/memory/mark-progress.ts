import { present } from "../../core/base/present.js";
import { findingOn } from "../../core/contracts/finding.js";
import type { Model } from "../../core/language/model.js";
import { type LabelPlace, labelAt } from "../../core/model/analysis/settings.js";
import { withoutCrash } from "../../core/model/crashes.js";
import type { Block, Statement } from "../../core/model/ir.js";
import { BOOL } from "../../core/model/terms.js";
import { replaceStatements, statementsIn } from "../../core/model/visit.js";
import { stepNameOf } from "./refusals/steps.js";

/*
 * Each read of a split step changes the log, so the counters of a search take any such step for a useful one. A step
 * that may wait or spin therefore gets an arm, which it takes when it leaves its label or has an effect.
 */

export function markProgress(model: Model, original: Model, splitSteps: readonly LabelPlace[]): Model {
  const scopeOf = (each: Statement) => (each.kind === "assign" ? model.variables[each.slot]?.scope : undefined);
  const arms = [...(model.arms ?? [])];
  const armsByName = new Map<string, number>();
  for (const step of splitSteps) {
    const statements = statementsIn(withoutCrash(labelAt(step, original).body));
    const maySpin = statements.some((each) => each.kind === "goto" && each.label === step.label);
    const mayWait = statements.some(({ kind }) => ["when", "pick", "send", "receive"].includes(kind));
    // A new element of a loop is progress too, but looks like the replay of an old one.
    const changesFrame = statements.some((each) => (scopeOf(each)?.kind ?? "temporary") !== "temporary");
    if (maySpin ? changesFrame : !mayWait) continue;
    const { span } = step;
    const name = stepNameOf(step, original);
    const finding = findingOn(maySpin ? "step changes nothing" : "step never taken", { name, span });
    armsByName.getOrInsertComputed(
      name,
      () => arms.push({ kind: "if", span, reports: { finding, ifTaken: false } }) - 1,
    );
  }

  const isProgress = (statement: Statement, label: number): boolean => {
    if (statement.kind === "goto") return statement.label !== label;
    if (statement.kind !== "assign") return "channel" in statement;
    const { scope, isBuffer } = present(model.variables[statement.slot]);
    return scope === undefined || isBuffer === true;
  };
  const processes = model.processes.map((each, process) => ({
    ...each,
    labels: each.labels.map((step, label) => {
      const arm = armsByName.get(stepNameOf({ process, label, span: step.span }, original));
      if (arm === undefined) return step;
      return { ...step, body: withArm(step.body, arm, (statement) => isProgress(statement, label)) };
    }),
  }));
  return { ...model, arms, processes };
}

function withArm(block: Block, arm: number, isMarked: (statement: Statement) => boolean): Block {
  return replaceStatements(block, (statement) => {
    if (!isMarked(statement)) return undefined;
    const { span } = statement;
    const condition = { kind: "literal", type: BOOL, span, value: true } as const;
    return [{ kind: "if", span, condition, then: [], else: [], marks: [[arm], []] }, statement];
  });
}
