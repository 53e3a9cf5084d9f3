import type { FairGroups } from "../../../src/check/liveness/fairness.js";
import type { Lasso } from "../../../src/check/liveness/lasso.js";
import type { PredicateTable } from "../../../src/check/liveness/product.js";
import type { Graph } from "../../../src/check/liveness/state-graph.js";
import { present } from "../../../src/core/base/present.js";
import { type Formula, Formulas } from "../../../src/core/contracts/ltl.js";
import { Arena, Bytes, Numbers } from "../../../src/speed/search/storage/paged-list.js";
import {
  type Claim,
  isEvaluatedAtStop,
  isOfStates,
  parseClaim,
  range,
  type System,
  verdictAlong,
} from "./liveness-oracle.js";

/* Gives the systems and claims of the oracle the forms that src/check/liveness/ takes. */

const PREFIXES = { "~": "not", "[]": "always", "<>": "eventually" } as const;
const INFIXES = { "&": "and", "|": "or", "=>": "implies", "<=>": "iff", "~>": "leadsTo", U: "until" } as const;

export class Translation {
  readonly formulas = new Formulas();
  readonly atoms: string[] = [];
  readonly #known = new Map<string, Formula>();

  constructor(readonly language: "steps" | "tla" = "steps") {}

  formulaOf(claim: string): Formula {
    return this.#known.getOrInsertComputed(claim, () => this.#translate(parseClaim(claim)));
  }

  numberOf(atom: string): number {
    return this.atoms.includes(atom) ? this.atoms.indexOf(atom) : this.atoms.push(atom) - 1;
  }

  /** With `isListed`, the predicates of states have tables, which have the answer for the listed states. */
  truthsOf(system: System, arena: Arena, isListed?: (state: number) => boolean): PredicateTable {
    const tables = new Map<number, Bytes>();
    const ofState = (atom: number, state: number): boolean => system.isTrue(present(this.atoms[atom]), state);
    const tableOf = (atom: number): Bytes =>
      tables.getOrInsertComputed(atom, () => {
        const table = new Bytes(arena);
        table.append(Uint8Array.from(range(system.states), (at) => (isListed?.(at) ? Number(ofState(atom, at)) : 2)));
        return table;
      });
    const ofStep = (atom: number, index: number, from: number, to: number): boolean => {
      const step = index < 0 ? undefined : present(system.steps[index]);
      if (from !== (step?.from ?? to) || to !== (step?.to ?? from)) throw new Error(`step ${index} has other states`);
      return system.isTrue(present(this.atoms[atom]), from, step);
    };
    return isListed ? { ofState, ofStep, tableOf } : { ofState, ofStep };
  }

  #translate(claim: Claim): Formula {
    const { formulas } = this;
    if ("prefix" in claim) return formulas[PREFIXES[claim.prefix as "~"]](this.#translate(claim.operand));
    if ("infix" in claim)
      return formulas[INFIXES[claim.infix as "&"]](this.#translate(claim.left), this.#translate(claim.right));
    const atom = this.numberOf(claim.atom);
    if (isOfStates(claim.atom)) return formulas.literal("state", atom);
    if (this.language === "tla") return formulas.withStutterValue(formulas.literal("step", atom), false);
    return isEvaluatedAtStop(claim.atom) ? formulas.evaluatedOnStutter(atom) : formulas.literal("step", atom);
  }
}

/** All graphs reuse the same pages. */
const pages = new Arena();

/** Runs `use` on the graph of a system whose steps are sorted by their sources. */
export function withGraph<T>(system: Omit<System, "groups" | "isTrue">, use: (graph: Graph) => T): T {
  const { states, initial, steps, isOpen } = system;
  const arena = new Arena(pages);
  const [offsets, targets, actors] = [Numbers.from([0], arena), new Numbers(arena), new Numbers(arena)];
  for (const { from, to, actor } of steps) {
    while (offsets.length <= from) offsets.push(targets.length);
    targets.push(to);
    actors.push(actor);
  }
  while (offsets.length <= states) offsets.push(targets.length);
  const hasLoops = steps.some(({ from, to }) => from === to);
  try {
    return use({ states, initial, offsets, targets, actors, arena, hasLoops, isOpen });
  } finally {
    arena.release();
  }
}

/** Gives group i of the system the number `places[i]`. */
export function fairGroupsOf({ groups }: System, places: readonly number[]): FairGroups {
  return {
    groups: range(Math.max(...places) + 1).map(
      (place) => groups[places.indexOf(place)] ?? { strength: place % 3 === 0 ? "strong" : "weak" },
    ),
    groupsOf: (actor) => places.filter((_, group) => (actor >> group) & 1),
  };
}

/** Returns the verdict of a search, after the oracle has checked its counterexample. */
export function confirmedVerdict(lasso: Lasso | undefined, system: System, claim: string): string {
  if (lasso === undefined) return "holds";
  const verdict = verdictAlong({ ...lasso, steps: lasso.steps.map((step) => system.steps[step]) }, system, claim);
  return verdict === "holds" ? `no counterexample: ${JSON.stringify(lasso)}` : verdict;
}
