import { present } from "../../../core/base/present.js";
import { resultOrFault } from "../../../core/contracts/transition-system.js";
import { holds } from "../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../core/interpreter/semantics/frame.js";
import { eachInitialBranch } from "../../../core/interpreter/semantics/initial-states.js";
import { currentLabel, eachBranch } from "../../../core/interpreter/semantics/successors.js";
import { countWork, withinWork } from "../../../core/interpreter/semantics/work.js";
import { joinParts, type Stripped, strip } from "../../../core/language/flow/places.js";
import type { StampFamily } from "../../../core/language/model.js";
import { componentsOf, type Model, type Type } from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import type { Value } from "../../../core/model/values/value.js";

/*
 * The proof that a spec is endless is a path from s to t. The state t is s with all stamps above some T ≥ anchor raised
 * by the same amount, and no state on the path has a stamp in T + 1 .. T + cap. No step can see across that gap, so the
 * same steps lead on from t, for ever. Each owner of each family has its own T and amount.
 * docs/internals/endlessness.md has the argument.
 *
 * Such a path is sought by short depth-first runs. Each has random priorities, because a fixed habit soon repeats.
 */

/** In nodes of the interpreter: the budgets, and the cost of trying a step or of ending a branch. */
const WORK = { proof: 100_000, starts: 50_000, branch: 10 };
/** With more variables of stamps than these, the budget of a proof grows in proportion. */
const USUAL_SLOTS = 8;
/** Further initial states, and further branches of one actor, are ignored. */
const MAX_BRANCHES = 64;
/** A run ends after this many states, and gets as many again each time its stamps approach an anchor. */
const RUN_LENGTH = 150;
/** A loop that needs no gap is mostly near the start. Brief runs try more priorities for it. */
const BRIEF = { length: 12, share: 0.5 };
/** For each step of the longest round and each unit of effort: the work and the length of the long runs. */
const PER_ROUND = { work: 1000, length: 8 };
/** Longer rounds need a greater effort. */
const MAX_ROUND = 1000;
/** The runs take them in turn. */
const HABITS: readonly Habit[] = [
  { noise: 0, isGreedy: true },
  { noise: 0.3, isGreedy: true },
  { noise: 0, isGreedy: true },
  { noise: 2, isGreedy: false },
];
/** The number of earlier states with which a state is compared. */
const MAX_COMPARED = 6;

type Values = readonly Value[];

/** By family: the T of each owner whose stamps rise. */
export type Thresholds = readonly ReadonlyMap<string, number>[];

interface Habit {
  /** How far chance overrules the priorities. */
  readonly noise: number;
  /** True to take a setback only if there is no other step. */
  readonly isGreedy: boolean;
}

/** Returns the end of a branch, with its trail. Recording is slow, so the branch runs again on demand. */
type Step = () => Frame;

/** What a search for filling channels changes in a walk. */
export interface Watch {
  /** The two ends of a loop may differ in these. */
  readonly slots: ReadonlySet<number>;
  isSetback(before: Values, after: Values): boolean;
}

/** Returns a result if the path is a proof from that position on. */
type Judge<T> = (path: readonly Visit[], from: number) => T | undefined;

export interface Visit extends Stripped {
  readonly values: Values;
  /** The step that led here. */
  readonly step: Step | undefined;
  readonly key: string;
  /** The number of processes that are done. */
  readonly ended: number;
  /** By slot. */
  readonly parts: readonly Stripped[];
}

/** An action, a member of a process or a lossy channel. Its model has no other stepper. */
interface Actor {
  readonly model: Model;
  readonly member: Value | undefined;
}

/** Returns the first few initial states. */
export function sampleStarts(program: Program): readonly Values[] {
  const starts: Values[] = [];
  const end = ({ values }: Frame): boolean => starts.push(values) < MAX_BRANCHES;
  // A copy of the program has no cached values, so the work does not depend on earlier evaluations.
  withinWork(WORK.starts, () => eachInitialBranch({ ...program }, { end, fault: () => false }));
  return starts;
}

/** Returns the slots that hold ever larger stamps in some behaviour; undefined if it finds no proof. */
export function findRisingSlots(
  program: Program,
  families: readonly StampFamily[],
  starts: readonly Values[],
  effort: number,
): readonly number[] | undefined {
  const judgeOf =
    (each: readonly StampFamily[]): Judge<readonly number[]> =>
    (path, from) =>
      risingIn(path, from, each);
  // The first loop that is found decides which variables a verdict names. Only long rounds need the shortest one.
  const floating = families.map((family) => ({ ...family, isFloating: family.mayFloat }));
  const walker = new Walker({ ...program }, families, starts);
  return walker.search(effort, judgeOf(families), judgeOf(floating));
}

/** Returns undefined unless the path is a proof from that position on. */
function risingIn(
  path: readonly Visit[],
  from: number,
  families: readonly StampFamily[],
): readonly number[] | undefined {
  const thresholds = thresholdsOf(present(path[from]), present(path.at(-1)), () => path.slice(from), families);
  const rising = thresholds && slotsAbove(thresholds, path.slice(from), families);
  return rising?.length ? rising.sort((one, other) => one - other) : undefined;
}

/** Returns the slots that have a stamp above its threshold in one of these states. */
export function slotsAbove(
  thresholds: Thresholds,
  states: readonly Pick<Visit, "parts">[],
  families: readonly StampFamily[],
): number[] {
  return thresholds.flatMap((byOwner, at) => {
    const isRaised = (part: Stripped | undefined) =>
      stampsOf(part, at).some((stamp, index) => stamp > (byOwner.get(ownerOf(part, at, index)) ?? Infinity));
    return present(families[at]).slots.filter(
      (slot) => byOwner.size > 0 && states.some(({ parts }) => isRaised(parts[slot])),
    );
  });
}

export class Walker {
  /** From 1 to 2 ** 31 - 2. */
  seed = 12345;
  runLength = RUN_LENGTH;
  readonly #actors: readonly Actor[];
  readonly #priorities = new Map<string, number>();
  readonly #seen = new Set<string>();
  #noise = 0;
  #isGreedy = false;

  constructor(
    readonly program: Program,
    readonly families: readonly StampFamily[],
    readonly starts: readonly Values[],
    readonly watch?: Watch,
  ) {
    this.#actors = program.model.steppers.flatMap((stepper) => {
      const model = { ...program.model, steppers: [stepper] };
      const members = stepper.kind === "process" ? present(program.members[stepper.process]) : [undefined];
      return members.map((member) => ({ model, member }));
    });
  }

  /** Shows loops to a judge until it has a result. The runs get longer in phases. */
  search<T>(effort: number, judge: Judge<T>, judgeOfLong = judge): T | undefined {
    if (this.starts.length === 0) return undefined;
    const width = Math.max(1, this.families.flatMap(({ slots }) => slots).length / USUAL_SLOTS);
    const work = effort * WORK.proof * width;
    const hasBriefLoops = this.watch !== undefined || this.families.some(({ isFloating }) => isFloating);
    const early = hasBriefLoops ? this.#runs(work * BRIEF.share, BRIEF.length, judge) : undefined;
    const found = early ?? this.#runs(work, this.runLength, judge);
    // Each small spec with a wide range would pay for long runs. But a search with long mailboxes is too slow to wait.
    if (found !== undefined || (effort < 1 && this.watch === undefined)) return found;
    const rounds = effort * Math.min(MAX_ROUND, roundOf(this.program.model, this.families));
    const length = rounds * PER_ROUND.length;
    return length > RUN_LENGTH ? this.#runs(rounds * PER_ROUND.work, length, judgeOfLong) : undefined;
  }

  #runs<T>(work: number, length: number, judge: Judge<T>): T | undefined {
    const scale = scaleOf(this.program);
    return withinWork(work * scale, () => {
      for (let run = 0; ; run++) {
        const found = this.#run(length * scale, present(HABITS[run % HABITS.length]), judge);
        if (found !== undefined) return found;
      }
    });
  }

  #run<T>(length: number, { noise, isGreedy }: Habit, judge: Judge<T>): T | undefined {
    const { starts } = this;
    this.#noise = noise;
    this.#isGreedy = isGreedy;
    this.#priorities.clear();
    this.#seen.clear();
    const start = this.#enter(present(starts[Math.floor(this.#random() * starts.length)]));
    const path = start ? [start] : [];
    const groups = new Map<string, number[]>();
    // Small stamps cannot rise. Among many of their values, the start of a long loop would not be compared.
    const isFine = this.watch !== undefined || length > RUN_LENGTH * scaleOf(this.program);
    const groupOf = (visit: Visit): string => (isFine ? `${visit.rest} ${this.#smallStampsOf(visit)}` : visit.rest);
    let highest = 0;
    for (let left = length; left > 0 && path.length > 0; left--) {
      const last = present(path.at(-1));
      this.#seen.add(last.key);
      const next = this.#successorOf(last);
      if (next === undefined) {
        path.pop();
        groups.get(groupOf(last))?.pop();
        continue;
      }
      path.push(next);
      const alike = groups.getOrInsert(groupOf(next), []);
      for (const from of alike.slice(-MAX_COMPARED)) {
        const found = judge(path, from);
        if (found !== undefined) return found;
      }
      alike.push(path.length - 1);
      const height = this.#heightOf(next);
      if (height > highest) [highest, left] = [height, length];
    }
    return undefined;
  }

  #smallStampsOf({ parts }: Visit): readonly (number | undefined)[] {
    return this.families.flatMap(({ slots, anchor, mayFloat }, at) =>
      slots
        .filter((slot) => !mayFloat && !this.watch?.slots.has(slot))
        .flatMap((slot) => stampsOf(parts[slot], at).map((stamp) => (stamp > anchor ? undefined : stamp))),
    );
  }

  /** The generator of Park and Miller. */
  #random(): number {
    this.seed = (this.seed * 48271) % 2147483647;
    return this.seed / 2147483647;
  }

  #ranked<T>(choices: readonly T[], name: string): readonly T[] {
    const rankAt = (at: number): number =>
      this.#priorities.getOrInsertComputed(`${name} ${at}`, () => this.#random()) + this.#noise * this.#random();
    countWork(choices.length);
    return choices
      .map((choice, at) => ({ choice, rank: rankAt(at) }))
      .sort((one, other) => one.rank - other.rank)
      .map(({ choice }) => choice);
  }

  #successorOf(visit: Visit): Visit | undefined {
    const frame = new Frame(this.program, visit.values);
    let setback: Visit | undefined;
    for (const [index, actor] of this.#ranked([...this.#actors.entries()], "actor")) {
      const { ends, label } = branchesOf(actor, frame);
      for (const [at, { values }] of this.#ranked([...ends.entries()], `${index} ${label}`)) {
        let recorded: Frame | undefined;
        const next = this.#enter(values, visit, () => {
          recorded ??= present(branchesOf(actor, frame.startTrail()).ends[at]);
          return recorded;
        });
        if (next === undefined) continue;
        if (!this.#isGreedy || !this.#isSetback(visit, next)) return next;
        setback ??= next;
      }
    }
    return setback;
  }

  /** True if a step ends a process, or lowers the highest stamp of a global. A bakery grows only without such steps. */
  #isSetback(before: Visit, after: Visit): boolean {
    const isLowered = (slot: number, family: number): boolean =>
      this.program.model.variables[slot]?.role.kind === "variable" &&
      greatestOf(stampsOf(after.parts[slot], family)) < greatestOf(stampsOf(before.parts[slot], family));
    if (this.watch?.isSetback(before.values, after.values)) return true;
    return (
      after.ended > before.ended || this.families.some(({ slots }, at) => slots.some((slot) => isLowered(slot, at)))
    );
  }

  #countEnded(frame: Frame): number {
    const { model, members } = this.program;
    return model.processes.flatMap(({ pc, labels }, at) =>
      present(members[at]).filter((member) => currentLabel(frame, pc, member) === labels.length - 1),
    ).length;
  }

  /** Returns undefined if this run has seen the state, or a constraint excludes it. */
  #enter(values: Values, before?: Visit, step?: Step): Visit | undefined {
    const { families, watch } = this;
    const parts = values.map((value, slot) =>
      before && before.values[slot] === value ? present(before.parts[slot]) : this.strip(value, slot),
    );
    const whole = joinParts(parts, families);
    const key = `${whole.rest} ${whole.stamps}`;
    countWork(WORK.branch + (key.length >> 5));
    if (this.#seen.has(key)) return undefined;
    const frame = new Frame(this.program, values);
    const isInside = this.program.model.constraints.every(
      ({ predicate }) => resultOrFault(() => holds(predicate, frame)) === true,
    );
    const rest = watch ? parts.map((part, slot) => (watch.slots.has(slot) ? "" : part.rest)).join() : whole.rest;
    return isInside ? { ...whole, rest, values, step, parts, key, ended: this.#countEnded(frame) } : undefined;
  }

  strip(value: Value, slot: number): Stripped {
    return strip(value, slot, this.families, this.program.model.variables[slot]?.type);
  }

  /** Measures how close the stamps are to the least values that a proof needs. */
  #heightOf(visit: Visit): number {
    const heights = this.families.flatMap(({ slots, anchor, cap }, at) =>
      slots.map((slot) => Math.min(greatestOf(stampsOf(visit.parts[slot], at)), anchor + 2 * cap)),
    );
    return heights.reduce((sum, height) => sum + height, 0);
  }
}

function branchesOf({ model, member }: Actor, frame: Frame): { ends: readonly Frame[]; label: number } {
  const ends: Frame[] = [];
  let label = 0;
  const end = (after: Frame, transition: number): boolean => {
    countWork(WORK.branch);
    label = transition;
    return ends.push(after) < MAX_BRANCHES;
  };
  eachBranch(model, frame, { tried: () => countWork(WORK.branch), end, fault: () => false }, [member]);
  return { ends, label };
}

/** Guesses the number of steps in a long round: the most values that a counter or a label may pass through. */
function roundOf({ variables }: Model, families: readonly StampFamily[]): number {
  const countOf = (type: Type): number => {
    if (type.kind === "range") return type.isOpen ? 0 : type.high - type.low + 1;
    return Math.max(type.kind === "variants" ? type.variants.length : 0, ...componentsOf(type).map(countOf));
  };
  return Math.max(0, ...variables.map(({ type }) => countOf(type)), ...families.map(({ anchor }) => anchor));
}

/** Split steps make each path longer. */
function scaleOf({ model }: Program): number {
  return model.memory ? 2 : 1;
}

function greatestOf(stamps: readonly number[]): number {
  return stamps.reduce((most, stamp) => Math.max(most, stamp), 0);
}

function stampsOf(stripped: Stripped | undefined, family: number): readonly number[] {
  return present(stripped?.stamps[family]);
}

function ownerOf(stripped: Stripped | undefined, family: number, index: number): string {
  return stripped?.owners[family]?.[index] ?? "";
}

/**
 * Takes the ends of a path, which differ only in their stamps, and all its states. Returns undefined if the path need
 * not repeat.
 */
export function thresholdsOf(
  first: Stripped,
  last: Stripped,
  states: () => readonly Stripped[],
  families: readonly StampFamily[],
): Thresholds | undefined {
  const thresholds = families.map(() => new Map<string, number>());
  for (const [at, family] of families.entries()) {
    for (const owner of family.owners ? new Set(first.owners[at]) : [""]) {
      const own = (state: Stripped) => stampsOf(state, at).filter((_, index) => ownerOf(state, at, index) === owner);
      const threshold = thresholdOf(own(first), own(last), () => states().flatMap(own), family);
      if (threshold === undefined) return undefined;
      if (threshold < Infinity) present(thresholds[at]).set(owner, threshold);
    }
  }
  return thresholds;
}

/** Returns T for the stamps of one owner: infinite if they are unchanged, and undefined if there is none. */
function thresholdOf(
  first: readonly number[],
  last: readonly number[],
  onPath: () => readonly number[],
  { anchor, cap, isFloating }: StampFamily,
): number | undefined {
  countWork(first.length);
  let [amount, highestFixed, lowestRaised] = [0, isFloating ? -Infinity : anchor, Infinity];
  for (const [at, stamp] of first.entries()) {
    const rise = present(last[at]) - stamp;
    amount ||= rise;
    if (rise === 0) highestFixed = Math.max(highestFixed, stamp);
    else if (rise > 0 && rise === amount) lowestRaised = Math.min(lowestRaised, stamp);
    else return undefined;
  }
  if (amount === 0) return Infinity;
  if (lowestRaised - highestFixed <= cap) return undefined;
  const all = onPath();
  countWork(all.length);
  const between = all.filter((stamp) => highestFixed < stamp && stamp <= lowestRaised);
  const sorted = [highestFixed, ...between.sort((one, other) => one - other)];
  return sorted.find((stamp, at) => (sorted[at + 1] ?? stamp) - stamp > cap);
}
