import { present } from "../../core/base/present.js";
import type { Model } from "../../core/language/model.js";
import { type AddedVariable, addHiddenBit, Builder, blockOf } from "../../core/model/build/terms.js";
import type { Action, Block, Expr, Statement } from "../../core/model/ir.js";
import { slotsWrittenIn } from "../../core/model/program/program.js";
import { withBodies } from "../../core/model/steps.js";
import { replaceStatements } from "../../core/model/visit.js";

/*
 * A channel becomes the set of all messages ever sent: nothing is lost, and `receive` removes nothing.
 *
 * A real deadlock has fewer messages than its image. So one further action empties the sets, and makes the state
 * *quiet*. A quiet state has the original steps, but they change nothing. If it has none, a deadlock is possible.
 */

/** @param hasQuiet false to leave out the test for deadlock */
export function withSets(model: Model, sets: readonly number[], hasQuiet: boolean): Model {
  const t = new Builder(model, model.tree.spec.name.span);
  const quiet = hasQuiet ? addHiddenBit("quiet", t) : undefined;
  const onSets = (block: Block): Block => withTransfersOfSets(block, sets, ["send", "receive"]);
  const rewrite = (body: Block, label?: number): Block => {
    const [first] = body;
    if (first === undefined || quiet === undefined) return onSets(body);
    if (first.kind === "either" && first.hasCrash)
      return [{ ...first, branches: first.branches.map((each) => rewrite(each, label)) }];
    return [t.branch(quiet.get(), withoutEffect(body, label, sets, t), onSets(body))];
  };
  const rewritten = withBodies(model, rewrite);
  const actions = [...rewritten.actions];
  const steppers = model.steppers.filter((each) => each.kind !== "lose" || !sets.includes(each.channel));
  if (quiet !== undefined) steppers.push({ kind: "action", action: actions.push(loseAll(sets, quiet, t)) - 1 });
  return t.complete({ ...rewritten, actions, steppers });
}

/** Returns the block with `isOfSet` in the statements of these kinds and channels. */
export function withTransfersOfSets(block: Block, sets: readonly number[], kinds: readonly Statement["kind"][]): Block {
  return replaceStatements(block, (each) =>
    "channel" in each && kinds.includes(each.kind) && sets.includes(each.channel)
      ? [{ ...each, isOfSet: true }]
      : undefined,
  );
}

/** Has the branches of the body, but each restores the state. `label` is undefined in an action. */
function withoutEffect(body: Block, label: number | undefined, sets: readonly number[], t: Builder): Block {
  return blockOf((out) => {
    const restore = [...new Set(slotsWrittenIn(body, t.model))].map((slot) => {
      const set = sets.find((at) => t.model.channels[at]?.slot === slot);
      // A copy of an unordered mailbox would rule out symmetry.
      if (set !== undefined) return emptied(set, t);
      return t.statement("assign", { slot, path: [], value: t.bind(t.place({ slot, path: [] }), out) });
    });
    const stay = (each: Statement) =>
      each.kind === "goto" ? [...restore, { ...each, label: present(label) }] : undefined;
    out.push(...(label === undefined ? [...body, ...restore] : replaceStatements(body, stay)));
  });
}

function loseAll(sets: readonly number[], quiet: AddedVariable, t: Builder): Action {
  const body = [t.when(t.not(quiet.get())), quiet.put(t.truth(true)), ...sets.map((each) => emptied(each, t))];
  return { name: "lose all", doc: undefined, fairness: "none", says: undefined, parameters: [], body, span: t.span };
}

function emptied(channel: number, t: Builder): Statement {
  const { slot, key, message } = present(t.model.channels[channel]);
  const value: Expr = t.node("seq", { kind: "seq", of: message, max: undefined }, { elements: [] });
  if (key === undefined) return t.statement("assign", { slot, path: [], value });
  const each = t.name(key);
  const body = [t.statement("assign", { slot, path: [{ kind: "key", key: each.value, span: t.span }], value })];
  return t.statement("for", { binders: [{ patterns: [each.pattern], set: t.domain(key) }], body });
}
