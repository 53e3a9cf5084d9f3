import type { Declaration, Definition } from "../core.js";
import type { Cell } from "./context.js";
import { meaningOf, type Scope, type Term, type TermBinding } from "./scope.js";
import { COSTLY, type FreeName, higher, Level, lower, Summaries, Trait } from "./summary.js";

/** What a term depends on. */
export interface Facts {
  readonly level: Level;
  /** Bits of `Trait`. */
  readonly traits: number;
  /** True if it uses a name whose value is in a cell. */
  readonly hasCells: boolean;
  /** As `Summary.size`, with the cheap terms that its names stand for. */
  readonly size: number;
}

const FIXED: Facts = { level: Level.constant, traits: 0, hasCells: false, size: 0 };
const IN_CELL: Facts = { ...FIXED, hasCells: true };
const VARIABLE: Facts = { ...FIXED, level: Level.state };

export class Analysis extends Summaries {
  readonly #constants = new Map<Definition, TermBinding>();

  /** Compiling a term asks for its facts several times in a row. */
  #lastTerm: Term | undefined;
  #lastFacts = FIXED;

  facts(term: Term): Facts {
    if (term !== this.#lastTerm) {
      this.#lastFacts = this.#compute(term);
      this.#lastTerm = term;
    }
    return this.#lastFacts;
  }

  #compute({ expr, scope }: Term): Facts {
    const summary = this.of(expr);
    let { level, traits, size } = summary;
    let hasCells = false;
    for (const [name, cap] of summary.free) {
      const facts = this.#ofName(name, scope);
      level = higher(level, lower(facts.level, cap));
      traits |= facts.traits;
      hasCells ||= facts.hasCells;
      if (facts.size < COSTLY && (facts.hasCells || facts.level > Level.constant)) size += Math.max(0, facts.size - 1);
    }
    return { level, traits, hasCells, size };
  }

  /** True if the term has one value during the whole check, and no effect. */
  isFixed(term: Term): boolean {
    const { level, traits, hasCells } = this.facts(term);
    return level === Level.constant && !hasCells && (traits & (Trait.once | Trait.registers)) === 0;
  }

  hasEffect(term: Term): boolean {
    return (this.facts(term).traits & (Trait.once | Trait.registers)) !== 0;
  }

  /** True if a term, or an operator that it gets from outside, has a prime or an `ENABLED`. */
  mayPrime({ expr, scope }: Term): boolean {
    const { traits, free } = this.of(expr);
    const operators = [...free.keys()].filter(({ arity }) => arity > 0);
    return (operators.reduce((all, name) => all | this.#ofName(name, scope).traits, traits) & Trait.primes) !== 0;
  }

  /** Returns the variables of the root module that a term reaches. */
  variablesOf(term: Term): Set<Declaration> {
    const variables = new Set<Declaration>();
    this.addFree(term, variables);
    return variables;
  }

  cellsOf(terms: readonly Term[]): Set<Cell> {
    const cells = new Set<Cell>();
    for (const term of terms) this.addFree(term, new Set(), cells);
    return cells;
  }

  /** Adds the variables of the root module that a term reaches, and the cells. */
  addFree({ expr, scope }: Term, variables: Set<Declaration>, cells?: Set<Cell>, seen = new Set<TermBinding>()): void {
    for (const name of this.of(expr).free.keys()) {
      const binding = this.bindingOf(name, scope);
      if (binding === undefined && name.kind === "variable") variables.add(name);
      if (binding?.kind === "cell") cells?.add(binding.cell);
      if (binding?.kind !== "term" || seen.has(binding)) continue;
      seen.add(binding);
      this.addFree(binding.term, variables, cells, seen);
    }
  }

  /** Returns the meaning of a free name; undefined for a variable of the root module. */
  bindingOf(name: FreeName, scope: Scope) {
    if (name.kind === "parameter") return scope.get(name);
    const { module } = scope;
    const substituted = module.ownerOf(name)?.substitutions.get(name);
    if (substituted !== undefined || name.definition === undefined) return substituted;
    let binding = this.#constants.get(name.definition);
    binding ??= { kind: "term", term: { expr: meaningOf(name.definition), scope: module.root.scope } };
    this.#constants.set(name.definition, binding);
    return binding;
  }

  #ofName(name: FreeName, scope: Scope): Facts {
    const binding = this.bindingOf(name, scope);
    if (binding === undefined) return name.kind === "variable" ? VARIABLE : FIXED;
    if (binding.kind !== "term") return binding.kind === "cell" ? IN_CELL : FIXED;
    if (binding.facts === undefined) {
      // The configuration can define a constant in terms of itself.
      binding.facts = IN_CELL;
      binding.facts = this.facts(binding.term);
    }
    const { facts } = binding;
    return name.kind === "variable" ? { ...facts, level: higher(facts.level, Level.state) } : facts;
  }
}
