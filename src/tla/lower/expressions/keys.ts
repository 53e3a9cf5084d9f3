import type { Parameter } from "../../core.js";
import { Cell } from "../../evaluate/context.js";
import type { Analysis } from "../../evaluate/facts.js";
import type { Binding, Scope, Term } from "../../evaluate/scope.js";
import type { Symbolic } from "../values/symbolic.js";

/** Holds the value of a bound name. To the analysis of the evaluator it is a cell, as in its own code. */
export class SymbolicCell extends Cell {
  constructor(readonly symbolic: Symbolic) {
    super();
  }
}

export function cellOf(value: Symbolic): Binding {
  return { kind: "cell", cell: new SymbolicCell(value) };
}

export function withValues(scope: Scope, names: readonly Parameter[], values: readonly Symbolic[]): Scope {
  return scope.with(names.map((name, at) => [name, cellOf(values[at] as Symbolic)]));
}

/** Terms get the same key if they are one expression in one instance, and its free names mean the same. */
export class Keys {
  readonly #ids = new Map<unknown, number>();
  readonly #ofBindings = new Map<Binding, number>();

  constructor(private readonly analysis: Analysis) {}

  of({ expr, scope }: Term): string {
    let key = `${this.#idOf(expr)} ${this.#idOf(scope.module)}`;
    for (const name of this.analysis.of(expr).free.keys())
      if (name.kind === "parameter") key += ` ${this.#ofBinding(scope.get(name))}`;
    return key;
  }

  ofValue(value: Symbolic): number {
    if (value.form === "integer") return this.#idOf(`${value.node.id}:${value.low}:${value.high}`);
    return this.#idOf(value.form === "constant" ? value.value : value);
  }

  #ofBinding(binding: Binding): number {
    if (binding.kind === "value") return this.#idOf(`=${binding.value}`);
    if (binding.kind === "cell")
      return binding.cell instanceof SymbolicCell ? this.ofValue(binding.cell.symbolic) : this.#idOf(binding.cell);
    const { expr, scope } = binding.term;
    if (expr.kind === "call" && expr.target.kind === "parameter" && expr.args.length === 0)
      return this.#ofBinding(scope.get(expr.target));
    return this.#ofBindings.getOrInsertComputed(binding, () => this.#idOf(this.of(binding.term)));
  }

  #idOf(item: unknown): number {
    return this.#ids.getOrInsert(item, this.#ids.size);
  }
}
