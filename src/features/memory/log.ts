import type { AddedVariable, Builder } from "../../core/model/build/terms.js";
import type { Expr, Pattern, Statement, Type, VariantType } from "../../core/model/ir.js";
import { BOOL } from "../../core/model/terms.js";

/** A position in a log or in a loop. */
export const POSITION = { kind: "range", low: 0, high: 65_535 } as const;

/** What a process has read, chosen and done in its unfinished step. Between steps, all three variables are blank. */
export class Log {
  readonly entries: AddedVariable;
  /** The number of entries that cannot be forgotten. Only a step that can block keeps it. */
  readonly mark: AddedVariable;
  readonly hasEffect: AddedVariable;
  /** One for each list of types. It grows while the steps are rewritten. */
  readonly #variants: VariantType[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #entry: Type;
  readonly #type: Type;

  constructor(
    readonly t: Builder,
    process: number,
    readonly separatesReads = false,
  ) {
    this.#entry = { kind: "variants", name: `log#${process}`, variants: this.#variants };
    this.#type = { kind: "seq", of: this.#entry, max: undefined };
    this.#variantOf([]);
    this.entries = t.variable("log", this.#type, t.node("seq", this.#type, { elements: [] }), process);
    this.mark = t.variable("mark", POSITION, t.number(0), process);
    this.hasEffect = t.variable("effect", BOOL, t.truth(false), process);
  }

  #variantOf(types: readonly Type[], slot?: number): number {
    return this.#numbers.getOrInsertComputed(JSON.stringify([types, this.separatesReads && slot]), () => {
      const fields = types.map((type, at) => ({ name: `f${at}`, type }));
      return this.#variants.push({ name: `E${this.#variants.length}`, fields }) - 1;
    });
  }

  /** Each value is stored with the type of its expression. `slot`: the variable that it was read from. */
  entry(values: readonly Expr[], slot?: number): Expr {
    const variant = this.#variantOf(
      values.map(({ type }) => type),
      slot,
    );
    const checked = values.map((value) => this.t.check(value, value.type));
    return this.t.node("variant", this.#entry, { variant, arguments: checked });
  }

  pattern(types: readonly Type[], parts: readonly Pattern[], slot?: number): Pattern {
    return { kind: "variant", variant: this.#variantOf(types, slot), arguments: parts };
  }

  at(index: Expr): Expr {
    return this.t.node("element", this.#entry, { target: this.entries.get(), index });
  }

  length(): Expr {
    return this.t.len(this.entries.get());
  }

  append(values: readonly Expr[], slot?: number): Statement {
    return this.entries.put(this.t.builtin("append", this.#type, this.entries.get(), this.entry(values, slot)));
  }

  cut(length: Expr): Statement {
    const { t, entries } = this;
    const kept = t.builtin("slice", this.#type, entries.get(), t.number(1), length);
    return t.branch(t.less(length, this.length()), [entries.put(kept)]);
  }

  clear(): readonly Statement[] {
    return [this.entries.blank(), this.mark.blank(), this.hasEffect.blank()];
  }
}
