import { unlessThrown } from "../../../../core/base/unless-thrown.js";
import type { Datum } from "../../../../core/contracts/datum.js";
import { EvaluationFault } from "../../../../core/contracts/transition-system.js";
import type { Expr, Name } from "../../../../tla/core.js";
import { Machine } from "../../../../tla/engine/machine.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import { Heap, toDatum, ValueError } from "../../../../tla/values/index.js";
import { truth } from "./code.js";
import { tableOf } from "./functions.js";
import { isDetermined } from "./library.js";
import { type Globals, ignoresOverride, type Term } from "./scope.js";
import { listed } from "./sets.js";
import { refuse } from "./translation.js";
import type { Value } from "./value.js";
import { boolean, numeral, record, tuple } from "./values.js";

/** Computes constant expressions with the evaluator of TLA+. */
export class Folder {
  #machine: Machine | undefined;
  readonly #reached = new Map<Expr, readonly Expr[]>();

  constructor(
    private readonly globals: Globals,
    private readonly isSymbolic: (name: Name) => boolean,
  ) {}

  fold(term: Term): Value | undefined {
    if (!this.#isFixed(term)) return undefined;
    const { spec } = this.globals;
    this.#machine ??= new Machine(spec, Heap.create(spec.order));
    const { evaluator, heap } = this.#machine;
    const { span } = term.expr;
    const expr = term.scope.instances.reduceRight(
      (body, instance): Expr => ({ kind: "instance", instance, body, span }),
      term.expr,
    );
    return unlessThrown([EvaluationFault, ValueError], () =>
      this.#valueOf(toDatum(heap, evaluator.value(evaluator.term(expr))())),
    );
  }

  /** False if the term depends on a state, a bound name, a symbolic constant, or a choice that TLA+ leaves open. */
  #isFixed({ expr: root, scope }: Term): boolean {
    const reached = this.#reached.getOrInsertComputed(root, () => [...reachedFrom([root])]);
    return reached.every((expr) => {
      if (expr.kind === "native") return isDetermined(expr.name);
      if (expr.kind === "unary") return expr.operator !== "enabled";
      if (expr.kind !== "call") return expr.kind !== "choose" && expr.kind !== "case";
      const { target } = expr;
      // An instance may replace these too, but the definition of a constant reads them in the root module.
      if (this.isSymbolic(target) || this.globals.spec.variables.some((each) => each === target)) return false;
      const known = scope.names.get(target);
      if (known !== undefined) return target.kind !== "parameter" && "expr" in known && this.#isFixed(known);
      if (target.kind !== "definition") return target.kind !== "variable";
      if (target.isInLet && !reached.some((each) => each.kind === "let" && each.definitions.includes(target)))
        return false;
      return !ignoresOverride(target, this.globals);
    });
  }

  #valueOf(datum: Datum): Value {
    const convert = (each: Datum): Value => this.#valueOf(each);
    if (typeof datum === "number") return numeral(datum);
    if (typeof datum === "boolean" || datum === null) return boolean(truth(datum === true));
    if ("string" in datum) return this.globals.atom(`"${datum.string}`);
    if ("variant" in datum) {
      const isInfinite = /\W|^(Nat|Int|STRING)$/.test(datum.variant);
      return isInfinite ? refuse("an infinite set inside a value") : this.globals.atom(datum.variant);
    }
    if ("set" in datum) return listed(datum.set.map(convert));
    if ("function" in datum) return tableOf(datum.function.map(([key, value]) => [convert(key), convert(value)]));
    if (!("record" in datum)) return tuple(("seq" in datum ? datum.seq : datum.tuple).map(convert));
    for (const [name] of datum.record) this.globals.atom(`"${name}`);
    return record(datum.record.map(([name, value]) => [name, convert(value)]));
  }
}
