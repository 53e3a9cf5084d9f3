/* Random expressions that always have a value. Each number is 0, 1 or 2, so it can also index `fun`. */
import { oneOf, type Random } from "../../../support/mutations.js";
import type { Definition, Expression, Key, Operator } from "./tree.js";

/** The names that an expression can use. All stand for numbers, except those of `NOT_NUMBERS`. */
export interface Names {
  readonly readable: readonly string[];
  /** A binder takes one of these that is not readable, because TLA+ forbids shadowing. */
  readonly bindable: readonly string[];
  readonly definitions: readonly Definition[];
}

/** A function, a record, and two Booleans: a variable and a parameter of macros. */
export const NOT_NUMBERS = ["fun", "rec", "flag", "cond"];

export const literal = (value: number | boolean | string): Expression => ({ kind: "literal", value });
export const use = (name: string): Expression => ({ kind: "name", name });
export const select = (from: Expression, key: Key): Expression => ({ kind: "select", from, key });
export const infix = (left: Expression, operator: Operator, right: Expression): Expression => ({
  kind: "infix",
  operator,
  left,
  right,
});
export const times = <T>(count: number, make: (at: number) => T) => Array.from({ length: count }, (_, at) => make(at));
export const reading = <N extends Names>(names: N, ...added: string[]): N => ({
  ...names,
  readable: [...names.readable, ...added],
});

const NUMBERS = infix(literal(0), "..", literal(2));
const wrapped = (value: Expression) => infix(value, "%", literal(3));

export class RandomExpressions {
  #spares = 0;

  constructor(
    private readonly random: Random,
    readonly fields: readonly string[],
  ) {}

  unbound({ bindable, readable }: Names): string {
    const free = bindable.filter((name) => !readable.includes(name));
    return free.length > 0 ? oneOf(this.random, free) : `b${this.#spares++}`;
  }

  /** Returns a value of the type of a variable or parameter. */
  valueFor(name: string, names: Names, depth = this.random(3)): Expression {
    if (name === "rec")
      return { kind: "record", fields: this.fields.map((field) => [field, this.number(names, depth - 1)]) };
    if (name !== "fun") return NOT_NUMBERS.includes(name) ? this.condition(names, depth) : this.number(names, depth);
    const bound = this.unbound(names);
    return { kind: "function", name: bound, domain: NUMBERS, body: this.number(reading(names, bound), depth - 1) };
  }

  keyFor(table: string, names: Names): Key {
    if (table === "fun") return this.number(names, 0);
    const field = oneOf(this.random, this.fields);
    return this.random(5) === 0 ? literal(field) : field;
  }

  number(names: Names, depth = this.random(3)): Expression {
    const { random } = this;
    if (depth <= 0) {
      // The innermost names come last, and are the likeliest to be translated wrongly.
      const numbers = names.readable.filter((name) => !NOT_NUMBERS.includes(name)).slice(-2 * random(3));
      return numbers.length === 0 || random(5) === 0 ? literal(random(3)) : use(oneOf(random, numbers));
    }
    const part = (inner = names) => this.number(inner, depth - 1);
    const [name, table] = [this.unbound(names), oneOf(random, ["fun", "rec"])];
    const from = () => (names.readable.includes(table) ? use(table) : this.valueFor(table, names, depth));
    // The name is not in scope there, but may not be bound again.
    const beside = { ...names, bindable: names.bindable.filter((each) => each !== name) };
    return oneOf<() => Expression>(random, [
      () => wrapped(infix(part(), "+", literal(1))),
      () => wrapped(infix(part(), oneOf(random, ["+", "*"]), part())),
      () => infix(literal(2), "-", part()),
      () => ({ kind: oneOf(random, ["IF", "CASE"]), test: this.condition(names, depth - 1), yes: part(), no: part() }),
      () => select(from(), this.keyFor(table, names)),
      () => {
        const value = wrapped(infix(use("@"), "+", part()));
        return select(
          { kind: "EXCEPT", from: from(), key: this.keyFor(table, names), value },
          this.keyFor(table, names),
        );
      },
      () => ({ kind: "CHOOSE", name, domain: NUMBERS, body: infix(use(name), "=", part(beside)) }),
      () => {
        const parameters = times(random(2), () => this.unbound(beside));
        const definition = { name, parameters, body: part(reading(beside, ...parameters)) };
        if (parameters.length === 0) return { kind: "LET", definition, body: part(reading(names, name)) };
        return { kind: "LET", definition, body: { kind: "apply", name, arguments: [part(beside)] } };
      },
      () => {
        if (names.definitions.length === 0) return part();
        const used = oneOf(random, names.definitions);
        return { kind: "apply", name: used.name, arguments: used.parameters.map(() => part()) };
      },
    ])();
  }

  condition(names: Names, depth = this.random(3)): Expression {
    const { random } = this;
    const flags = names.readable.filter((name) => name === "flag" || name === "cond");
    if (depth <= 0 && flags.length > 0 && random(2) === 0) return use(oneOf(random, flags));
    const comparison = () =>
      infix(this.number(names, depth), oneOf(random, ["=", "#", "#", "<"]), this.number(names, 0));
    if (depth <= 0) return comparison();
    const part = (inner = names) => this.condition(inner, depth - 1);
    const operator = oneOf(random, ["/\\", "\\/"] as const);
    return oneOf<() => Expression>(random, [
      comparison,
      () => infix(part(), operator, part()),
      () => ({ kind: "bullets", operator, items: [part(), part()] }),
      () => infix(this.number(names, 0), "\\in", this.set(names, true, depth)),
      () => this.#binder(oneOf(random, ["\\E", "\\A"]), names, part),
    ])();
  }

  set(names: Names, mayBeEmpty: boolean, depth = this.random(2)): Expression {
    const part = (inner = names) => this.number(inner, depth - 1);
    const name = this.unbound(names);
    const forms: (() => Expression)[] = [
      () => infix(literal(0), "..", part()),
      () => ({ kind: "set", items: [part(), part()] }),
      () => infix(this.set(names, true, depth - 1), "\\cup", { kind: "set", items: [part()] }),
      () => this.#binder("image", names, part),
      () => {
        const domain: Expression = {
          kind: "records",
          fields: this.fields.map((field) => [field, this.set(names, false, 0)]),
        };
        return {
          kind: "image",
          names: [name],
          isTuple: false,
          domain,
          body: select(use(name), this.keyFor("rec", names)),
        };
      },
      () => ({ kind: "filter", name, domain: NUMBERS, body: this.condition(reading(names, name), depth - 1) }),
    ];
    return oneOf(this.random, depth <= 0 ? forms.slice(0, 2) : forms.slice(0, mayBeEmpty ? undefined : -1))();
  }

  #binder(kind: "\\E" | "\\A" | "image", outer: Names, body: (inner: Names) => Expression): Expression {
    const names = [this.unbound(outer)];
    if (this.random(3) === 0) names.push(this.unbound(reading(outer, ...names)));
    const isTuple = names.length > 1 && this.random(2) === 0;
    return { kind, names, isTuple, domain: this.set(outer, false, 0), body: body(reading(outer, ...names)) };
  }
}
