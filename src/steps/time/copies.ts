import { present } from "../../base/present.js";
import type { Gap } from "../../engine/remarks/gap.js";
import { isTemporary } from "../../typed/ir/analysis/scopes.js";
import { withoutCrash } from "../../typed/ir/crashes.js";
import type { Block, Expr, Statement } from "../../typed/ir/ir.js";
import { withBodies } from "../../typed/ir/steps.js";
import { BOOL } from "../../typed/ir/terms.js";
import { allParts, hasStatement, replaceStatements, statementsIn, targetsIn } from "../../typed/ir/visit.js";
import { fairChoicesOf } from "../../typed/program/fair-choices.js";
import { slotsWrittenIn } from "../../typed/program/program.js";
import { Builder, blockOf } from "../memory/terms.js";
import type { Model } from "../model.js";
import { Refusal } from "./errors.js";
import { isAboutSteps, livenessClaimsOf } from "./tick.js";

/*
 * A *copy* stores an instant that may have stopped ageing. If its branch changes nothing else, the ages cannot tell
 * whether it stutters. So `taken` is refused for such a step. If fairness could force another branch instead, or a
 * property is about steps, a search that meets such a branch decides no liveness.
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
    const steps =
      "labels" in actor
        ? actor.labels.filter(({ body }, label) => targetsIn(withoutCrash(body)).includes(label))
        : [actor].filter(({ body }) => !changesMailbox(body, model));
    for (const { body } of steps) {
      const own = statementsIn(withoutCrash(body)).filter((each) => copies.has(each));
      if (own[0] && tests.some(({ step }) => step.kind === stepper.kind && step.index === index))
        throw new Refusal("takenCopy", own[0]);
      if (actor.fairness === "strong" || fairChoicesOf(model).has(body) || isAboutSteps("property", model))
        for (const { span } of own) found.add(span.start);
    }
  }
  return found;
}

/** True if each branch of an action makes some mailbox longer or shorter. */
function changesMailbox(body: Block, { channels }: Model): boolean {
  return body.some(
    (one) =>
      "channel" in one &&
      !(one.kind === "receive" && channels[one.channel]?.duplicating) &&
      !hasStatement(body, (other) => "channel" in other && other.channel === one.channel && other.kind !== one.kind),
  );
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
    const [first] = body;
    if (!hasStatement(withoutCrash(body), isCopy)) return body;
    if (first?.kind !== "either" || !first.hasCrash) return mark(body, label);
    return [{ ...first, branches: first.branches.with(0, mark(withoutCrash(body), label)) }];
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
