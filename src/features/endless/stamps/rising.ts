import { present } from "../../../core/base/present.js";
import type { Distance, RealLoop, RisingRule } from "../../../core/contracts/language/loops.js";
import type { Rise, Rising } from "../../../core/contracts/result.js";
import { resultOrFault } from "../../../core/contracts/transition-system.js";
import { holds } from "../../../core/interpreter/semantics/expressions.js";
import { Frame, State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { countWork, interpretedWork } from "../../../core/interpreter/semantics/work.js";
import { joinParts, type Stripped, strip } from "../../../core/language/flow/places.js";
import type { Model, StampFamily } from "../../../core/language/model.js";
import type { Constraint } from "../../../core/model/ir.js";
import { hasPart } from "../../../core/model/visit.js";
import { sampleStarts, slotsAbove, type Thresholds, thresholdsOf, type Visit, Walker } from "./endless.js";
import { OWNERS } from "./owners/owners.js";
import type { Recipe } from "./rule.js";
import { FLOATING, REMAINDERS, TRUE_VALUES } from "./small-rules.js";
import { namesOf, type Stamps, stampVariant } from "./stamps.js";

/*
 * Decides whether real steps can repeat for ever with rising numbers, so that no step, claim or fair group can tell one
 * round from the next. docs/internals/rising-loops.md has the argument. With `when now >= openedAt + 3`:
 *
 *   now = 5, openedAt = 0   Tick   now = 6, openedAt = 0     repeats: the gap is wide, and only widens
 *   now = 1, openedAt = 0   Tick   now = 2, openedAt = 0     does not: the guard becomes true later
 */

/** Only rules that leave the steps as they are. Invariants stand for constraints. */
const RECIPE: Recipe = {
  rules: [TRUE_VALUES, REMAINDERS, FLOATING, OWNERS],
  finer: [],
  accepts: ["property", "invariant"],
};

/** Copying a state of a path counts as this many nodes of the interpreter, and each node as this much of a check. */
const [NODES_PER_STATE, WORK_PER_NODE] = [2, 2];

/** Most samples take short runs. They try more habits with the same work, and their loops are easier to shorten. */
const [SHORT_RUN, LONG_EVERY] = [50, 4];

type Values = State["values"];
type Parted = Stripped & Pick<Visit, "parts">;

const rules = new WeakMap<Model, Map<string, StampRule | false>>();

/** Returns undefined unless some numbers are stamps for the steps, these claims and the fairness. */
export function risingRuleOf(model: Model, claims: readonly number[]): StampRule | undefined {
  const infer = (): StampRule | false => {
    const stamps = stampVariant(model, claims, RECIPE);
    return stamps !== undefined && "families" in stamps && stamps.refused.length === 0 && new StampRule(model, stamps);
  };
  const byClaims = rules.getOrInsertComputed(model, () => new Map<string, StampRule | false>());
  return byClaims.getOrInsertComputed(claims.join(), infer) || undefined;
}

class StampRule implements RisingRule<State> {
  readonly #parted = new WeakMap<State, Parted>();
  readonly #states = new WeakMap<Values, State>();
  /** By a constraint that reads stamps: the rule with that constraint as one more claim. */
  readonly #stricter = new Map<Constraint, StampRule | false>();
  /** The families as if any gap were wide. */
  readonly #gapless: readonly StampFamily[];

  constructor(
    readonly model: Model,
    readonly stamps: Stamps,
  ) {
    this.#gapless = stamps.families.map((family) => ({ ...family, cap: 0, isFloating: true }));
  }

  risingOf(loop: RealLoop<State>): Omit<Rising, "to"> | undefined {
    const { states, start } = loop;
    const thresholds = this.#thresholdsOf(loop);
    if (thresholds === undefined) return undefined;
    // A mailbox can be empty at both ends of a round, and carry rising numbers between them.
    const raised = slotsAbove(thresholds, this.#roundOf(loop), this.stamps.families);
    const leaves: string[] = [];
    for (const constraint of this.model.constraints) {
      const outside = states.findIndex((state) => !this.#isInside(constraint, state));
      const isOnRising = !this.stamps.real.constraints.includes(constraint) && this.#reads(constraint, raised);
      if (outside >= 0 && !(isOnRising && this.#isInLaterRound(loop, outside))) return undefined;
      if (isOnRising && (outside >= 0 || !this.#staysInside(constraint, loop))) leaves.push(constraint.name);
    }
    const slotsByAmount = this.#slotsByAmount(present(states[start]), present(states.at(-1)));
    const rises = [...slotsByAmount].map(([by, slots]): Rise => ({ variables: namesOf(slots, this.model), by }));
    return { rises, ...(leaves.length > 0 && { leaves }) };
  }

  hasLeftEarly(loop: RealLoop<State>): boolean {
    return this.model.constraints.some((constraint) => {
      const outside = loop.states.findIndex((state) => !this.#isInside(constraint, state));
      return outside >= 0 && !this.#isInLaterRound(loop, outside);
    });
  }

  isRaised(first: State, last: State): boolean {
    const [before, after] = [this.#partsOf(first), this.#partsOf(last)];
    return thresholdsOfAmounts(before, after, () => [before], this.#gapless) !== undefined;
  }

  distance(one: State, other: State): Distance {
    const [left, right] = [this.#partsOf(one), this.#partsOf(other)];
    const variables = left.parts.filter(({ rest }, slot) => rest !== right.parts[slot]?.rest).length;
    const signsOf = ({ stamps }: Stripped) => stamps.flatMap((all) => all.flatMap((a) => all.map((b) => a < b)));
    const signs = signsOf(right);
    return { variables, comparisons: signsOf(left).filter((sign, at) => sign !== signs[at]).length };
  }

  sample(seed: number, isAvoided?: (before: State, after: State) => boolean) {
    const before = interpretedWork();
    const program = programOf(this.model);
    const isSetback = (from: Values, to: Values): boolean =>
      isAvoided?.(this.#stateOf(from), this.#stateOf(to)) ?? false;
    const watch = isAvoided && { slots: new Set<number>(), isSetback };
    const walker = new Walker({ ...program }, this.stamps.families, sampleStarts(program), watch);
    walker.seed += seed >>> 2;
    if (seed % LONG_EVERY > 0) walker.runLength = SHORT_RUN;
    const stateAt = (visit: Visit): State => {
      const state = this.#stateOf(visit.values);
      this.#parted.set(state, visit);
      return state;
    };
    const loops: RealLoop<State>[] = [];
    walker.search(1, (path, start) => {
      if (!this.isRaised(stateAt(present(path[start])), stateAt(present(path.at(-1))))) return;
      countWork(NODES_PER_STATE * path.length);
      loops.push({ states: path.map(stateAt), start });
    });
    return { loops, work: WORK_PER_NODE * (interpretedWork() - before) };
  }

  #thresholdsOf(loop: RealLoop<State>): Thresholds | undefined {
    const [first, last] = [present(loop.states[loop.start]), present(loop.states.at(-1))];
    const round = () => this.#roundOf(loop);
    return thresholdsOfAmounts(this.#partsOf(first), this.#partsOf(last), round, this.stamps.families);
  }

  #roundOf({ states, start }: RealLoop<State>): readonly Parted[] {
    return states.slice(start).map((state) => this.#partsOf(state));
  }

  #slotsByAmount(first: State, last: State): ReadonlyMap<number, readonly number[]> {
    const slots = new Map<number, number[]>();
    for (const [slot, part] of this.#partsOf(first).parts.entries())
      for (const amount of amountsOf(part, present(this.#partsOf(last).parts[slot])))
        slots.getOrInsert(amount, []).push(slot);
    return slots;
  }

  #isInside({ predicate }: Constraint, { values }: State): boolean {
    return resultOrFault(() => holds(predicate, new Frame(programOf(this.model), values))) === true;
  }

  #reads({ predicate }: Constraint, slots: readonly number[]): boolean {
    const isRead = (part: Constraint["predicate"]): boolean =>
      part.kind === "enabled" || (part.kind === "variable" && slots.includes(part.slot));
    return hasPart(predicate, this.model.definitions, isRead);
  }

  /** True if a whole round precedes that position, and the rest of the path only repeats it with other stamps. */
  #isInLaterRound({ states, start }: RealLoop<State>, position: number): boolean {
    const length = states.length - 1 - start;
    const rests = states.map((state) => this.#partsOf(state).rest);
    return position >= length && rests.every((rest, at) => at < position || rest === rests[at - length]);
  }

  /** True if the constraint cannot tell the rounds apart either, as `next - serving <= 3` if both rise. */
  #staysInside(constraint: Constraint, loop: RealLoop<State>): boolean {
    const stricter = this.#stricter.getOrInsertComputed(constraint, () => {
      const { claims } = this.model;
      const asClaim = { ...constraint, kind: "invariant" } as const;
      const model = { ...this.model, claims: [...claims, asClaim] };
      return risingRuleOf(model, [...this.stamps.claims, claims.length]) ?? false;
    });
    return stricter && stricter.#thresholdsOf(loop) !== undefined;
  }

  #stateOf(values: Values): State {
    return this.#states.getOrInsertComputed(values, () => new State(values));
  }

  #partsOf(state: State): Parted {
    return this.#parted.getOrInsertComputed(state, () => {
      const { families } = this.stamps;
      const parts = state.values.map((value, slot) => strip(value, slot, families, this.model.variables[slot]?.type));
      return { ...joinParts(parts, families), parts };
    });
  }
}

/** Returns the amounts other than 0 by which stamps differ. The values must be equal otherwise. */
function amountsOf(first: Stripped, last: Stripped): readonly number[] {
  const after = last.stamps.flat();
  const amounts = first.stamps.flat().map((stamp, at) => present(after[at]) - stamp);
  return [...new Set(amounts)].filter((amount) => amount !== 0);
}

/**
 * Requires that some stamps rise, nothing else changes, and a wide gap lies below all that rise by some amount or more.
 * No state of the round has a stamp in such a gap, and no stamp gets to its other side. Returns the lowest of the gaps.
 */
function thresholdsOfAmounts(
  first: Stripped,
  last: Stripped,
  round: () => readonly Stripped[],
  families: readonly StampFamily[],
): Thresholds | undefined {
  const amounts = first.rest === last.rest ? amountsOf(first, last) : [];
  if (amounts.length === 0 || amounts.some((amount) => amount < 0)) return undefined;
  const all = amounts.map((least) => {
    // `thresholdsOf` knows one amount. So the slower stamps stand still, at their highest.
    const raisedBy = (amount: number): Stripped => ({
      ...first,
      stamps: first.stamps.map((all, family) =>
        all.map((before, at) => {
          const after = present(last.stamps[family]?.[at]);
          return after - before < least ? after : before + amount;
        }),
      ),
    });
    return thresholdsOf(raisedBy(0), raisedBy(least), round, families);
  });
  return all.includes(undefined) ? undefined : all[amounts.indexOf(Math.min(...amounts))];
}
