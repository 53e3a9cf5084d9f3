import type { Declaration, Expr, Parameter } from "../../../../tla/core.js";
import { openBodyOf } from "../../../../tla/engine/vacuity/constant-flow.js";
import {
  armsOf,
  childrenOf,
  type Evaluator,
  is,
  Level,
  part,
  type Term,
  type TermOf,
} from "../../../../tla/evaluate/index.js";
import { Meanings } from "./meanings.js";

/* Recognises the spellings of `UNCHANGED`, for all findings and notes. A *place* is a variable, or an entry of one. */

/** The most terms that are looked at. Further assignments count as changes. */
const MAX_TERMS = 500_000;

export type Equation = readonly [Term, Term];

/** What is known before a step. */
export interface Known {
  readonly guards: readonly Equation[];
  /** Defined if the variable still has its initial value. Otherwise, the step is assumed to change no domain. */
  readonly initial?: readonly Equation[];
}

export class KeptValues {
  readonly #meanings: Meanings;
  #terms = 0;

  constructor(private readonly evaluator: Evaluator) {
    this.#meanings = new Meanings(evaluator);
  }

  /** Returns the equations among the unprimed conjuncts of a formula. */
  equationsIn(written: Term): readonly Equation[] {
    if (++this.#terms > MAX_TERMS) return [];
    const term = this.evaluator.resolve(written);
    const { expr } = term;
    if (expr.kind === "and") return expr.items.flatMap((item) => this.equationsIn(part(term, item)));
    if (expr.kind !== "binary" || expr.operator !== "equal" || this.evaluator.level(term) > Level.state) return [];
    return [[part(term, expr.left), part(term, expr.right)]];
  }

  /** Returns the values among which `x' = e` or `x' \in {…}` chooses; undefined for any other formula. */
  valuesOf(term: Term): readonly Term[] | undefined {
    if (!is(term, "binary")) return undefined;
    const right = this.evaluator.resolve(part(term, term.expr.right));
    if (term.expr.operator === "equal") return [right];
    return term.expr.operator === "in" && is(right, "set") ? partsOf(right) : undefined;
  }

  /** True for `x' = x`, `f' = [f EXCEPT ![i] = @]`, `f' = [i \in S |-> f[i]]`, and for `x' = 2` after `x = 2`. */
  isKept(target: Term, value: Term, known: Known): boolean {
    const place = this.#unprimed(target);
    if (!is(place, "tuple") || !is(value, "tuple")) return this.#isValueOf(place, value, known);
    const [places, values] = [partsOf(place), partsOf(value)];
    return places.length === values.length && places.every((each, at) => this.isKept(each, values[at] as Term, known));
  }

  /** Returns the variables that the conjuncts of an action keep whole. */
  variablesKeptBy(written: Term): readonly Declaration[] {
    if (++this.#terms > MAX_TERMS) return [];
    const term = this.evaluator.resolve(written);
    if (is(term, "and")) return partsOf(term).flatMap((item) => this.variablesKeptBy(item));
    if (is(term, "unary") && term.expr.operator === "unchanged")
      return this.#variablesIn(part(term, term.expr.operand));
    if (!is(term, "binary") || term.expr.operator !== "equal") return [];
    const [one, other] = [part(term, term.expr.left), part(term, term.expr.right)];
    const place = this.#unprimed(one);
    return this.#isSame(place, this.#unprimed(other)) ? this.#variablesIn(place) : [];
  }

  #variablesIn(written: Term): readonly Declaration[] {
    const term = this.evaluator.resolve(written);
    if (is(term, "tuple")) return partsOf(term).flatMap((item) => this.#variablesIn(item));
    return is(term, "call") && term.expr.target.kind === "variable" ? [term.expr.target] : [];
  }

  #unprimed(written: Term): Term {
    const term = this.evaluator.resolve(written);
    if (is(term, "apply")) return entryOf(this.#unprimed(part(term, term.expr.function)), part(term, term.expr.key));
    return is(term, "unary") && term.expr.operator === "prime" ? part(term, term.expr.operand) : term;
  }

  #isValueOf(place: Term, written: Term, known: Known): boolean {
    if (++this.#terms > MAX_TERMS) return false;
    const value = this.evaluator.resolve(written);
    const starts = this.#valuesAt(place, known.initial ?? []);
    const constants = starts.filter((start) => this.evaluator.level(start) === Level.constant);
    const equals = [place, ...constants, ...this.#valuesAt(place, known.guards), ...this.#aliasesOf(place, known)];
    if (equals.some((each) => this.#isSame(each, value))) return true;
    if (is(value, "if")) {
      const guards = [...known.guards, ...this.equationsIn(part(value, value.expr.condition))];
      return armsOf(value.expr).every((arm, at) =>
        this.#isValueOf(place, part(value, arm), at === 0 ? { ...known, guards } : known),
      );
    }
    if (is(value, "case")) return armsOf(value.expr).every((arm) => this.#isValueOf(place, part(value, arm), known));
    if (is(value, "except")) {
      const areUpdatesIdle = value.expr.updates.every(({ path, old, value: stored }) => {
        const entry = path.reduce((whole, key) => entryOf(whole, part(value, key)), place);
        return this.#isValueOf(entry, withArgument(part(value, stored), old, entry), known);
      });
      return areUpdatesIdle && this.#isValueOf(place, part(value, value.expr.function), known);
    }
    if (!is(value, "function") && !is(value, "record")) return false;
    if (known.initial !== undefined && !this.#hasDomainOf(place, starts, value)) return false;
    return entriesOf(value).every(([key, entry]) => this.#isValueOf(entryOf(place, key), entry, known));
  }

  /** Returns `f[j]` for `f[i]` after `i = j`. */
  #aliasesOf(place: Term, { guards }: Known): readonly Term[] {
    if (!is(place, "apply")) return [];
    const keys = this.#valuesAt(part(place, place.expr.key), guards);
    return keys.map((key) => entryOf(part(place, place.expr.function), key));
  }

  /** `[i \in S |-> f[i]]` can also remove keys from `f`. */
  #hasDomainOf(place: Term, starts: readonly Term[], value: TermOf<"function"> | TermOf<"record">): boolean {
    if (is(value, "record")) return starts.some((start) => is(start, "record") && fieldsOf(start) === fieldsOf(value));
    const sets = partsOf(value).slice(0, -1);
    const [only, other] = sets.map((set) => this.evaluator.resolve(set));
    const isDomain = only !== undefined && is(only, "unary") && only.expr.operator === "domain";
    if (isDomain && other === undefined && this.#isSame(part(only, only.expr.operand), place)) return true;
    if (sets.some((set) => this.evaluator.level(set) > Level.constant)) return false;
    return starts.some((start) => is(start, "function") && this.#areSame(partsOf(start).slice(0, -1), sets));
  }

  /** Returns what the equations say that a place is. */
  #valuesAt(written: Term, equations: readonly Equation[]): readonly Term[] {
    const place = this.evaluator.resolve(written);
    const found = equations.flatMap(([left, right]) =>
      this.#isSame(left, place) ? [right] : this.#isSame(right, place) ? [left] : [],
    );
    if (is(place, "apply")) {
      for (const whole of this.#valuesAt(part(place, place.expr.function), equations))
        for (const [key, entry] of entriesOf(whole))
          if (is(whole, "function") || this.#isSame(key, part(place, place.expr.key))) found.push(entry);
    }
    return found.map((term) => this.evaluator.resolve(term));
  }

  #isSame(first: Term, second: Term): boolean {
    const [one, other] = [this.evaluator.resolve(first), this.evaluator.resolve(second)];
    if (++this.#terms > MAX_TERMS || one.expr.kind !== other.expr.kind) return false;
    if (is(one, "apply") || is(one, "tuple") || is(one, "set")) return this.#areSame(partsOf(one), partsOf(other));
    return this.#meanings.of(one) === this.#meanings.of(other) && !this.evaluator.hasEffect(one);
  }

  #areSame(terms: readonly Term[], others: readonly Term[]): boolean {
    return terms.length === others.length && terms.every((term, at) => this.#isSame(term, others[at] as Term));
  }
}

function partsOf(term: Term): readonly Term[] {
  return childrenOf(term.expr).map((child) => part(term, child));
}

function fieldsOf({ expr }: TermOf<"record">): string {
  const names = expr.fields.map(({ name }) => name);
  return names.sort().join();
}

/** Returns the keys and values of a record. A function has one entry, whose key is unknown. */
function entriesOf(term: Term): readonly (readonly [key: Term, value: Term])[] {
  const { expr, scope } = term;
  const { span } = expr;
  if (expr.kind === "record")
    return expr.fields.map(({ name, value }) => [part(term, { kind: "string", value: name, span }), part(term, value)]);
  if (expr.kind !== "function") return [];
  const body = openBodyOf({ expr: { ...expr, kind: "forall" }, scope });
  const tupled = (items: Expr[]): Expr => (items.length === 1 ? (items[0] as Expr) : { kind: "tuple", items, span });
  const key = tupled(expr.binders.map(({ names }) => tupled(names.map(useOf))));
  return [[part(body, key), body]];
}

/** Returns `whole[key]`. The two can have different scopes. */
function entryOf(whole: Term, key: Term): Term {
  const { span } = key.expr;
  const name: Parameter = { kind: "parameter", name: "key", arity: 0, span };
  return withArgument(part(whole, { kind: "apply", function: whole.expr, key: useOf(name), span }), name, key);
}

function withArgument({ expr, scope }: Term, name: Parameter, term: Term): Term {
  return { expr, scope: scope.with([[name, { kind: "term", term }]]) };
}

function useOf(target: Parameter): Expr {
  return { kind: "call", target, args: [], span: target.span };
}
