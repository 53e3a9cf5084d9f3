/*
 * Decides whether a step was never taken because a constant switches it off, or switches off all steps that lead to it.
 *
 * A language reduces each guard to a condition on switches and facts. A switch is a false test of constants. A fact is
 * that a variable changes, or that it contains an atom like "crashed". Assignments supply facts, up to a least fixed
 * point. This is done twice: with the switches as they are, and with all of them open. A step is switched off if only
 * the second enables it. So a misspelt or contradictory guard, which is the same in both, is still reported.
 *
 * The result is a guess. It only removes findings and notes, and excuses steps in a test of a program.
 */
import { type Datum, partsOf } from "../../../core/contracts/datum.js";

/** A `size` is a comparison like `N > 2`, which may be false by accident. */
export type SwitchKind = "flag" | "size";

interface World {
  readonly open: readonly SwitchKind[];
  readonly has: (fact: string) => boolean;
  /** Nested blocks share their conditions, so each is evaluated only once. */
  readonly truths: Map<Condition, boolean>;
}

interface Worlds {
  readonly closed: World;
  readonly open: World;
  /** Has the facts of `closed`. */
  readonly withOpenSizes: World;
  readonly closedWithAllFacts: World;
  readonly openWithAllFacts: World;
}

export type Condition = (world: World) => boolean;
export type Atom = string | number;

/** With more initial states, all facts count as true. */
export const MAX_STARTS = 256;
/** Stands for a value that is copied from elsewhere. */
export const COPIED: Atom = "*";
export const ALWAYS: Condition = () => true;

function worldOf(open: World["open"], has: World["has"]): World {
  return { open, has, truths: new Map() };
}

function holdsIn(world: World, condition: Condition): boolean {
  return world.truths.getOrInsertComputed(condition, () => condition(world));
}

export function allOf(parts: readonly Condition[]): Condition {
  return (world) => parts.every((part) => holdsIn(world, part));
}

export function anyOf(parts: readonly Condition[]): Condition {
  return (world) => parts.some((part) => holdsIn(world, part));
}

/** Most conditions are never tested, since another assignment supplies the same facts. */
export function lazily(build: () => Condition): Condition {
  let condition: Condition | undefined;
  return (world) => {
    condition ??= build();
    return condition(world);
  };
}

export function opened(kind: SwitchKind): Condition {
  return ({ open }) => open.includes(kind);
}

export function changed(variable: string): Condition {
  return (world) => world.has(variable);
}

export function atomsOf(value: Datum | undefined): readonly Atom[] {
  const atoms: Atom[] = [];
  const pending = value === undefined ? [] : [value];
  for (const datum of pending) {
    if (typeof datum !== "object" || datum === null) atoms.push(typeof datum === "number" ? datum : String(datum));
    else if ("string" in datum) atoms.push(`"${datum.string}`);
    else {
      if ("variant" in datum) atoms.push(datum.variant);
      for (const part of partsOf(datum)) pending.push(part);
    }
  }
  return atoms;
}

export function isEmptySet(value: Datum | undefined): boolean {
  return typeof value === "object" && value !== null && "set" in value && value.set.length === 0;
}

export class Switches {
  /** False if some assignments or initial states are missing. */
  isComplete = true;
  readonly #suppliers = new Map<string, Set<Condition>>();
  #worlds: Worlds | undefined;

  /** Records values that a variable can contain. The name "" stands for any bound name. */
  addValues(variable: string, atoms: readonly Atom[], condition: Condition): void {
    for (const atom of new Set(atoms)) for (const name of [variable, ""]) this.#add(`${name}=${atom}`, condition);
  }

  addAssignment(variable: string, atoms: readonly Atom[], condition: Condition): void {
    this.#add(variable, condition);
    this.addValues(variable, atoms, condition);
  }

  /** An atom that no assignment names may be computed, so it counts as present. Such a string is a misspelling. */
  contains(variable: string, atom: Atom): Condition {
    return (world) => {
      const isFromAnywhere = variable === "" || world.has(`${variable}=${COPIED}`);
      if (isFromAnywhere && typeof atom === "number") return true;
      const fact = `${isFromAnywhere ? "" : variable}=${atom}`;
      return world.has(fact) || !(this.#suppliers.has(fact) || String(atom).startsWith('"'));
    };
  }

  /** Returns what makes a condition false, if constants do. Call it after all assignments are recorded. */
  causeOf(condition: Condition): SwitchKind | undefined {
    this.#worlds ??= this.#solveAll();
    const { closed, open, withOpenSizes, closedWithAllFacts, openWithAllFacts } = this.#worlds;
    if (condition(closed)) return undefined;
    if (condition(withOpenSizes)) return "size";
    const isDirect = !condition(closedWithAllFacts) && condition(openWithAllFacts);
    return isDirect || condition(open) ? "flag" : undefined;
  }

  /** True if a flag makes a condition false, and no other size would change that, even through other steps. */
  needsFlag(condition: Condition): boolean {
    return this.causeOf(condition) === "flag" && !condition(this.#solve(["size"]));
  }

  #solveAll(): Worlds {
    const closed = this.#solve([]);
    return {
      closed,
      open: this.#solve(["flag", "size"]),
      withOpenSizes: worldOf(["size"], closed.has),
      closedWithAllFacts: worldOf([], () => true),
      openWithAllFacts: worldOf(["flag", "size"], () => true),
    };
  }

  #add(fact: string, condition: Condition): void {
    this.#suppliers.set(fact, (this.#suppliers.get(fact) ?? new Set<Condition>()).add(condition));
  }

  #solve(open: readonly SwitchKind[]): World {
    const missing = new Map(this.isComplete ? this.#suppliers : []);
    const has = (fact: string): boolean => !this.isComplete || (this.#suppliers.has(fact) && !missing.has(fact));
    const world = worldOf(open, has);
    for (let before = -1; before !== missing.size;) {
      before = missing.size;
      for (const [fact, conditions] of missing) {
        if (!anyOf([...conditions])(world)) continue;
        missing.delete(fact);
        world.truths.clear();
      }
    }
    return world;
  }
}
