import { cached } from "../../base/cached.js";
import { isSwitchedOff } from "../../base/shortcuts.js";
import type { ValueSite } from "../memo/index.js";
import type { Value } from "../values/index.js";
import type { Compile } from "./compile.js";
import type { Cell, Context } from "./context.js";
import type { Analysis } from "./facts.js";
import { is, type Scope, type Term } from "./scope.js";
import { type FreeName, isPlain, Level } from "./summary.js";

/*
 * Each call of an operator has its own copy of the body. Copies that differ only in the cells of their bound names are
 * one function of these cells, so they share a site: its code is compiled once, and each result is found once.
 */

/** Bounds the names in a key. */
const MAX_NAMES = 256;

export interface SharedSite {
  readonly site: ValueSite;
  /** The cells of this copy, in the order of the inputs of the site. */
  readonly cells: readonly Cell[];
}

export class SharedSites {
  readonly #numbers = new Map<object, number>();
  readonly #sites = new Map<string, ValueSite>();
  readonly #isOff = isSwitchedOff("shared-sites");
  /** Those of the key that is being written. */
  #cells: Cell[] = [];
  #names = 0;

  constructor(readonly analysis: Analysis) {}

  /** Returns undefined if the term needs a site of its own. `create` makes the site of the first copy. */
  find(
    term: Term,
    context: Context,
    compile: Compile<Value>,
    create: (inputs: readonly Cell[]) => ValueSite,
  ): SharedSite | undefined {
    const { level, traits } = this.analysis.facts(term);
    if (this.#isOff || !isPlain(traits) || context.procedures.length > 0) return undefined;
    const cells: Cell[] = [];
    this.#cells = cells;
    this.#names = 0;
    const state = level === Level.constant ? "" : context.now.id;
    const key = `${this.#numberOf(compile)} ${state} ${this.#keyOf(term)}`;
    return this.#names > MAX_NAMES ? undefined : { site: cached(this.#sites, key, () => create(cells)), cells };
  }

  #numberOf(thing: object): number {
    return cached(this.#numbers, thing, () => this.#numbers.size);
  }

  /** Returns the expression, with the meaning of each of its free names. */
  #keyOf(term: Term): string {
    const { expr, scope } = term;
    if (is(term, "call") && term.expr.target.kind !== "definition" && term.expr.args.length === 0)
      return this.#meaningOf(term.expr.target, scope);
    let key = `${this.#numberOf(expr)}(`;
    for (const name of this.analysis.of(expr).free.keys()) key += `${this.#meaningOf(name, scope)},`;
    return `${key})`;
  }

  #meaningOf(name: FreeName, scope: Scope): string {
    if (++this.#names > MAX_NAMES) return "";
    const binding = this.analysis.bindingOf(name, scope);
    if (binding === undefined) return `name${this.#numberOf(name)}`;
    if (binding.kind === "value") return `value${binding.value}`;
    if (binding.kind === "term") return this.#keyOf(binding.term);
    if (!this.#cells.includes(binding.cell)) this.#cells.push(binding.cell);
    return `cell${this.#cells.indexOf(binding.cell)}`;
  }
}
