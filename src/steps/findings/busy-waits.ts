import { hasLastingCycle } from "../../base/cycles.js";
import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { BusyWaitVariant } from "../../engine/language.js";
import { resultOrFault } from "../../engine/transition-system.js";
import { holds } from "../../typed/interpreter/semantics/expressions.js";
import { Frame } from "../../typed/interpreter/semantics/frame.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import { AccessWalk, firstKeyOf, isRunningProcess, type StateAccess } from "../../typed/ir/analysis/accesses.js";
import { ownLevelOf } from "../../typed/ir/analysis/levels.js";
import { withoutCrash } from "../../typed/ir/crashes.js";
import type { Binder, Block, Claim, Expr, Process, Statement, StepReference } from "../../typed/ir/ir.js";
import { blocksOf, hasPart, withParts } from "../../typed/ir/visit.js";
import { slotsWrittenIn } from "../../typed/program/program.js";
import { BOOL } from "../../typed/values/bounded-types.js";
import { Builder } from "../memory/terms.js";
import { asWritten, type Model } from "../model.js";
import { joined } from "../partial-order/conditions.js";
import { type Watched, withRealChanges } from "../stamps/rewrite.js";
import { equalBesides, hasStatistic, statisticsOf } from "./statistics.js";

/*
 * A state is *stalled* if the spec may not stop there, no step changes a shared variable, and either a process runs in
 * a wait loop or no step changes anything. A deadlock of busy waits is a state from which only stalled ones follow.
 * A change of a statistic is none of a shared variable.
 *
 * A *wait loop* is the labels between a jump back and its target, if they have an exit and use a shared variable. So
 * the endless main loop of a process is none, and a reader may go on after the last writer is done.
 */

/** No name of a spec has a blank. */
const NAME = "not stalled";
const PREMISE = "few guesses";
const OWN = "own member";

export function busyWaitVariant(model: Model): BusyWaitVariant | undefined {
  const { done, renumbering } = model;
  const written = asWritten(renumbering?.original ?? model);
  if (written.processes.length === 0 || (done?.kind === "literal" && done.value === true)) return undefined;
  if (renumbering) {
    const stamps = renumbering.families.flatMap(({ slots }) => slots);
    return variantBesides(statisticsOf(written, stamps), model, written);
  }
  const first = variantBesides([], model, written);
  const counts = statisticsOf(written);
  const second = counts.length > 0 ? variantBesides(counts, model, written) : undefined;
  if (!second?.hasWaitLoop) return first;
  // A number that goes round may be the work of its loop, as in a clock.
  const next = { ...second, mayIdle: true };
  return first ? { ...first, needsStandstill: first.needsStandstill && next.needsStandstill, next } : next;
}

function variantBesides(statistics: readonly string[], model: Model, written: Model): BusyWaitVariant | undefined {
  const { memory, renumbering } = model;
  const { processes } = written;
  const shared = sharedSlotsOf(written);
  const whole = new Set([...shared].filter((slot) => !hasStatistic(`${slot}.`, statistics)));
  const equal: Watched["equal"] = (slot, one, other, t) => equalBesides(statistics, `${slot}.`, one, other, t);
  // A loop can count its tries for ever in a stamp that is local or a statistic.
  const endless = renumbering?.families.flatMap(({ slots }) => slots).filter((slot) => !whole.has(slot)) ?? [];
  const waits = processes.map((process) => waitLabelsOf(process, shared, written, endless));
  const hasWaitLoop = waits.some((labels) => labels.length > 0);
  const hasSpin = processes.some((each, at) => waits[at]?.length && maySpin(each, whole, written, endless));
  // If no process can spin, a state stays stalled only if no step changes anything.
  const isInPlace = !hasSpin || processes.every((each) => idlesOnlyInPlace(each, whole, written));
  if (isInPlace && !mayStutter(written)) return undefined;
  const { span } = model.tree.spec.name;
  const watched = withRealChanges(model, { slots: shared, whole, equal });
  const t = new Builder(watched.model, span);
  const changes = [...watched.slots].map((slot) => {
    const now = t.place({ slot, path: [] });
    return t.not(equal(slot, now, t.node("prime", now.type, { operand: now }), t));
  });
  const predicate = isNotStalled(watched.model, changes, waits, span);
  const claim: Claim<never> = { kind: "always possible", name: NAME, doc: undefined, predicate, span };
  const variant: Model = { ...watched.model, bindings: t.bindings, claims: [claim], fairness: [] };
  const found = { model: variant, hasWaitLoop, needsStandstill: !memory && isInPlace };
  if (!hasWaitLoop || watched.guessed === undefined) return found;
  return { ...found, model: withFewGuesses(variant, watched.guessed, predicate), premise: PREMISE };
}

/** Claims that no fair cycle of stalled states guesses a wide gap. A wrong guess could lead out of a real deadlock. */
function withFewGuesses(model: Model, guessed: Expr, isNotStalled: Expr): Model {
  const { span } = guessed;
  const apply = (kind: "always" | "eventually" | "not", operand: Expr): Expr => ({ kind, type: BOOL, span, operand });
  const rests = [guessed, apply("not", guessed)].map((each) => apply("eventually", apply("always", each)));
  const predicate = joined("or", [...rests, apply("always", apply("eventually", isNotStalled))], span);
  return {
    ...model,
    claims: [...model.claims, { kind: "property", name: PREMISE, doc: undefined, predicate, span }],
    processes: model.processes.map((each) => ({ ...each, fairness: "weak" })),
  };
}

function statementsOf(block: Block): Block {
  return block.flatMap((each) => [each, ...blocksOf(each).flatMap(statementsOf)]);
}

/** True if each cycle of the process is one step that writes no local, or gives a shared place two different values. */
function idlesOnlyInPlace({ labels, pc, parameter }: Process, shared: ReadonlySet<number>, model: Model): boolean {
  const bodies = labels.map(({ body }) => withOneIteration(withoutConstantTests(body, model)));
  const writesLocal = bodies.map((body) =>
    slotsWrittenIn(body, model).some((slot) => slot !== pc && !shared.has(slot)),
  );
  const hasCycleWithout = (excluded?: Statement): boolean => {
    const next = bodies.map((body, label) =>
      targetsOf(body, (each) => each === excluded).filter((target) => target !== label || writesLocal[label]),
    );
    return next.some((targets, first) => {
      const reached = new Set(targets);
      for (const label of reached) for (const target of next[label] ?? []) reached.add(target);
      return reached.has(first);
    });
  };
  const unavoidable = bodies.flatMap((body) =>
    statementsOf(body).flatMap((each, at, all) => {
      const write = constantWriteOf(each, parameter);
      if (write === undefined || !shared.has(write.slot) || hasCycleWithout(each)) return [];
      const mayBeOverwritten = all.slice(at + 1).some((later) => later.kind === "assign" && later.slot === write.slot);
      return mayBeOverwritten ? [] : [write];
    }),
  );
  const isUndone = (one: ConstantWrite): boolean =>
    unavoidable.some(({ slot, keys, value }) => slot === one.slot && keys === one.keys && value !== one.value);
  return !hasCycleWithout() || unavoidable.some(isUndone);
}

/** False if each cycle of the process makes progress, or passes a label at which it is free to leave for good. */
function maySpin({ labels }: Process, shared: ReadonlySet<number>, model: Model, endless: readonly number[]): boolean {
  const bodies = labels.map(({ body }) => withOneIteration(withoutConstantTests(withoutCrash(body), model)));
  const mayBlock = ({ kind }: Statement): boolean => !["either", "goto", "assign", "let", "assert"].includes(kind);
  return hasLastingCycle([...bodies.keys()], (cycle) => {
    const isProgress = progressIn(
      cycle.flatMap((label) => present(bodies[label])),
      model,
      endless,
    );
    return (label) => {
      const body = present(bodies[label]);
      if (targetsOf(body, mayBlock).some((target) => !cycle.includes(target))) return [];
      const isChange = progressIn(body, model);
      const changesShared = (each: Statement): boolean =>
        isChange(each) && (each.kind !== "assign" || shared.has(each.slot));
      return targetsOf(body, (each) => isProgress(each) || changesShared(each));
    };
  });
}

/** A `for` ends, so each cycle remains one if it keeps only the last iteration. */
function withOneIteration(block: Block): Block {
  return block
    .filter((each) => !(each.kind === "if" && each.isNextIteration))
    .map((each) => withParts(each, (expr) => expr, withOneIteration));
}

interface ConstantWrite {
  readonly slot: number;
  readonly keys: string;
  readonly value: string;
}

/** Describes an assignment of a scalar literal to a place that is fixed for each member of a process. */
function constantWriteOf(statement: Statement, parameter: Process["parameter"]): ConstantWrite | undefined {
  if (statement.kind !== "assign") return undefined;
  const textOf = (expr: Expr): string | undefined => {
    if (expr.kind === "check") return textOf(expr.operand);
    if (expr.kind === "binding" && expr.binding.number === parameter?.number) return OWN;
    return expr.kind === "literal" && typeof expr.value !== "object" ? String(expr.value) : undefined;
  };
  const keys = statement.path.map((step) => (step.kind === "key" ? textOf(step.key) : undefined));
  const value = textOf(statement.value);
  if (value === undefined || value === OWN || keys.includes(undefined)) return undefined;
  return { slot: statement.slot, keys: keys.join(), value };
}

/** Returns the globals, the channels, and the labels and locals that a step of another process or an action reads. */
function sharedSlotsOf(model: Model): ReadonlySet<number> {
  const shared = new Set(model.variables.flatMap(({ role }, slot) => ("process" in role ? [] : slot)));
  const ofActions = new AccessWalk(model, { access: ({ slot }) => shared.add(slot) });
  for (const { body } of model.actions) ofActions.visitBlock(body);
  for (const [index, { parameter, labels }] of model.processes.entries()) {
    const access = (each: StateAccess, own: ReadonlyMap<number, boolean>): void => {
      const { role } = present(model.variables[each.slot]);
      const isOwn = "process" in role && role.process === index;
      if (!isOwn || (parameter && !isRunningProcess(firstKeyOf(each), own))) shared.add(each.slot);
    };
    const facts = new Map<number, boolean>(parameter ? [[parameter.number, true]] : []);
    const walk = new AccessWalk<boolean>(model, { access, factOf: isRunningProcess }, facts);
    for (const { body } of labels) walk.visitBlock(body);
  }
  return new Set([...shared].filter((slot) => model.variables[slot]?.scope?.kind !== "temporary"));
}

function waitLabelsOf(
  { labels }: Process,
  shared: ReadonlySet<number>,
  model: Model,
  endless: readonly number[] = [],
): number[] {
  const bodies = labels.map(({ body }) => withoutConstantTests(withoutCrash(body), model));
  const targets = bodies.map((body) => targetsOf(body));
  // A process that neither ends nor writes has nothing to wait for.
  const mayWrite = slotsWrittenIn(bodies.flat(), model).some((slot) => shared.has(slot));
  if (!mayWrite && !targets.flat().includes(labels.length - 1)) return [];

  const loopOf = (first: number, last: number): number[] => {
    const isInside = (label: number): boolean => first <= label && label <= last;
    const code = bodies.slice(first, last + 1).flat();
    const hasExit = targets.some((each, label) => isInside(label) && !each.every(isInside));
    if (!hasExit || !usesAny(code, shared, model)) return [];
    const isProgress = progressIn(code, model, endless);
    const next = (label: number): number[] => targetsOf(present(bodies[label]), isProgress).filter(isInside);
    const reached = new Set(next(first));
    for (const label of reached) for (const target of next(label)) reached.add(target);
    return reached.has(first) ? [...reached] : [];
  };
  const loops = targets.flatMap((each, last) => each.flatMap((first) => (first <= last ? loopOf(first, last) : [])));
  return [...new Set(loops)];
}

function usesAny(code: Block, slots: ReadonlySet<number>, model: Model): boolean {
  const used: number[] = [];
  new AccessWalk(model, { access: ({ slot }) => used.push(slot) }).visitBlock(code);
  return used.some((slot) => slots.has(slot));
}

function mayStutter(model: Model): boolean {
  const mayEndAt = (body: Block, target: number): boolean => targetsOf(body, progressIn(body, model)).includes(target);
  return (
    model.actions.some(({ body }) => mayEndAt(body, END)) ||
    model.processes.some(({ labels }) => labels.some(({ body }, label) => mayEndAt(withoutCrash(body), label)))
  );
}

/** Returns a test for the statements whose change the code cannot undo. No busy wait repeats them. */
function progressIn(code: Block, model: Model, endless: readonly number[] = []): (statement: Statement) => boolean {
  const written = slotsWrittenIn(code, model);
  const isWrittenOnce = (slot: number): boolean => written.indexOf(slot) === written.lastIndexOf(slot);
  return (statement) => {
    if (statement.kind === "send" || statement.kind === "receive") {
      const { slot, duplicating, lossy } = present(model.channels[statement.channel]);
      return !duplicating && !lossy && isWrittenOnce(slot);
    }
    if (statement.kind !== "assign" || !isWrittenOnce(statement.slot) || endless.includes(statement.slot)) return false;
    const value = statement.value.kind === "check" ? statement.value.operand : statement.value;
    if (value.kind !== "arithmetic" || (value.operator !== "+" && value.operator !== "-")) return false;
    const { left, right } = value;
    const { role } = present(model.variables[statement.slot]);
    const member = role.kind === "local" ? model.processes[role.process]?.parameter : undefined;
    const own = new Map<number, boolean>(member ? [[member.number, true]] : []);
    const counter = left.kind === "apply" && isRunningProcess(left.key, own) ? left.target : left;
    return counter.kind === "variable" && counter.slot === statement.slot && right.kind === "literal" && !!right.value;
  };
}

/** The target of a branch that runs to the end of its block. */
const END = -1;

/** Returns the labels at which a block can end. A branch with an excluded statement does not count. */
function targetsOf(block: Block, isExcluded?: (statement: Statement) => boolean): number[] {
  const targets = new Set<number>();
  for (const statement of block) {
    if (isExcluded?.(statement)) return [...targets];
    if (statement.kind === "goto") return [...targets.add(statement.label)];
    const inner = blocksOf(statement);
    for (const each of inner) for (const target of targetsOf(each, isExcluded)) targets.add(target);
    const mayGoOn = targets.delete(END) || inner.length === 0 || statement.kind === "for";
    if (!mayGoOn) return [...targets];
  }
  return [...targets, END];
}

/** Replaces each `if` that the constants decide by its chosen block. */
function withoutConstantTests(block: Block, model: Model): Block {
  const simplify = (inner: Block): Block => withoutConstantTests(inner, model);
  const mayVary = (part: Expr): boolean => part.kind === "binding" || ownLevelOf(part) !== "constant";
  return block.flatMap((statement): Block => {
    if (statement.kind === "if" && !hasPart(statement.condition, model.definitions, mayVary)) {
      const { condition } = statement;
      const truth = resultOrFault(() => holds(condition, new Frame(programOf(model), [])));
      if (typeof truth === "boolean") return simplify(truth ? statement.then : statement.else);
    }
    return [withParts(statement, (expr) => expr, simplify)];
  });
}

/** @param waits for each process, the labels of its wait loops */
function isNotStalled(model: Model, changes: readonly Expr[], waits: readonly number[][], span: Span): Expr {
  const node = { type: BOOL, span };
  const some = (parts: readonly Expr[]): Expr => joined("or", parts, span);
  const all = (parts: readonly Expr[]): Expr => joined("and", parts, span);
  const processes = model.processes.map(
    ({ parameter }, index): StepReference => ({ kind: "process", index, arguments: parameter ? [undefined] : [] }),
  );
  const actions = model.actions.map(({ parameters }, index): StepReference => {
    return { kind: "action", index, arguments: parameters.flatMap(({ patterns }) => patterns.map(() => undefined)) };
  });
  const mayMove = (how: { readonly outcome?: Expr }): Expr =>
    some([...processes, ...actions].map((step): Expr => ({ kind: "enabled", ...node, step, moves: true, ...how })));
  const spins = processes.flatMap((step): Expr[] => {
    const part = { text: "", labels: present(waits[step.index]), branches: [] };
    return part.labels.length === 0 ? [] : [{ kind: "enabled", ...node, step: { ...step, part } }];
  });
  return some([
    mayMove({ outcome: some(changes) }),
    all([{ kind: "not", ...node, operand: some(spins) }, mayMove({})]),
    all(model.processes.map((_, process) => hasEnded(process, asWritten(model.renumbering?.original ?? model)))),
    ...(model.done ? [model.done] : []),
  ]);
}

/** True if each member is done, or idles on purpose as in `halt: goto halt`. */
function hasEnded(process: number, model: Model): Expr {
  const { parameter, set, labels, span } = present(model.processes[process]);
  const ends = labels.flatMap(({ body }, label) => {
    const [first] = withoutConstantTests(withoutCrash(body), model);
    return first === undefined || (first.kind === "goto" && first.label === label) ? [label] : [];
  });
  const instance: Expr | undefined = parameter && { kind: "binding", type: parameter.type, span, binding: parameter };
  const body: Expr = { kind: "at", type: BOOL, span, process, instance, labels: ends };
  if (parameter === undefined) return body;
  const binders: Binder[] = [{ patterns: [{ kind: "binding", binding: parameter }], set: present(set) }];
  return { kind: "quantifier", type: BOOL, span, quantifier: "forall", binders, body, site: undefined };
}
