import type { Formulas } from "../../core/contracts/ltl.js";
import type { Antecedent, Assumption, Conjunct } from "../../core/contracts/temporal.js";
import { namedValues, parametersOf } from "../engine/explain/parts.js";
import type { Machine } from "../engine/machine.js";
import type { Conjunct as Part } from "../engine/terms.js";
import { Actors } from "./actors.js";
import type { Atoms } from "./atoms.js";
import { groupName } from "./group-names.js";
import { Translator } from "./translate.js";

export interface TranslatedProperty {
  readonly conjuncts: readonly Conjunct[];
  readonly antecedents: readonly Antecedent[];
}

/** The temporal conjuncts of a specification and its liveness claims, as formulas over one list of atoms. */
export class Liveness {
  readonly formulas: Formulas;
  readonly atoms: Atoms;
  /** By claim. */
  readonly properties = new Map<number, TranslatedProperty>();
  /** Empty if there is no property, because no other claim depends on them. */
  readonly assumed: readonly (Assumption & Conjunct)[];
  /** See `Translator.enablings`. */
  readonly enablings: readonly number[];
  readonly #machine: Machine;
  #actors: Actors | undefined;

  /** @throws Refusal */
  constructor(machine: Machine) {
    const { evaluator } = machine;
    const translator = new Translator(machine);
    const translate = ({ term, bindings }: Part): Conjunct => {
      const clause = translator.translate(term);
      const parameters = parametersOf(evaluator, term).filter(
        ({ name }) => !bindings.some((each) => each.name === name),
      );
      const named = namedValues(evaluator, [...bindings, ...parameters]);
      return { formula: clause.formula, bindings: named, clause: () => clause };
    };
    for (const [claim, { part, conjuncts }] of machine.claims.entries()) {
      if (part !== "liveness") continue;
      this.properties.set(claim, {
        conjuncts: conjuncts.map(translate),
        antecedents: translator.antecedents.splice(0),
      });
    }
    const temporal = this.properties.size === 0 || machine.spec.goal ? [] : (machine.behaviour?.temporal ?? []);
    this.assumed = temporal.map((each) => {
      const { all } = translator.atoms;
      const before = all.length;
      const conjunct = translate(each);
      for (const atom of all.slice(before)) atom.isOfAssumedGroup = each.term.expr.kind === "fairness";
      return { ...conjunct, span: each.term.expr.span, name: groupName(evaluator, each) };
    });
    this.enablings = translator.enablings;
    this.formulas = translator.formulas;
    this.atoms = translator.atoms;
    this.#machine = machine;
  }

  get actors(): Actors {
    this.#actors ??= new Actors(this.#machine, this.atoms);
    return this.#actors;
  }
}

const ofMachines = new WeakMap<Machine, Liveness>();

/** Translates the temporal formulas of a machine, once. Throws `Refusal` if one cannot be checked. */
export function livenessOf(machine: Machine): Liveness {
  return ofMachines.getOrInsertComputed(machine, () => new Liveness(machine));
}
