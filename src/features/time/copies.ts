import { present } from "../../core/base/present.js";
import type { Gap } from "../../core/contracts/remarks/gap.js";
import { Refusal } from "../../core/language/lower/time/errors.js";
import type { Model } from "../../core/language/model.js";
import { isTemporary } from "../../core/model/analysis/scopes.js";
import { Builder, blockOf } from "../../core/model/build/terms.js";
import { crashIn, withoutCrash, withStepAndCrash } from "../../core/model/crashes.js";
import type { Action, Block, Expr, Label, Statement, StatementNode, StepReference } from "../../core/model/ir.js";
import { fairChoicesOf } from "../../core/model/program/fair-choices.js";
import { slotsWrittenIn } from "../../core/model/program/program.js";
import { allSteps, withBodies } from "../../core/model/steps.js";
import { BOOL } from "../../core/model/terms.js";
import {
  allParts,
  hasStatement,
  namesOfBinders,
  replaceStatements,
  statementsIn,
  targetsIn,
} from "../../core/model/visit.js";
import { isAboutSteps, livenessClaimsOf } from "./tick.js";

/*
 * A *copy* stores an instant that may have stopped ageing. If its branch changes nothing else, the ages cannot tell
 * whether it stutters. If another step can make its other changes, they cannot tell the two apart. So `taken` is
 * refused for both. If fairness could force another branch, or a property is about steps, a search that meets a branch
 * which only copies decides no liveness.
 */

/** Returns the offsets of those copies of a model on which fairness or a property depends. */
export function findFairCopies(model: Model, copies: ReadonlySet<Statement>): ReadonlySet<number> {
  const conditions = model.fairness.map(({ writtenCondition }) => writtenCondition);
  const tests = [...model.claims.map(({ predicate }) => predicate), ...conditions]
    .flatMap((each) => (each ? allParts(each, model.definitions) : []))
    .filter((part) => part.kind === "taken");
  const found = new Set<number>();
  for (const stepper of model.steppers) {
    if (stepper.kind === "lose") continue;
    const index = stepper.kind === "action" ? stepper.action : stepper.process;
    const actor = present(stepper.kind === "action" ? model.actions[index] : model.processes[index]);
    const others = tests.filter(({ step }) => step.kind !== stepper.kind || step.index !== index);
    const seen = others.flatMap(({ step }) => slotsWrittenIn(bodiesOf(step, model), model));
    for (const [label, step] of ("labels" in actor ? actor.labels : [actor]).entries()) {
      const { body } = step;
      const own = statementsIn(withoutCrash(body)).filter((each) => copies.has(each));
      const sure = "labels" in actor ? [] : slotsWrittenIn(sureTransfersIn(body, model), model);
      const mayStutter = "labels" in actor ? targetsIn(withoutCrash(body)).includes(label) : sure.length === 0;
      const mayLookTested = mayStutter
        ? slotsWrittenIn(body, model).some((slot) => seen.includes(slot))
        : sure.length > 0 && sure.every((slot) => seen.includes(slot));
      const isUnclear = others.length < tests.length && (mayStutter || mayLookLikeOther(step, model));
      if (own[0] && (mayLookTested || isUnclear)) throw new Refusal("takenCopy", own[0]);
      const matters = actor.fairness === "strong" || fairChoicesOf(model).has(body) || isAboutSteps("property", model);
      if (mayStutter && matters) for (const { span } of own) found.add(span.start);
    }
  }
  return found;
}

function bodiesOf({ kind, index }: StepReference, { actions, processes }: Model): Block {
  return (kind === "action" ? [present(actions[index])] : present(processes[index]).labels).flatMap(({ body }) => body);
}

/** Returns the statements by which each branch of an action makes some mailbox longer or shorter. */
function sureTransfersIn(body: Block, { channels }: Model): readonly StatementNode<"send" | "receive">[] {
  return body
    .filter((one) => "channel" in one)
    .filter(
      (one) =>
        !(one.kind === "receive" && channels[one.channel]?.duplicating) &&
        !hasStatement(body, (other) => "channel" in other && other.channel === one.channel && other.kind !== one.kind),
    );
}

/** True if a crash, a loss, or another step or instance may lead to the same label or the same lengths of mailboxes. */
function mayLookLikeOther(step: Action | Label, model: Model): boolean {
  if (!("parameters" in step)) {
    const ofCrash = targetsIn(crashIn(step.body));
    return targetsIn(withoutCrash(step.body)).some((target) => ofCrash.includes(target));
  }
  const others = allSteps(model).flatMap((each) => (each === step ? [] : statementsIn(each.body)));
  return sureTransfersIn(step.body, model).every(({ kind, channel, key }) => {
    const parts = key ? allParts(key, model.definitions) : [];
    const isPlain = parts.every((part) => ["binding", "tuple", "check"].includes(part.kind));
    const names = parts.flatMap((part) => (isPlain && part.kind === "binding" ? part.binding.number : []));
    return (
      (kind === "receive" && model.channels[channel]?.lossy) ||
      others.some((other) => other.kind === kind && other.channel === channel) ||
      namesOfBinders(step.parameters).some(({ number }) => !names.includes(number))
    );
  });
}

/** Gives each step with such a copy an arm, which a branch takes if it has copied, and leaves the state as it is. */
export function withCopiesMarked(model: Model, copies: ReadonlySet<number>): Model {
  if (copies.size === 0) return model;
  const t = new Builder(model, model.tree.spec.name.span);
  const hasCopied = t.variable("copied", BOOL, t.truth(false));
  const arms = [...(model.arms ?? [])];
  const isCopy = ({ kind, span }: Statement) => (kind === "assign" || kind === "send") && copies.has(span.start);
  const silently = (then: Block) => t.statement("if", { condition: t.truth(true), then, else: [], isSilent: true });
  const mark = (body: Block, label: number | undefined): Block => {
    const { span } = present(statementsIn(body).find(isCopy));
    const marks = [[arms.push({ kind: "if", span, gap: gapOf(model.source.slice(span), model) }) - 1], []];
    return blockOf((out) => {
      const slots = slotsWrittenIn(body, model).filter((slot) => !isTemporary(present(model.variables[slot])));
      const areSame = [...new Set(slots)].map((slot): Expr => {
        const place = t.place({ slot, path: [] });
        const { pattern, value } = t.name(place.type);
        out.push(t.statement("let", { pattern, value: place, isParameter: true, isSilent: true }));
        return t.equal(value, place);
      });
      const condition = t.all([hasCopied.get(), ...areSame]);
      const test = t.statement("if", { condition, then: [], else: [], marks, isSilent: true });
      const endAt = (target?: number): Block => [...(target === label ? [test] : []), silently([hasCopied.blank()])];
      // A flag inside a loop would make the order of its iterations matter.
      const flagged = replaceStatements(body, (each) =>
        (each.kind === "for" ? hasStatement(each.body, isCopy) : isCopy(each))
          ? [silently([hasCopied.put(t.truth(true))]), each]
          : undefined,
      );
      out.push(
        silently([hasCopied.put(t.truth(false))]),
        ...replaceStatements(flagged, (each) => (each.kind === "goto" ? [...endAt(each.label), each] : undefined)),
        ...(label === undefined ? endAt() : []),
      );
    });
  };
  const marked = withBodies(model, (body, label) => {
    const markStep = (step: Block): Block => (hasStatement(step, isCopy) ? mark(step, label) : step);
    return withStepAndCrash(body, markStep, (crash) => crash);
  });
  return t.complete({ ...marked, arms });
}

function gapOf(copy: string, model: Model): Gap {
  return {
    code: "old instant copied",
    reason: `a branch may change nothing but an old instant, in \`${copy}\`, so it may or may not stutter`,
    repair: "Store `max(t, now - Limit)` in place of the instant t. Choose a Limit beyond all timeouts.",
    claims: livenessClaimsOf(model).map((at) => present(model.claims[at]).name),
  };
}
