import { present } from "../../../core/base/present.js";
import type { Model, StampFamily } from "../../../core/language/model.js";
import { type RealChanges, type Watched, withRealChanges } from "../../../core/language/real-changes.js";
import { type AddedVariable, addHiddenBit, Builder } from "../../../core/model/build/terms.js";
import type { Block, Statement } from "../../../core/model/ir.js";
import { slotsWrittenIn } from "../../../core/model/program/program.js";
import { withBodies } from "../../../core/model/steps.js";
import { beforeJumps, statementsIn } from "../../../core/model/visit.js";
import { Renumbering } from "./renumber.js";
import { SingleExit } from "./single-exit.js";

/** Renumbers the families after `init`, and after each step that changes them. */
export function withRenumbering(model: Model, families: readonly StampFamily[]): Model {
  return renumber(model, families, new Builder(model, model.tree.spec.name.span));
}

interface Watch extends Watched {
  readonly bit: AddedVariable;
  readonly guessed: AddedVariable | undefined;
}

function watchChanges(original: Model, families: readonly StampFamily[], parts: Watched): RealChanges {
  const { slots, whole } = parts;
  const t = new Builder(original, original.tree.spec.name.span);
  const bit = addHiddenBit("changed", t);
  const others = [...slots].filter((slot) => !families.some((family) => family.slots.includes(slot)));
  const isAllWatched = families.every((family) => family.slots.every((slot) => whole.has(slot)));
  const guessed = isAllWatched ? undefined : addHiddenBit("guessed", t);
  const watched = renumber(original, families, t, { ...parts, bit, guessed });
  return { model: watched, slots: new Set([...others, bit.slot]), guessed: guessed?.get() };
}

/** Adds the constraint that no step has shrunk a wide gap. Such a step stays enabled, which matters for fairness. */
export function withoutGuesses(variant: Model): Model {
  const nothing: Watched = { slots: new Set(), whole: new Set(), equal: (_, one, other, t) => t.equal(one, other) };
  const { model, guessed } = withRealChanges(variant, nothing);
  const t = new Builder(model, model.tree.spec.name.span);
  const exact = { name: "no guess", doc: undefined, predicate: t.not(present(guessed)), span: t.span };
  return t.complete({ ...model, constraints: [...model.constraints, exact] });
}

function renumber(model: Model, families: readonly StampFamily[], t: Builder, watch?: Watch): Model {
  const renumberings = families.map((family) => new Renumbering(t, family));
  // It flips if renumbering undoes a step. Fairness depends on whether a step changes anything.
  const tick = addHiddenBit("tick", t);
  // Without `memory`, findings read the jumps of the variant itself.
  const exit = model.memory && new SingleExit(t);
  const beforeExits = (body: Block, end: Block): Block => exit?.append(body, end) ?? beforeJumps(body, end);
  const rewrite = (body: Block, append: (body: Block, end: Block) => Block): Block => {
    const [first] = body;
    if (first?.kind === "either" && first.hasCrash)
      return [{ ...first, branches: first.branches.map((each) => rewrite(each, append)) }];
    const written = slotsWrittenIn(body, model);
    const own = renumberings.filter(({ family }) => family.slots.some((slot) => written.includes(slot)));
    if (own.length === 0) return body;
    const { saves, end } = bracketsFor(own, tick, t, watch);
    return [...saves, ...append(body, end)];
  };
  const atEnd = (body: Block, end: Block): Block => [...body, ...end];
  const rewritten = withBodies(model, (body, label) => rewrite(body, label === undefined ? atEnd : beforeExits));
  const first = renumberings.flatMap((each) => (each.family.isFloating ? liftingOf(each.family, model, t) : each));
  const init = [...model.init, ...first.flatMap((each) => [each.assertSmall(), ...each.statements()])];
  const renumbering = { original: model, families, watch: (parts: Watched) => watchChanges(model, families, parts) };
  return { ...t.complete({ ...rewritten, init }), renumbering };
}

/** A local that is dead at the start, and starts with its blank, keeps it. Any other number there could split a gap. */
function liftingOf(family: StampFamily, model: Model, t: Builder): readonly Renumbering[] {
  const statements = model.processes.flatMap(({ labels }) => labels.flatMap(({ body }) => statementsIn(body)));
  const blanks = statements.flatMap((each) => (each.kind === "assign" && each.deadAt === 0 ? each.value : []));
  const written = slotsWrittenIn(model.init, model);
  const dead = model.initialisations.filter(
    ({ slot, initial }) => initial.kind === "value" && blanks.includes(initial.value) && !written.includes(slot),
  );
  const slots = family.slots.filter((slot) => !dead.some((each) => each.slot === slot));
  return slots.length === 0 ? [] : [new Renumbering(t, { ...family, slots }, true)];
}

/**
 * Returns the statements before and after a step. An unchanged family is left alone: the loss of a message leaves a
 * state that is not renumbered, and a stuttering step there has to remain one.
 */
function bracketsFor(
  own: readonly Renumbering[],
  tick: AddedVariable,
  t: Builder,
  watch?: Watch,
): Record<"saves" | "end", Block> {
  const saves: Statement[] = [];
  const slots = [...new Set(own.flatMap(({ family }) => family.slots))];
  const old = new Map(slots.map((slot) => [slot, t.bind(t.place({ slot, path: [] }), saves)]));
  const isSame = (among: readonly number[]) =>
    t.all(among.map((slot) => t.equal(t.place({ slot, path: [] }), present(old.get(slot)))));
  const changes = own.flatMap((each) =>
    own.length === 1 ? each.statements() : [t.branch(isSame(each.family.slots), [], each.statements())],
  );
  const flip = tick.put(t.join("and", isSame(slots), t.not(tick.get())));
  const kept = slots.flatMap((slot) =>
    watch?.slots.has(slot) ? watch.equal(slot, t.place({ slot, path: [] }), present(old.get(slot)), t) : [],
  );
  const toggle = (bit: AddedVariable): Block => [bit.put(t.not(bit.get()))];
  const guess = watch?.guessed && t.branch(t.join("or", ...own.map((each) => each.mustGuess())), toggle(watch.guessed));
  const notice = watch ? [t.branch(t.all(kept), guess ? [guess] : [], toggle(watch.bit))] : [];
  return { saves, end: [...notice, t.branch(isSame(slots), [], [...changes, flip])] };
}
