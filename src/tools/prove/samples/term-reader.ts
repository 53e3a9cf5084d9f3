import { Map as ImmutableMap } from "immutable";
import { present } from "../../../core/base/present.js";
import { catchFault } from "../../../core/contracts/transition-system.js";
import { evaluateConstants } from "../../../core/interpreter/semantics/abstract-program.js";
import { matches } from "../../../core/interpreter/semantics/binders.js";
import { evaluate } from "../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { compileQueries } from "../../../core/language/compile-queries.js";
import type { Model } from "../../../core/language/model.js";
import type { Expr, ExprNode } from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import { asSet, elementsOf, type Value } from "../../../core/model/values/value.js";
import { type Binder, bindersText, type Reading, sizeOfText } from "../vocabulary/atom.js";

/*
 * Evaluates the terms of a vocabulary. Parsing is slow, so all terms are compiled as one expression, and each only
 * once. Terms with the same binders form a family: `{(0, 0, term, term, …) for p in Proc}`.
 */

export interface TermScope {
  readonly binders: readonly Binder[];
  readonly terms: readonly Reading[];
}

interface Family {
  readonly binders: string;
  readonly texts: string[];
  sizes?: readonly number[];
  compiled?: ExprNode<"map"> | undefined;
  /** The results in the current state, by the positions of the bound elements in their sets. */
  readonly numbers: Map<number, readonly number[]>;
  readonly elements: Map<number, readonly Value[]>;
}

/** A family within a scope. `binders` are indices into those of the scope. */
interface Use {
  readonly family: Family;
  readonly binders: readonly number[];
  readonly copies: { readonly from: number; readonly to: number }[];
}

interface Plan {
  readonly sets: readonly Use[];
  /** By the number of binders that have a value. */
  readonly uses: readonly (readonly Use[])[];
  readonly row: Float64Array;
}

const MAX_ELEMENTS = 64;
const MAX_COMPILATIONS = 8;
/** A tuple needs two items. */
const PADDING = ["0", "0"];

export class TermReader {
  /** The number of terms evaluated so far. A long one counts as several. */
  work = 0;
  readonly #families = new Map<string, Family>();
  readonly #plans: readonly Plan[];
  readonly #program: Program;
  readonly #identities = ImmutableMap<Value, number>().asMutable();
  readonly #chosen: Value[] = [];
  readonly #positions: number[] = [];

  constructor(scopes: readonly TermScope[], model: Model) {
    this.#plans = scopes.map((scope) => this.#planOf(scope));
    this.#program = programOf(compileFamilies([...this.#families.values()], model));
  }

  /**
   * Calls `visit` for each binding of each scope, with a number for each term. The row is reused. Equal values have
   * equal numbers. NaN stands for a false guard, an error, or a term that does not compile.
   */
  read(values: readonly Value[], visit: (scope: number, row: Float64Array) => void): void {
    const frame = new Frame(this.#program, values);
    for (const { numbers, elements } of this.#families.values()) {
      numbers.clear();
      elements.clear();
    }
    for (const [scope, plan] of this.#plans.entries()) this.#enumerate(plan, 0, frame, () => visit(scope, plan.row));
  }

  #planOf({ binders, terms }: TermScope): Plan {
    const uses = new Map<string, Use>();
    const useOf = (names: readonly string[]): Use => {
      const own = binders.filter(({ name }) => names.includes(name));
      return uses.getOrInsertComputed(bindersText(own), (text) => {
        const empty: Family = { binders: text, texts: [...PADDING], numbers: new Map(), elements: new Map() };
        const family = this.#families.getOrInsert(text, empty);
        return { family, binders: own.map((each) => binders.indexOf(each)), copies: [] };
      });
    };
    for (const [to, term] of terms.entries()) {
      const { family, copies } = useOf(term.binders);
      const text = term.guards.length === 0 ? term.text : `if ${term.guards.join(" and ")} then ${term.text} else none`;
      if (!family.texts.includes(text)) family.texts.push(text);
      copies.push({ from: family.texts.indexOf(text), to });
    }
    const byDepth = Array.from({ length: binders.length + 1 }, (_, depth) =>
      [...uses.values()].filter((use) => (use.binders.at(-1) ?? -1) + 1 === depth),
    );
    const sets = binders.map(({ name, needs }) => useOf([...needs, name]));
    const outer = sets.map((use) => ({ ...use, binders: use.binders.slice(0, -1) }));
    return { sets: outer, uses: byDepth, row: new Float64Array(terms.length) };
  }

  #enumerate(plan: Plan, depth: number, frame: Frame, visit: () => void): void {
    for (const use of present(plan.uses[depth])) {
      const numbers = use.family.numbers.getOrInsertComputed(this.#keyOf(use), () => this.#numbersOf(use, frame));
      for (const { from, to } of use.copies) plan.row[to] = numbers[from] ?? Number.NaN;
    }
    const set = plan.sets[depth];
    if (set === undefined) {
      visit();
      return;
    }
    set.family.elements
      .getOrInsertComputed(this.#keyOf(set), () => this.#elementsOf(set, frame))
      .forEach((element, position) => {
        this.#chosen[depth] = element;
        this.#positions[depth] = position;
        this.#enumerate(plan, depth + 1, frame, visit);
      });
  }

  #keyOf({ binders }: Use): number {
    return binders.reduce((key, at) => key * MAX_ELEMENTS + (this.#positions[at] ?? 0), 0);
  }

  #bind({ family: { compiled }, binders }: Use, frame: Frame): ExprNode<"map"> | undefined {
    compiled?.binders.slice(0, binders.length).forEach(({ patterns }, at) => {
      matches(present(patterns[0]), this.#chosen[present(binders[at])] ?? null, frame);
    });
    return compiled;
  }

  #elementsOf(use: Use, frame: Frame): readonly Value[] {
    const set = this.#bind(use, frame)?.binders.at(-1)?.set;
    const value = set === undefined ? null : valueOrNone(set, frame);
    return value === null ? [] : elementsOf(asSet(value)).slice(0, MAX_ELEMENTS);
  }

  #numbersOf(use: Use, frame: Frame): readonly number[] {
    const tuple = this.#bind(use, frame)?.element;
    if (tuple?.kind !== "tuple") return [];
    use.family.sizes ??= use.family.texts.map(sizeOfText);
    const { sizes } = use.family;
    return tuple.items.map((item, at) => {
      this.work += present(sizes[at]) / 12;
      const value = valueOrNone(item, frame);
      if (value === null) return Number.NaN;
      if (typeof value !== "object") return Number(value);
      const identity = this.#identities.get(value);
      return identity ?? this.#identities.set(value, this.#identities.size).size - 1;
    });
  }
}

function valueOrNone(expr: Expr, frame: Frame): Value {
  return catchFault(
    () => evaluate(expr, frame),
    () => null,
  );
}

/** Sets `compiled`, and returns the model that it belongs to. Each term has a line, so an error identifies it. */
function compileFamilies(all: readonly Family[], model: Model): Model {
  const families = new Set(all);
  for (let round = 0; round < MAX_COMPILATIONS; round++) {
    const lines = [...families].flatMap((family) => [
      ...family.texts.map((text, at) => ({ family, at, text: `${at === 0 ? "{(" : ","}${text}` })),
      { family, at: 0, text: `) for ${family.binders || "_ in {0}"}},` },
    ]);
    const text = `(${lines.map((line) => line.text).join("\n")} 0)`;
    const { model: copy, expressions, diagnostics } = compileQueries(model, [text], evaluateConstants);
    const [tuple] = expressions;
    if (copy !== undefined && tuple?.kind === "tuple") {
      for (const [at, family] of [...families].entries()) {
        const item = tuple.items[at];
        family.compiled = item?.kind === "map" ? item : undefined;
      }
      return copy;
    }
    const wrong = diagnostics.flatMap(({ span, source }) =>
      span && source?.text === text ? (lines[text.slice(0, span.start).split("\n").length - 1] ?? []) : [],
    );
    // An error elsewhere is in a definition that a term calls.
    const calls = (line: string): boolean =>
      model.tree.spec.declarations.some((each) => each.kind === "def" && line.split(/\W/).includes(each.name.text));
    for (const { family, at } of wrong.length > 0 ? wrong : lines.filter((line) => calls(line.text))) {
      if (at === 0) families.delete(family);
      else family.texts[at] = "if false then 0 else none";
    }
  }
  return model;
}
