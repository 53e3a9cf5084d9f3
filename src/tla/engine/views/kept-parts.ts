import { present } from "../../../core/base/present.js";
import type { Declaration, ExprNode, Named } from "../../core.js";
import { childTermsOf } from "../../evaluate/children.js";
import { Cell } from "../../evaluate/context.js";
import { is, part, type Term, type TermOf } from "../../evaluate/index.js";
import type { Binding } from "../../evaluate/scope.js";
import { bindingOf } from "../../evaluate/unfold.js";
import { domainOf, elementsOf, kindOf, sizeOf, type Value } from "../../values/index.js";
import type { Machine } from "../machine.js";
import { ANY_KEY, intersection, leastAt, type Part, partWith, union, without } from "./parts.js";
import { constantOf, type Path, pathOf } from "./paths.js";
import { shapesOf } from "./shapes.js";

/*
 * Reads from the text of a view what it keeps of each variable. Any form that is not known here keeps nothing: it can
 * only tell more states apart.
 */

/** The most cases of functions and sets over constants, in the whole view. */
const MAX_CASES = 1000;

/** A name that ranges over the domain of a part of a variable. */
interface Range {
  readonly binding: Binding;
  readonly of: Path;
}

/** Returns the part of each variable that the view determines. */
export function keptParts(machine: Machine, view: Named): ReadonlyMap<Declaration, Part> {
  const reader = new ViewReader(machine);
  reader.read(machine.evaluator.term(view.expr), []);
  const { tables } = shapesOf(machine);
  return new Map(
    machine.spec.variables.map((variable) => {
      const [kept, initial] = [reader.kept.get(variable) ?? "none", tables.get(variable)?.initial];
      return [variable, initial === undefined ? kept : withDomain(kept, constantOf(initial, machine), machine)];
    }),
  );
}

/** A table has the keys of its initial value in all states. */
function withDomain(kept: Part, initial: Value | undefined, { heap }: Machine): Part {
  if (typeof kept === "string" || initial === undefined || kindOf(heap, initial) !== "function") return kept;
  const entries = elementsOf(heap, domainOf(heap, initial)).map((key) => [key, leastAt(kept, key)] as const);
  return partWith(entries, entries.map(([, each]) => each).reduce(intersection, "all"));
}

class ViewReader {
  readonly kept = new Map<Declaration, Part>();
  #cases = 0;

  constructor(private readonly machine: Machine) {}

  /** @param ranges the names that are bound around the term */
  read(given: Term, ranges: readonly Range[]): void {
    const { evaluator } = this.machine;
    const term = evaluator.resolve(given);
    if (is(term, "tuple") || is(term, "record")) for (const each of childTermsOf(term)) this.read(each, ranges);
    else if (is(term, "function") || is(term, "image")) this.#readCases(term, ranges);
    else if (is(term, "except")) this.#readMasked(term, ranges);
    else if (isDomain(term)) this.#keep(this.#domainIn(term), partWith([], "none"), ranges);
    else this.#keep(pathOf(term, evaluator), "all", ranges);
  }

  #domainIn(term: TermOf<"unary">): Path | undefined {
    return pathOf(part(term, term.expr.operand), this.machine.evaluator);
  }

  /** `[box EXCEPT !.cause = 0]` */
  #readMasked(term: TermOf<"except">, ranges: readonly Range[]): void {
    const masked = term.expr.updates.reduce<Part>((kept, { path }) => {
      const keys = path.map((key) => constantOf(part(term, key), this.machine));
      const open = keys.indexOf(ANY_KEY);
      return without(kept, (open < 0 ? keys : keys.slice(0, open)) as Value[]);
    }, "all");
    this.#keep(pathOf(part(term, term.expr.function), this.machine.evaluator), masked, ranges);
  }

  /** `[n \in S |-> e]` and `{<<n, e>> : n \in S}` have `e` for each `n`. */
  #readCases(term: TermOf<"function"> | TermOf<"image">, ranges: readonly Range[]): void {
    const { evaluator, heap } = this.machine;
    const [binder, second] = term.expr.binders;
    if (binder?.set === undefined || binder.isTuple || second !== undefined) return;
    const bodyWith = (binding: Binding): Term | undefined => {
      const body = { expr: term.expr.body, scope: term.scope.with([[present(binder.names[0]), binding]]) };
      const whole = evaluator.resolve(body);
      const items = is(whole, "tuple") || is(whole, "record") ? childTermsOf(whole) : [];
      return is(term, "function") || items.some((item) => this.#isName(item, binding)) ? body : undefined;
    };
    const set = evaluator.resolve(part(term, binder.set));
    const of = isDomain(set) ? this.#domainIn(set) : undefined;
    if (of !== undefined) {
      const binding: Binding = { kind: "cell", cell: new Cell() };
      const body = bodyWith(binding);
      if (body === undefined) return;
      this.read(set, ranges);
      this.read(body, [...ranges, { binding, of }]);
      return;
    }
    const values = constantOf(set, this.machine);
    if (values === undefined || kindOf(heap, values) !== "set") return;
    this.#cases += sizeOf(heap, values);
    for (const value of this.#cases > MAX_CASES ? [] : elementsOf(heap, values)) {
      const body = bodyWith({ kind: "value", value });
      if (body !== undefined) this.read(body, ranges);
    }
  }

  #isName(given: Term, binding: Binding): boolean {
    const term = this.machine.evaluator.resolve(given);
    return is(term, "call") && bindingOf(term) === binding;
  }

  /** Each key must be constant, or range over the domain in its place. A range that is not used might be empty. */
  #keep(path: Path | undefined, innermost: Part, ranges: readonly Range[]): void {
    if (path === undefined) return;
    const rangeOf = (key: Term) => ranges.find(({ binding }) => this.#isName(key, binding));
    const idsOf = (keys: readonly Term[]) => keys.map((key) => rangeOf(key) ?? constantOf(key, this.machine));
    const ids = idsOf(path.keys);
    const isInPlace = ({ of }: Range, at: number): boolean =>
      of.variable === path.variable && of.keys.length === at && idsOf(of.keys).every((id, i) => id === ids[i]);
    const isKnown = ids.every((id, at) => (typeof id === "object" ? isInPlace(id, at) : id !== ANY_KEY));
    if (!isKnown || !ranges.every((range) => ids.includes(range))) return;
    const whole = ids.reduceRight<Part>(
      (inner, id) => (typeof id === "number" ? partWith([[id, inner]], undefined) : partWith([], inner)),
      innermost,
    );
    this.kept.set(path.variable, union(this.kept.get(path.variable) ?? "none", whole));
  }
}

function isDomain(term: Term): term is Term & { readonly expr: ExprNode<"unary"> } {
  return is(term, "unary") && term.expr.operator === "domain";
}
