import { closureOf } from "../../../../core/base/closure.js";
import { hasLastingCycle } from "../../../../core/base/cycles.js";
import { present } from "../../../../core/base/present.js";
import { resultOrFault } from "../../../../core/contracts/transition-system.js";
import { holds } from "../../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../../core/interpreter/semantics/program.js";
import { asWritten, type Model } from "../../../../core/language/model.js";
import { toOneLine } from "../../../../core/language/quote.js";
import { type Watched, withRealChanges } from "../../../../core/language/real-changes.js";
import { AccessWalk, isRunningProcess, walkAsMember } from "../../../../core/model/analysis/accesses.js";
import { ownLevelOf } from "../../../../core/model/analysis/levels.js";
import { Builder } from "../../../../core/model/build/terms.js";
import { withoutCrash } from "../../../../core/model/crashes.js";
import type { Block, Claim, Expr, Process, Statement, StepReference } from "../../../../core/model/ir.js";
import { slotsWrittenIn } from "../../../../core/model/program/program.js";
import { overMembers } from "../../../../core/model/steps.js";
import { readBinding } from "../../../../core/model/terms.js";
import { BOOL } from "../../../../core/model/values/bounded-types.js";
import { blocksOf, hasPart, replaceStatements, statementsIn } from "../../../../core/model/visit.js";
import { joined } from "../../../shared/conditions.js";
import type { BusyWaitVariant, WaitLoop } from "../variant.js";
import { kindOfLoop, type LoopKind, ownPlacesOf, type Touch, touchesOf } from "./loop-kinds.js";
import { equalBesides, hasStatistic, placeOf, statisticsOf } from "./statistics.js";

/*
 * A state is *stalled* if the spec may not stop there, no step changes a shared variable, and either a process runs in
 * a wait loop or no step changes anything. A deadlock of busy waits is a state from which only stalled ones follow.
 *
 * A *wait loop* is the labels between a jump back and its target, if they have an exit and use a shared variable. So
 * the endless main loop of a process is none, and a reader may go on after the last writer is done. A loop that
 * counts is *work*, and no wait loop, if no process can open its exit, or if each round blocks in `receive`.
 *
 * A second variant ignores the changes of statistics, and of entries that only one process touches. A third has the
 * loops that keep changing something. In it, a state is stalled if a process runs in one, and none can leave one.
 *
 * For example, P and Q each wait for a flag that the other sets only after its own loop. This is the loop of P:
 *
 *   first    wait: while not go { skip }
 *   second   wait: while not go { spins := (spins + 1) mod 4 }      `spins` is shared, but only counts
 *   third    wait: while not go { send true to asks }               `asks` is lossy, so the sends never end
 */

/** No name of a spec has a blank. */
const NAME = "not stalled";
const PREMISE = "few guesses";
const OWN = "own member";

export function busyWaitVariant(model: Model): BusyWaitVariant | undefined {
  const { done, renumbering } = model;
  const written = asWritten(renumbering?.original ?? model);
  if (written.processes.length === 0 || (done?.kind === "literal" && done.value === true)) return undefined;
  const stamps = renumbering?.families.flatMap(({ slots }) => slots) ?? [];
  const statistics = statisticsOf(written, stamps);
  const touches = touchesOf(written);
  const shared = sharedSlotsOf(written);
  const loops = written.processes.flatMap((_, process) => loopsOf(process, shared, touches, written));
  const scope = { model, written, shared, stamps };

  const isWork = ({ whole, isBlocking }: Loop): boolean =>
    (whole.counts || whole.rounds.some((each) => each.kind === "assign" && statistics.includes(placeOf(each)))) &&
    (isBlocking || !(whole.isOpenedByCount || whole.isOpenedByOther));
  const work = loops.filter(isWork);
  const waits = loops.flatMap((loop) =>
    isWork(loop) ? [] : { ...loop, work: work.filter((each) => isWithin(each, loop)).flatMap(({ labels }) => labels) },
  );
  const first = variantBesides(statistics, waits, scope);

  const ignored = [...new Set([...statistics, ...statisticsOf(written), ...ownPlacesOf(touches, written)])];
  const forOthers = waits.filter(({ whole, isBlocking }) => whole.isOpenedByOther && !isBlocking);
  const isWider = ignored.some((each) => !statistics.includes(each)) && forOthers.length > 0;
  const second = isWider ? variantBesides(ignored, forOthers, scope) : undefined;

  const changing = waits.filter((loop) => keepsChanging(loop, scope));
  const outermost = changing.filter((loop, at) => !changing.slice(at + 1).some((each) => isWithin(loop, each)));
  const third = outermost.length > 0 ? variantOfExits(outermost, scope) : undefined;
  const next = second?.hasWaitLoop ? { ...second, purpose: "counts" as const, next: third } : third;
  return first ? { ...first, next } : next;
}

interface Scope {
  readonly model: Model;
  readonly written: Model;
  readonly shared: ReadonlySet<number>;
  readonly stamps: readonly number[];
}

function variantBesides(ignored: readonly string[], loops: readonly Loop[], scope: Scope): BusyWaitVariant | undefined {
  const { model, written, shared, stamps } = scope;
  const { processes } = written;
  const whole = new Set([...shared].filter((slot) => !hasStatistic(`${slot}.`, ignored)));
  const equal: Watched["equal"] = (slot, one, other, t) => equalBesides(ignored, `${slot}.`, one, other, t);
  // A loop can count its tries for ever in a stamp that is local or ignored.
  const endless = stamps.filter((slot) => !whole.has(slot));
  const spinning = loops.flatMap((loop) => {
    const labels = labelsAround(
      loop,
      progressIn(loop.bodies.slice(loop.first, loop.last + 1).flat(), written, endless),
    );
    return labels.length === 0 ? [] : { ...loop, labels };
  });
  const hasSpin = processes.some(
    (each, at) => spinning.some(({ process }) => process === at) && maySpin(each, whole, written, endless),
  );
  // If no process can spin, a state stays stalled only if no step changes anything.
  const isInPlace = !hasSpin || processes.every((each) => idlesOnlyInPlace(each, whole, written));
  if (isInPlace && !mayStutter(written)) return undefined;
  const watched = withRealChanges(model, { slots: shared, whole, equal });
  const t = new Builder(watched.model, model.tree.spec.name.span);
  const changes = [...watched.slots].map((slot) => {
    const now = t.place({ slot, path: [] });
    return t.not(equal(slot, now, t.node("prime", now.type, { operand: now }), t));
  });
  const spins = processes.flatMap((each, index): Expr[] => {
    const labels = [...new Set(spinning.flatMap(({ process, labels }) => (process === index ? labels : [])))];
    const step = { ...stepOf(each, index), part: { text: "", labels, branches: [] } };
    return labels.length === 0 ? [] : [t.node("enabled", BOOL, { step })];
  });
  const variant = withClaim(watched, t, { changes, spins }, spinning, written);
  return { ...variant, needsStandstill: !model.memory && isInPlace };
}

/** True if a loop that waits for another process can go round for ever with a send, a count or a shared write. */
function keepsChanging(loop: Loop, { written, shared, stamps }: Scope): boolean {
  const { rounds, counts, isOpenedByCount, isOpenedByOther } = loop.kind;
  const slots = slotsWrittenIn(
    rounds.filter((each) => blocksOf(each).length === 0),
    written,
  );
  const isChange = (each: Statement): boolean =>
    each.kind === "assign"
      ? shared.has(each.slot) &&
        (each.value.kind !== "literal" || slots.indexOf(each.slot) < slots.lastIndexOf(each.slot))
      : each.kind === "send";
  if (!isOpenedByOther || !(counts || rounds.some(isChange))) return false;
  const isProgress = progressIn(loop.bodies.slice(loop.first, loop.last + 1).flat(), written, stamps);
  const isLimited = (each: Statement): boolean =>
    each.kind === "receive" || (each.kind === "assign" && isOpenedByCount && isProgress(each));
  return labelsAround(loop, isLimited).length > 0;
}

function variantOfExits(loops: readonly Loop[], { model, written }: Scope): BusyWaitVariant {
  const watched = withRealChanges(model, { slots: new Set(), whole: new Set(), equal: (_, a, b, t) => t.equal(a, b) });
  const t = new Builder(watched.model, model.tree.spec.name.span);
  const forSome = (conditionOn: (isInside: Expr) => Expr): Expr[] =>
    loops.map(({ process, labels }) => {
      const isFalse = (instance?: Expr): Expr => t.not(conditionOn(t.node("at", BOOL, { process, instance, labels })));
      return t.not(t.forMembers(present(watched.model.processes[process]), isFalse));
    });
  const leaves = forSome((operand) => t.all([operand, t.not(t.node("prime", BOOL, { operand }))]));
  const spins = forSome((isInside) => isInside);
  return { ...withClaim(watched, t, { changes: leaves, spins }, loops, written), purpose: "exits" };
}

interface Stall {
  /** A step ends a stall if it meets one of these conditions. */
  readonly changes: readonly Expr[];
  /** One of these is true if a process runs in a loop. */
  readonly spins: readonly Expr[];
}

function withClaim(
  { model, guessed }: ReturnType<typeof withRealChanges>,
  t: Builder,
  stall: Stall,
  loops: readonly Loop[],
  written: Model,
): BusyWaitVariant {
  const { span } = model.tree.spec.name;
  const predicate = isNotStalled(model, stall, t);
  const claim: Claim<never> = { kind: "always possible", name: NAME, doc: undefined, predicate, span };
  const variant: Model = { ...model, bindings: t.bindings, claims: [claim], fairness: [] };
  const described = loops
    .filter(({ isBlocking, kind }) => !isBlocking && kind.hasTest)
    .map((loop) => describeLoop(loop, written));
  const found = { model: variant, hasWaitLoop: loops.length > 0, loops: described, needsStandstill: false };
  if (loops.length === 0 || guessed === undefined) return found;
  return { ...found, model: withFewGuesses(variant, guessed, predicate), premise: PREMISE };
}

function describeLoop({ process, first, labels }: Loop, { processes, source }: Model): WaitLoop {
  const { name, parameter, set, labels: all } = present(processes[process]);
  const names = labels.map((label) => present(all[label]).name);
  const place = names.length > 1 ? `{${names.join(", ")}}` : present(names[0]);
  const isInside = `${name}${parameter ? `(${parameter.name})` : ""} at ${place}`;
  const each = parameter && set ? `forall ${parameter.name} in ${toOneLine(source.slice(set.span))}: ` : "";
  const { name: label, span } = present(all[first]);
  const claim = `Leaves_${name}_${label}`.replace(/[.[\]]+/g, "_");
  const text = `property ${claim}: ${each}${isInside} ~> not ${isInside}`;
  return { process: name, label, span, steps: names.map((step) => `${name}.${step}`), property: { name: claim, text } };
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
    return next.some((targets, first) => closureOf(targets, (label) => next[label]).has(first));
  };
  const unavoidable = bodies.flatMap((body) =>
    statementsIn(body).flatMap((each, at, all) => {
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
  return replaceStatements(block, (each) => (each.kind === "if" && each.isNextIteration ? [] : undefined));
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
  for (const [index, process] of model.processes.entries()) {
    const walk = walkAsMember(model, process, ({ slot }, isOwnKey) => {
      const { role } = present(model.variables[slot]);
      const isOwn = "process" in role && role.process === index;
      if (!isOwn || !isOwnKey) shared.add(slot);
    });
    for (const { body } of process.labels) walk.visitBlock(body);
  }
  return new Set([...shared].filter((slot) => model.variables[slot]?.scope?.kind !== "temporary"));
}

interface Loop {
  readonly process: number;
  /** The steps at all labels of the process. */
  readonly bodies: readonly Block[];
  /** The target and the source of the jump back. */
  readonly first: number;
  readonly last: number;
  readonly labels: readonly number[];
  /** The labels of the loops within it that are work. */
  readonly work?: readonly number[];
  /** True if each round blocks in `receive`. */
  readonly isBlocking: boolean;
  readonly kind: LoopKind;
  /** Includes the longer rounds of the same `while`. */
  readonly whole: LoopKind;
}

/** Returns the loops that have an exit and use a shared variable. A loop follows those within it. */
function loopsOf(process: number, shared: ReadonlySet<number>, touches: readonly Touch[], model: Model): Loop[] {
  const { labels } = present(model.processes[process]);
  const bodies = labels.map(({ body }) => withoutConstantTests(withoutCrash(body), model));
  const targets = bodies.map((body) => targetsOf(body));
  // A process that neither ends nor writes has nothing to wait for.
  const mayWrite = slotsWrittenIn(bodies.flat(), model).some((slot) => shared.has(slot));
  if (!mayWrite && !targets.flat().includes(labels.length - 1)) return [];

  const cycleOf = (first: number, last: number): number[] => {
    const found = new Set([first]);
    for (const to of found) for (let at = first; at <= last; at++) if (targets[at]?.includes(to)) found.add(at);
    return [...found].sort((one, other) => one - other);
  };
  const kindOf = (labels: readonly number[]): LoopKind =>
    kindOfLoop({ process, labels, code: labels.map((at) => withOneIteration(present(bodies[at]))) }, touches, model);
  // The jumps from the end of a `while` have its span or that of its label.
  const originsOf = (from: number, to: number): string[] =>
    statementsIn(present(bodies[from])).flatMap((each) => {
      if (each.kind !== "goto" || each.label !== to) return [];
      const { start, end } = /^while\b/.test(model.source.slice(each.span)) ? present(labels[to]).span : each.span;
      return `${start} ${end}`;
    });
  const loopOf = (first: number, last: number): Loop[] => {
    const isInside = (label: number): boolean => first <= label && label <= last;
    const hasExit = targets.some((each, label) => isInside(label) && !each.every(isInside));
    if (!hasExit || !usesAny(bodies.slice(first, last + 1).flat(), shared, model)) return [];
    const own = originsOf(last, first);
    const end = bodies.findLastIndex((_, from) => originsOf(from, first).some((each) => own.includes(each)));
    const labels = cycleOf(first, last);
    const kind = kindOf(labels);
    const loop = { process, bodies, first, last, labels, kind, whole: end > last ? kindOf(cycleOf(first, end)) : kind };
    return [{ ...loop, isBlocking: labelsAround(loop, ({ kind }) => kind === "receive").length === 0 }];
  };
  return targets.flatMap((each, last) =>
    each
      .toSorted((one, other) => other - one)
      .flatMap((first) => (0 <= first && first <= last ? loopOf(first, last) : [])),
  );
}

function isWithin(inner: Loop, outer: Loop): boolean {
  return inner.process === outer.process && outer.first <= inner.first && inner.last <= outer.last;
}

/** Returns the labels that a loop reaches without an excluded statement, or none if it cannot go round like that. */
function labelsAround(
  { bodies, first, last, work }: Pick<Loop, "bodies" | "first" | "last" | "work">,
  isExcluded: (statement: Statement) => boolean,
): number[] {
  const next = (label: number): number[] =>
    targetsOf(present(bodies[label]), isExcluded).filter((target) => first <= target && target <= last);
  const reached = closureOf(next(first), next);
  return reached.has(first) ? [...reached].filter((label) => !work?.includes(label)) : [];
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
  const mayVary = (part: Expr): boolean => part.kind === "binding" || ownLevelOf(part) !== "constant";
  return replaceStatements(block, (each) => {
    if (each.kind !== "if" || hasPart(each.condition, model.definitions, mayVary)) return undefined;
    const truth = resultOrFault(() => holds(each.condition, new Frame(programOf(model), [])));
    return typeof truth === "boolean" ? withoutConstantTests(truth ? each.then : each.else, model) : undefined;
  });
}

function stepOf({ parameter }: Process, index: number): StepReference {
  return { kind: "process", index, arguments: parameter ? [undefined] : [] };
}

function isNotStalled(model: Model, { changes, spins }: Stall, t: Builder): Expr {
  const some = (parts: readonly Expr[]): Expr => joined("or", parts, t.span);
  const all = (parts: readonly Expr[]): Expr => joined("and", parts, t.span);
  const processes = model.processes.map(stepOf);
  const actions = model.actions.map(({ parameters }, index): StepReference => {
    return { kind: "action", index, arguments: parameters.flatMap(({ patterns }) => patterns.map(() => undefined)) };
  });
  const mayMove = (how: { readonly outcome?: Expr }): Expr =>
    some([...processes, ...actions].map((step) => t.node("enabled", BOOL, { step, moves: true, ...how })));
  return some([
    mayMove({ outcome: some(changes) }),
    all([t.not(some(spins)), mayMove({})]),
    all(model.processes.map((_, process) => hasEnded(process, asWritten(model.renumbering?.original ?? model)))),
    ...(model.done ? [model.done] : []),
  ]);
}

/** True if each member is done, or idles on purpose as in `halt: goto halt`. */
function hasEnded(process: number, model: Model): Expr {
  const owner = present(model.processes[process]);
  const { parameter, labels, span } = owner;
  const ends = labels.flatMap(({ body }, label) => {
    const [first] = withoutConstantTests(withoutCrash(body), model);
    return first === undefined || (first.kind === "goto" && first.label === label) ? [label] : [];
  });
  const instance = parameter && readBinding(parameter, span);
  return overMembers("forall", owner, { kind: "at", type: BOOL, span, process, instance, labels: ends });
}
