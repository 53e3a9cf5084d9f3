import { cached } from "../../base/cached.js";
import { isSwitchedOff } from "../../base/shortcuts.js";
import type { Definition } from "../core.js";
import { childrenOf } from "../expressions.js";
import type { ValueSite } from "../memo/index.js";
import type { Value } from "../values/index.js";
import type { Compile } from "./compile.js";
import type { Cell, Context } from "./context.js";
import type { Analysis } from "./facts.js";
import { part, type Scope, type Term } from "./scope.js";
import { type FreeName, isPlain, Level } from "./summary.js";
import { bindingOf } from "./unfold.js";

/*
 * Each call of an operator has its own copy of the body. Copies that differ only in the cells of their bound names are
 * one function of these cells, so they share a site: its code is compiled once, and each result is found once.
 */

/** Bounds the arguments in a key. */
const MAX_SIZE = 256;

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
  #size = 0;
  #isInCycle = false;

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
    this.#size = 0;
    this.#isInCycle = false;
    const state = level === Level.constant ? "" : context.now.id;
    const key = `${this.#numberOf(compile)} ${state} ${this.#keyOf(term)}`;
    // This copy could run inside another one, and would overwrite the names of the common code.
    if (this.#isInCycle) return undefined;
    // The key has a cell that the term lacks if an operator ignores its argument.
    const used = new Set<Cell>();
    this.analysis.addFree(term, new Set(), used);
    const isExact = this.#size <= MAX_SIZE && used.size === cells.length && cells.every((cell) => used.has(cell));
    return isExact ? { site: cached(this.#sites, key, () => create(cells)), cells } : undefined;
  }

  #numberOf(thing: object): number {
    return cached(this.#numbers, thing, () => this.#numbers.size);
  }

  /** Returns the expression, with the meaning of each of its free names. Equal calls in two places have one key. */
  #keyOf(term: Term): string {
    const { expr, scope } = term;
    this.#isInCycle ||= this.analysis.mayReachItself(expr);
    const definition = expr.kind === "call" && expr.target.kind === "definition" ? expr.target : undefined;
    const isOperator = definition !== undefined && this.#isClosed(definition);
    const parts = isOperator ? childrenOf(expr).map((each) => this.#ofArgument(part(term, each))) : [];
    const names = this.analysis.of(isOperator ? definition.body : expr).free.keys();
    for (const name of names) if (!isOperator || name.kind !== "parameter") parts.push(this.#meaningOf(name, scope));
    return `${this.#numberOf(isOperator ? definition : expr)}(${parts.join()})`;
  }

  /** True for an operator of a module that uses no parameter but its own. */
  #isClosed({ isInLet, body, parameters }: Definition): boolean {
    if (isInLet || body.kind === "native") return false;
    return [...this.analysis.of(body).free.keys()].every(
      (name) => name.kind !== "parameter" || parameters.includes(name),
    );
  }

  /** Like `#keyOf`, but a name has the key of its meaning. */
  #ofArgument(term: Term): string {
    if (++this.#size > MAX_SIZE) return "";
    const { expr, scope } = term;
    if (expr.kind === "string" || expr.kind === "integer") return JSON.stringify(expr.value);
    if (expr.kind === "apply") return `[${childrenOf(expr).map((each) => this.#ofArgument(part(term, each)))}]`;
    if (expr.kind !== "call" || expr.args.length > 0) return this.#keyOf(term);
    if (expr.target.kind !== "definition") return this.#meaningOf(expr.target, scope);
    const binding = bindingOf({ expr, scope });
    return binding?.kind === "term" ? this.#ofArgument(binding.term) : this.#keyOf(term);
  }

  #meaningOf(name: FreeName, scope: Scope): string {
    const binding = this.analysis.bindingOf(name, scope);
    if (binding === undefined) return `name${this.#numberOf(name)}`;
    if (binding.kind === "value") return `value${binding.value}`;
    if (binding.kind === "term") return this.#ofArgument(binding.term);
    if (!this.#cells.includes(binding.cell)) this.#cells.push(binding.cell);
    // Code that demands an argument belongs to one call.
    const owner = binding.argument === undefined ? "" : ` of ${this.#numberOf(binding)}`;
    return `cell${this.#cells.indexOf(binding.cell)}${owner}`;
  }
}
