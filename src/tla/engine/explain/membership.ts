import { buildersAt } from "../../builders.js";
import type { Expr, ExprNode } from "../../core.js";
import { type Evaluator, part, type Term } from "../../evaluate/index.js";
import {
  apply,
  brief,
  domainOf,
  elementsOf,
  explicit,
  fromString,
  kindOf,
  setOf,
  toDatum,
  tupleLength,
  type Value,
  valuesOf,
} from "../../values/index.js";
import { unfolded } from "../terms.js";
import { attempt, type Parts, truthOf, valueIn } from "./parts.js";

/* Finds the innermost part of a value that is outside a set like `[S -> [a : Seq(T)]]`, by the text of that set. */

/** A value, with an expression that selects it. */
interface Place {
  readonly text: string;
  readonly value: Value;
}

/** Explains a false `x \in S` or `x \subseteq S`. Returns false if the value as a whole is the reason. */
export function explainMembership(parts: Parts, term: Term, { operator, left, right }: ExprNode<"binary">): boolean {
  const { evaluator } = parts;
  const value = valueIn(evaluator, part(term, left));
  if (value === undefined) return false;
  const search = new Search(parts);
  const [place, set] = [{ text: parts.textOf(part(term, left)), value }, part(term, right)];
  return attempt(() => (operator === "in" ? search.inside(place, set) : search.amongElements(place, set))) ?? false;
}

class Search {
  readonly #evaluator: Evaluator;

  constructor(readonly parts: Parts) {
    this.#evaluator = parts.evaluator;
  }

  /** Reports the part of a value that keeps it out of a set. Returns false if it has none. */
  inside(place: Place, given: Term): boolean {
    const { heap } = this.#evaluator;
    const { text, value } = place;
    const set = unfolded(this.#evaluator, given);
    const { expr } = set;
    if (expr.kind === "unary" && expr.operator === "subsets") return this.amongElements(place, part(set, expr.operand));
    if (kindOf(heap, value) !== "function") return false;
    const at = (key: Value): Place => ({ text: `${text}[${brief(heap, key)}]`, value: apply(heap, value, key) });
    const keys = elementsOf(heap, domainOf(heap, value));
    if (expr.kind === "binary" && expr.operator === "functionSet") {
      const domain = part(set, expr.left);
      if (valueIn(this.#evaluator, domain) === domainOf(heap, value))
        return keys.some((key) => this.#report(at(key), part(set, expr.right)));
      this.#addDomain(place);
      this.parts.add(domain);
      return true;
    }
    if (expr.kind === "recordSet") {
      const names = expr.fields.map(({ name }) => fromString(heap, name));
      if (setOf(heap, names) !== domainOf(heap, value)) {
        this.#addDomain(place);
        this.parts.addValue("the set of required fields", toDatum(heap, setOf(heap, names)));
        return true;
      }
      return expr.fields.some(({ name, value: of }) =>
        this.#report({ ...at(fromString(heap, name)), text: `${text}.${name}` }, part(set, of)),
      );
    }
    if (tupleLength(heap, value) < 0) return false;
    const items = itemSetsOf(expr, valuesOf(heap, value).length);
    return items.some((of, index) => this.#report(at(keys[index] as Value), part(set, of)));
  }

  amongElements({ text, value }: Place, set: Term): boolean {
    const { heap } = this.#evaluator;
    if (kindOf(heap, value) !== "set") return false;
    const wrong = elementsOf(heap, explicit(heap, value)).find((element) => !this.#contains(set, element));
    if (wrong === undefined) return false;
    const name = `e${"_".repeat(this.parts.list.filter((part) => part.text.includes(", an element of ")).length)}`;
    this.parts.addValue(`${name}, an element of ${text},`, toDatum(heap, wrong));
    const place = { text: name, value: wrong };
    if (!this.inside(place, set)) this.#addTest(place, set);
    return true;
  }

  /** Returns false if the value is in the set. */
  #report(place: Place, set: Term): boolean {
    if (this.#contains(set, place.value)) return false;
    if (this.inside(place, set)) return true;
    this.#addTest(place, set);
    this.parts.addValue(place.text, toDatum(this.#evaluator.heap, place.value));
    return true;
  }

  #addTest({ text }: Place, set: Term): void {
    this.parts.addValue(`${text} \\in ${this.parts.textOf(set)}`, false);
  }

  #addDomain({ text, value }: Place): void {
    const { heap } = this.#evaluator;
    this.parts.addValue(`DOMAIN ${text}`, toDatum(heap, domainOf(heap, value)));
  }

  /** Tests membership as the spec does, so the set is not enumerated. */
  #contains({ expr, scope }: Term, value: Value): boolean {
    const { parameter, use, binary } = buildersAt(expr.span);
    const target = parameter("element");
    const test = binary(use(target), "in", expr);
    return truthOf(this.#evaluator, { expr: test, scope: scope.with([[target, { kind: "value", value }]]) }) === true;
  }
}

/** Returns the set for each item of a sequence; none if the set is no product and no `Seq`. */
function itemSetsOf(set: Expr, length: number): readonly Expr[] {
  if (set.kind === "product") return set.items.length === length ? set.items : [];
  const of = set.kind === "native" && set.name === "Seq" ? set.args[0] : undefined;
  return of === undefined ? [] : Array.from({ length }, () => of);
}
