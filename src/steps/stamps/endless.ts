import { cached } from "../../base/cached.js";
import { present } from "../../base/present.js";
import { resultOrFault } from "../../engine/transition-system.js";
import { holds } from "../../typed/interpreter/semantics/expressions.js";
import { Frame } from "../../typed/interpreter/semantics/frame.js";
import { eachInitialBranch } from "../../typed/interpreter/semantics/initial-states.js";
import { currentLabel, eachBranch } from "../../typed/interpreter/semantics/successors.js";
import { countWork, withinWork } from "../../typed/interpreter/semantics/work.js";
import type { Model } from "../../typed/ir/ir.js";
import type { Program } from "../../typed/program/program.js";
import type { Value } from "../../typed/values/value.js";
import type { StampFamily } from "../model.js";
import { type Stripped, strip } from "./places.js";

/*
 * The proof that a spec is endless is a path from s to t. The state t is s with all stamps above some T ≥ anchor raised
 * by the same amount, and no state on the path has a stamp in T + 1 .. T + cap. No step can see across that gap, so the
 * same steps lead on from t, for ever. Each family has its own T and amount.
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

interface Habit {
  /** How far chance overrules the priorities. */
  readonly noise: number;
  /** True to take a setback only if there is no other step. */
  readonly isGreedy: boolean;
}

interface Visit extends Stripped {
  readonly values: Values;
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
  if (starts.length === 0) return undefined;
  const walker = new Walker({ ...program }, families);
  const width = Math.max(1, families.flatMap(({ slots }) => slots).length / USUAL_SLOTS);
  return withinWork(effort * WORK.proof * scaleOf(program) * width, () => {
    for (let run = 0; ; run++) {
      const slots = walker.run(starts, present(HABITS[run % HABITS.length]));
      if (slots !== undefined) return slots;
    }
  });
}

class Walker {
  readonly #actors: readonly Actor[];
  readonly #priorities = new Map<string, number>();
  readonly #seen = new Set<string>();
  #noise = 0;
  #isGreedy = false;
  #seed = 12345;

  constructor(
    readonly program: Program,
    readonly families: readonly StampFamily[],
  ) {
    this.#actors = program.model.steppers.flatMap((stepper) => {
      const model = { ...program.model, steppers: [stepper] };
      const members = stepper.kind === "process" ? present(program.members[stepper.process]) : [undefined];
      return members.map((member) => ({ model, member }));
    });
  }

  run(starts: readonly Values[], { noise, isGreedy }: Habit): readonly number[] | undefined {
    this.#noise = noise;
    this.#isGreedy = isGreedy;
    this.#priorities.clear();
    this.#seen.clear();
    const start = this.#enter(present(starts[Math.floor(this.#random() * starts.length)]));
    const path = start ? [start] : [];
    const byRest = new Map<string, number[]>();
    const length = RUN_LENGTH * scaleOf(this.program);
    let highest = 0;
    for (let left = length; left > 0 && path.length > 0; left--) {
      const last = present(path.at(-1));
      this.#seen.add(last.key);
      const next = this.#successorOf(last);
      if (next === undefined) {
        path.pop();
        byRest.get(last.rest)?.pop();
        continue;
      }
      path.push(next);
      const alike = cached(byRest, next.rest, (): number[] => []);
      for (const from of alike.slice(-MAX_COMPARED)) {
        const slots = this.#risingIn(path, from);
        if (slots.length > 0) return slots;
      }
      alike.push(path.length - 1);
      const height = this.#heightOf(next);
      if (height > highest) [highest, left] = [height, length];
    }
    return undefined;
  }

  /** The generator of Park and Miller. */
  #random(): number {
    this.#seed = (this.#seed * 48271) % 2147483647;
    return this.#seed / 2147483647;
  }

  #ranked<T>(choices: readonly T[], name: string): readonly T[] {
    const rankAt = (at: number): number =>
      cached(this.#priorities, `${name} ${at}`, () => this.#random()) + this.#noise * this.#random();
    countWork(choices.length);
    return choices
      .map((choice, at) => ({ choice, rank: rankAt(at) }))
      .sort((one, other) => one.rank - other.rank)
      .map(({ choice }) => choice);
  }

  #successorOf(visit: Visit): Visit | undefined {
    const frame = new Frame(this.program, visit.values);
    let setback: Visit | undefined;
    for (const [index, { model, member }] of this.#ranked([...this.#actors.entries()], "actor")) {
      const ends: Values[] = [];
      let label = 0;
      const end = ({ values }: Frame, transition: number): boolean => {
        countWork(WORK.branch);
        label = transition;
        return ends.push(values) < MAX_BRANCHES;
      };
      eachBranch(model, frame, { tried: () => countWork(WORK.branch), end, fault: () => false }, [member]);
      for (const values of this.#ranked(ends, `${index} ${label}`)) {
        const next = this.#enter(values, visit);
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
  #enter(values: Values, before?: Visit): Visit | undefined {
    const parts = values.map((value, slot) =>
      before && before.values[slot] === value ? present(before.parts[slot]) : strip(value, slot, this.families),
    );
    const rest = parts.map((part) => part.rest).join();
    const stamps = this.families.map(({ slots }, at) => slots.flatMap((slot) => stampsOf(parts[slot], at)));
    const key = `${rest} ${stamps}`;
    countWork(WORK.branch + (key.length >> 5));
    if (this.#seen.has(key)) return undefined;
    const frame = new Frame(this.program, values);
    const isInside = this.program.model.constraints.every(
      ({ predicate }) => resultOrFault(() => holds(predicate, frame)) === true,
    );
    return isInside ? { values, parts, rest, stamps, key, ended: this.#countEnded(frame) } : undefined;
  }

  /** Measures how close the stamps are to the least values that a proof needs. */
  #heightOf(visit: Visit): number {
    const heights = this.families.flatMap(({ slots, anchor, cap }, at) =>
      slots.map((slot) => Math.min(greatestOf(stampsOf(visit.parts[slot], at)), anchor + 2 * cap)),
    );
    return heights.reduce((sum, height) => sum + height, 0);
  }

  /** Returns no slots unless the path is a proof from that position on. */
  #risingIn(path: readonly Visit[], from: number): readonly number[] {
    const rising: number[] = [];
    for (const [at, family] of this.families.entries()) {
      const threshold = thresholdOf(path, from, family, at);
      if (threshold === undefined) return [];
      if (threshold === Infinity) continue;
      const isRaised = (part: Stripped | undefined) => stampsOf(part, at).some((stamp) => stamp > threshold);
      rising.push(...family.slots.filter((slot) => path.slice(from).some(({ parts }) => isRaised(parts[slot]))));
    }
    return rising.sort((one, other) => one - other);
  }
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

/** Returns T for the family with this index: infinite if its stamps are unchanged, and undefined if there is none. */
function thresholdOf(path: readonly Visit[], from: number, { anchor, cap }: StampFamily, index: number) {
  const [first, last] = [stampsOf(path[from], index), stampsOf(path.at(-1), index)];
  countWork(first.length);
  let [amount, highestFixed, lowestRaised] = [0, anchor, Infinity];
  for (const [at, stamp] of first.entries()) {
    const rise = present(last[at]) - stamp;
    amount ||= rise;
    if (rise === 0) highestFixed = Math.max(highestFixed, stamp);
    else if (rise > 0 && rise === amount) lowestRaised = Math.min(lowestRaised, stamp);
    else return undefined;
  }
  if (amount === 0) return Infinity;
  if (lowestRaised - highestFixed <= cap) return undefined;
  const all = path.slice(from).flatMap((visit) => stampsOf(visit, index));
  countWork(all.length);
  const between = all.filter((stamp) => highestFixed < stamp && stamp <= lowestRaised);
  const sorted = [highestFixed, ...between.sort((one, other) => one - other)];
  return sorted.find((stamp, at) => (sorted[at + 1] ?? stamp) - stamp > cap);
}
