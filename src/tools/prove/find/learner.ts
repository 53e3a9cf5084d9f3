import type { Atom, Scope } from "../vocabulary/vocabulary.js";
import { type Lemma, lemmaOfCube } from "./lemma.js";
import { separate, widen } from "./separate.js";
import { hasBit, type View, ViewTable } from "./view-table.js";

/** Views by the index of their scope. */
export type Views = readonly (readonly View[])[];

/** Cheap lemmas are tried for all views before expensive ones for any. An atom costs about 1. */
const COST_LIMITS = [2.6, 4.2, 6.5];
const BINDER_COST = 0.2;
/** A lemma about labels is easier to read, and less often a coincidence, than one that infers them from numbers. */
const GROUP_FACTOR = 0.6;
/** If `x > 0` and `x > y` both exclude a state, the first tends to be a special case of the second. */
const NUMERAL_COST = 0.15;
/** An equation as the conclusion says as much as two inequalities. */
const EQUATION_FACTOR = 0.8;
/** The views of one state and scope that are tried. */
const MAX_VIEWS = 48;
/** Nearly all views of deep samples differ, so that finding the very nearest one takes too long. */
const MAX_DEEP_COMPARED = 256;

/** The costs of an atom in a cube, by its value there. */
interface Costs {
  readonly ifTrue: number;
  readonly ifFalse: number;
}

/** Makes lemmas that exclude a given state and allow all samples. It uses no solver. */
export class Learner {
  readonly #tables: readonly ViewTable[];
  readonly #costs: readonly (readonly Costs[])[];
  readonly #bannedAtoms = new Set<string>();

  constructor(
    readonly scopes: readonly Scope[],
    isDeep = false,
  ) {
    this.#tables = scopes.map(() => new ViewTable(isDeep ? MAX_DEEP_COMPARED : Infinity));
    this.#costs = scopes.map(({ atoms }) => atoms.map(costsOf));
  }

  allow(views: Views): void {
    for (const [scope, table] of this.#tables.entries()) for (const view of views[scope] ?? []) table.add(view);
  }

  isRefuted({ origin }: Lemma): boolean {
    return origin !== undefined && this.#tables[origin.scope]?.select(origin.cube, 1).length === 1;
  }

  /** Returns a lemma for each literal. */
  partsOf({ origin }: Lemma): Lemma[] {
    return origin?.cube.map((literal) => lemmaOfCube(this.scopes, origin.scope, [literal], 0)) ?? [];
  }

  /** Keeps the atoms of the lemma out of all further lemmas of its scope. */
  banAtoms({ origin }: Lemma): void {
    for (const atom of origin?.cube.flatMap(({ atoms }) => atoms) ?? [])
      this.#bannedAtoms.add(`${origin?.scope} ${atom}`);
  }

  /** Returns the cheapest lemma found that is false in one of the views, and that `accepts` accepts. */
  exclude(views: Views, accepts: (lemma: Lemma) => boolean, stop: () => boolean): Lemma | undefined {
    const unseen = this.#tables.flatMap((table, scope) => {
      const distinct = [...new Map(views[scope]?.map((view) => [view.join(), view])).values()];
      const tried = distinct.filter((view) => !table.has(view)).slice(0, MAX_VIEWS);
      return tried.map((view) => ({ scope, table, view, costs: this.#costsIn(scope, view) }));
    });
    let best: Lemma | undefined;
    for (const limit of COST_LIMITS) {
      for (const { scope, table, view, costs } of unseen) {
        if (stop()) return best;
        const { atoms, binders } = this.scopes[scope] as Scope;
        const base = BINDER_COST * binders.length;
        const found = separate(view, table, costs, (best?.cost ?? limit) - base);
        const lemma = found && lemmaOfCube(this.scopes, scope, widen(found.cube, table, atoms), base + found.cost);
        if (lemma !== undefined && accepts(lemma)) best = lemma;
      }
      if (best !== undefined) break;
    }
    return best;
  }

  #costsIn(scope: number, view: View): number[] {
    const isBanned = (atom: number): boolean => this.#bannedAtoms.size > 0 && this.#bannedAtoms.has(`${scope} ${atom}`);
    return (this.#costs[scope] ?? []).map(({ ifTrue, ifFalse }, atom) =>
      isBanned(atom) ? Infinity : hasBit(view, atom) ? ifTrue : ifFalse,
    );
  }
}

/** The true member of a group implies that the others are false, so a cube needs only that one. */
function costsOf({ group, text, cost }: Atom): Costs {
  if (group !== undefined) return { ifTrue: cost * GROUP_FACTOR, ifFalse: Infinity };
  if (/[<>]=? -?\d+$/.test(text)) return { ifTrue: cost + NUMERAL_COST, ifFalse: cost + NUMERAL_COST };
  return { ifTrue: cost, ifFalse: / == [^\d-]/.test(text) ? cost * EQUATION_FACTOR : cost };
}
