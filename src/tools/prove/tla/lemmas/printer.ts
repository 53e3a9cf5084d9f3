/*
 * Prints a typed expression about a translation as TLA+. Representations flow up from variables and down to literals,
 * because `1` may be a model value, and `none` any of several. No proof trusts the result: it is translated again.
 */

import { present } from "../../../../core/base/present.js";
import { componentsOf, type Type, unwrapped } from "../../../../core/contracts/types.js";
import type { Model } from "../../../../core/language/model.js";
import type { Binder, Expr, ExprNode, Pattern } from "../../../../core/model/expressions.js";
import { itemTypes } from "../../../../core/model/values/value.js";
import { subpatternsOf } from "../../../../core/model/visit.js";
import type { Representation } from "../translate/representation.js";
import { FREE_CHOICE } from "../translate/translation.js";
import { printBuiltin } from "./builtins.js";
import {
  and,
  arithmetic,
  call,
  closed,
  conditional,
  type Formula,
  implies,
  infix,
  list,
  not,
  number,
  or,
  prefix,
  relation,
  TRUE,
  tight,
  unprintable,
  within,
} from "./formula.js";
import { bare, idIn, isError, isNone, sortedArms } from "./trees.js";
import { CUT, contentOf, interval, type Known, keyOf, partsOf, setOf, type Values, withoutOption } from "./values.js";

/** `name \in set`, for the elements that pass `test`. */
interface Bound {
  readonly name: Formula;
  readonly set: Formula;
  readonly test: Formula;
}

const SET_OPERATORS = { union: "\\cup", intersect: "\\cap", difference: "\\", concat: "\\o" } as const;
const LITERALS: readonly Expr["kind"][] = [
  "literal",
  "set",
  "seq",
  "tuple",
  "record",
  "function",
  "entries",
  "interval",
  "if",
];

const head = ({ name, set }: Omit<Bound, "test">): string => `${name.text} \\in ${within("relation", set)}`;
const keys = (key: Formula): string => (key.operator === "<<" ? list(key.operands ?? []) : key.text);

function filtered(bound: Bound, condition = TRUE): Formula {
  const { text } = and(bound.test, condition);
  return text === TRUE.text ? bound.set : closed(`{${head(bound)} : ${text}}`, bound.set.of);
}

export class Printer {
  #bindings = new Map<number, Formula>();
  readonly #bound = new Set<string>();
  /** What the uses of a bound name show. The finder may write a set of three model values as `1..3`. */
  readonly #uses = new Map<string, Representation>();

  constructor(
    private readonly model: Model,
    private readonly values: Values,
    /** The names that no binder may have. */
    private readonly taken: ReadonlySet<string>,
  ) {}

  /** @throws Unprintable */
  lemma(expr: Expr): string {
    this.#print(expr);
    this.#bound.clear();
    const { text } = this.#print(expr);
    return text.includes(CUT) ? unprintable() : text;
  }

  #print(expr: Expr, expected?: Known): Formula {
    const { values, model } = this;
    const print = (part: Expr, of?: Known): Formula => this.#print(part, of);
    switch (expr.kind) {
      case "literal":
        return values.literal(expr.value, expected);
      case "constant": {
        const { name, value } = present(model.constants[expr.index]);
        return values.named(name) ?? this.#inline(value, new Map(), expected);
      }
      case "variable":
        return values.named(present(model.variables[expr.slot]).name) ?? unprintable();
      case "binding": {
        const [value, of] = [this.#bindings.get(expr.binding.number) ?? unprintable(), withoutOption(expected)];
        if (of?.kind === "element") this.#uses.set(value.text, of);
        return value;
      }
      case "check":
        return print(expr.operand, expected);
      case "require":
        return { ...print(expr.operand, expected), defined: undefined };
      case "call": {
        const { name, parameters, body } = present(model.definitions[expr.definition]);
        // These only state a type.
        if (/^as_(type|present)/.test(name))
          return { ...print(present(expr.arguments[0]), expected), defined: undefined };
        const given = parameters.map((each, at) => [each.number, print(present(expr.arguments[at]))] as const);
        return this.#inline(body, new Map(given), expected);
      }
      case "let":
        this.#match(expr.pattern, print(expr.value), expr.value.type);
        return print(expr.body, expected);
      case "not":
        return not(print(expr.operand));
      case "and":
      case "or":
      case "implies":
        return { and, or, implies }[expr.kind](print(expr.left), print(expr.right));
      case "iff":
        return infix("arrow", "<=>", print(expr.left), print(expr.right));
      case "negate":
        return { text: `-${tight(this.#number(expr.operand))}`, level: "signed" };
      case "arithmetic":
        return arithmetic(this.#number(expr.left), expr.operator, this.#number(expr.right));
      case "compare":
        return relation(this.#number(expr.left), expr.operator, this.#number(expr.right));
      case "equal":
      case "member": {
        const test = expr.kind === "equal" ? this.#equal(expr.left, expr.right) : this.#member(expr);
        return expr.negated ? not(test) : test;
      }
      case "subset":
        return infix("relation", "\\subseteq", ...this.#pair(expr.left, expr.right));
      case "union":
      case "intersect":
      case "difference":
      case "concat": {
        const [left, right] = this.#pair(expr.left, expr.right, expected);
        return { ...infix("set", SET_OPERATORS[expr.kind], left, right), of: left.of ?? right.of };
      }
      case "if":
        return this.#cases(
          [
            [print(expr.condition), expr.then],
            [TRUE, expr.else],
          ],
          expected,
        );
      case "match": {
        const subject = print(expr.subject);
        const arms = sortedArms(expr).map(
          ({ pattern, body }) => [this.#match(pattern, subject, expr.subject.type), body] as const,
        );
        const first = bare(present(expr.arms[0]).body);
        // The finder selects an argument by this name, and only after a test of the variant.
        return first.kind === "binding" && /^item\d*$/.test(first.binding.name)
          ? print(first)
          : this.#cases(arms, expected);
      }
      case "quantifier":
        return this.#quantifier(expr);
      case "the": {
        const bound = present(this.#bind([expr.binder])[0]);
        const isFree = expr.binder.patterns.some(
          (each) => each.kind === "binding" && each.binding.name === FREE_CHOICE,
        );
        return closed(
          `(CHOOSE ${head(bound)} : ${and(bound.test, isFree ? TRUE : print(expr.body)).text})`,
          bound.name.of,
        );
      }
      case "fold":
        return this.#fold(expr);
      case "builtin":
        return printBuiltin(expr, expected, { values, print, fresh: (wish) => this.#fresh(wish) });
      default:
        return this.#collection(expr, withoutOption(expected));
    }
  }

  /** Prints what builds a compound value, or selects a part of one. */
  #collection(expr: Expr, expected: Known): Formula {
    const { values } = this;
    const print = (part: Expr, of?: Known): Formula => this.#print(part, of);
    const content = contentOf(expected);
    switch (expr.kind) {
      case "variant":
        return values.variant(idIn(expr.type, expr.variant), (at, of) => print(present(expr.arguments[at]), of));
      case "record": {
        const fields = expr.fields.map((value, at) => {
          const { name, of } = values.field(idIn(expr.type, at), expected);
          return `${name} |-> ${print(value, of).text}`;
        });
        return closed(`[${fields.join(", ")}]`, expected);
      }
      case "tuple": {
        const operands = expr.items.map((item, at) => print(item, partsOf(expected)[at]));
        return { ...closed(`<<${list(operands)}>>`, expected), operator: "<<", operands };
      }
      case "set":
      case "seq": {
        const items = expr.elements.map((each) => print(each, content));
        return closed(expr.kind === "set" ? `{${list(items)}}` : `<<${list(items)}>>`, expected ?? setOf(items[0]?.of));
      }
      case "interval":
        return content?.kind === "element"
          ? closed(content.sort, expected)
          : interval(print(expr.low), print(expr.high));
      case "domain":
        return values.domain(expr.of, content, this.model.source.slice(expr.span));
      case "filter":
        return filtered(present(this.#bind([expr.binder])[0]), print(expr.predicate));
      case "map":
      case "function": {
        if (expr.kind === "function" && expected?.kind === "map" && isNone(expr.body)) return closed("<<>>");
        const bounds = this.#bind(expr.binders);
        const heads = bounds.map((each) => head({ ...each, set: filtered(each) }));
        const body = print(expr.kind === "map" ? expr.element : expr.body, content);
        if (body.defined) return unprintable();
        if (expr.kind === "function") return closed(`[${heads.join(", ")} |-> ${body.text}]`, expected);
        if (bounds.length === 1 && bounds[0]?.name.text === body.text)
          return { ...filtered(bounds[0]), of: setOf(body.of) };
        const last = closed(`{${within("relation", body)} : ${heads.pop()}}`);
        const all = heads.reduceRight((inner, each) => prefix("UNION", closed(`{${inner.text} : ${each}}`)), last);
        return { ...all, of: setOf(body.of) };
      }
      case "apply":
      case "element":
      case "withKey":
      case "withElement": {
        const target = print(expr.target);
        const [key, of] = [print("key" in expr ? expr.key : expr.index, keyOf(target.of)), contentOf(target.of)];
        if ("value" in expr)
          return closed(`[${tight(target)} EXCEPT ![${keys(key)}] = ${print(expr.value, of).text}]`, target.of);
        const [value, map] = [closed(`${tight(target)}[${keys(key)}]`, of), withoutOption(target.of)];
        if (map?.kind !== "map") return value;
        const box: Known = { kind: "record", fields: [{ id: "v", name: "", of: map.of }] };
        return { ...value, of: map.isBoxed ? box : of, defined: relation(key, "\\in", prefix("DOMAIN", target)) };
      }
      case "entries":
        return expr.entries.length === 0 && !expr.base ? closed("<<>>") : unprintable();
      case "field":
        return this.#field(print(expr.target), idIn(expr.target.type, expr.field));
      case "withField": {
        const target = print(expr.target);
        const { name, of } = values.field(idIn(expr.target.type, expr.field), target.of);
        return closed(`[${tight(target)} EXCEPT !.${name} = ${print(expr.value, of).text}]`, target.of);
      }
      default:
        return unprintable();
    }
  }

  #inline(body: Expr, bindings: Map<number, Formula>, expected: Known): Formula {
    const outer = this.#bindings;
    this.#bindings = bindings;
    const formula = this.#print(body, expected);
    this.#bindings = outer;
    return formula;
  }

  #number(expr: Expr): Formula {
    const formula = this.#print(expr);
    return withoutOption(formula.of)?.kind === "element" || expr.type.kind === "tuple" ? unprintable() : formula;
  }

  #field(record: Formula, id: string): Formula {
    const { name, of } = this.values.field(id, record.of);
    return closed(name === "" ? tight(record) : `${tight(record)}.${name}`, of);
  }

  /** Prints two expressions of one representation. */
  #pair(left: Expr, right: Expr, expected?: Known): [Formula, Formula] {
    const isSwapped = LITERALS.includes(bare(left).kind) && !LITERALS.includes(bare(right).kind);
    const first = this.#print(isSwapped ? right : left, expected);
    const second = this.#print(isSwapped ? left : right, first.of ?? expected);
    if (second.of?.kind === "element") this.#uses.set(first.text, second.of);
    return isSwapped ? [second, first] : [first, second];
  }

  #isNone(value: Formula): Formula {
    return value.defined ? not(value.defined) : relation(value, "=", this.values.literal(null, value.of));
  }

  #equal(left: Expr, right: Expr): Formula {
    if (isNone(left) || isNone(right)) return this.#isNone(this.#print(isNone(left) ? right : left));
    const [one, other] = this.#pair(left, right);
    const same = and(one.defined ?? TRUE, other.defined ?? TRUE, relation(one, "=", other));
    return one.defined && other.defined ? or(and(not(one.defined), not(other.defined)), same) : same;
  }

  #member({ element, set }: ExprNode<"member">): Formula {
    const early = LITERALS.includes(bare(set).kind) ? this.#print(element) : undefined;
    const all = this.#print(set, setOf(early?.of));
    const value = early ?? this.#print(element, contentOf(all.of));
    return and(value.defined ?? TRUE, relation(value, "\\in", all));
  }

  /** Leaves out the cases that end in an error. The last one needs no test. */
  #cases(all: readonly (readonly [test: Formula, body: Expr])[], expected: Known): Formula {
    const [[test, body] = unprintable(), ...rest] = all.filter(([, each]) => !isError(each));
    const value = this.#print(body, expected);
    if (rest.length === 0) return value;
    const of = expected ?? value.of;
    if (of?.kind !== "option" && rest.every(([, each]) => isNone(each))) return { ...value, defined: test };
    return conditional(test, value, this.#cases(rest, of));
  }

  #quantifier({ quantifier, binders, body }: ExprNode<"quantifier">): Formula {
    const [symbol, join] = quantifier === "forall" ? (["\\A", implies] as const) : (["\\E", and] as const);
    return this.#bind(binders).reduceRight((inner, bound): Formula => {
      return { text: `${symbol} ${head(bound)} : ${join(bound.test, inner).text}`, level: "open" };
    }, this.#print(body));
  }

  /** Returns the operands of a sum. A count in a sequence has a fold over each item alone, if that matches. */
  #sides(step: Expr): readonly Formula[] {
    if (step.kind === "arithmetic" && step.operator === "+") return [this.#print(step.left), this.#print(step.right)];
    if (step.kind !== "fold" || step.binder.set.kind !== "filter") return [];
    const { binder, predicate } = step.binder.set;
    const [item, second] = binder.set.kind === "set" ? binder.set.elements : [];
    const adds = bare(step.body);
    const isCount = adds.kind === "arithmetic" && adds.operator === "+" && adds.left.kind === "literal";
    if (item === undefined || second !== undefined || !isCount) return [];
    this.#match(present(binder.patterns[0]), this.#print(item), item.type);
    return [this.#print(step.initial), conditional(this.#print(predicate), this.#print(adds.left), number(0))];
  }

  /** A sum of ones and zeros is a `Cardinality`. */
  #fold({ accumulator, initial, binder, body }: ExprNode<"fold">): Formula {
    const [start, bound, step] = [this.#print(initial), present(this.#bind([binder])[0]), bare(body)];
    const total = closed(this.#fresh("sum"), start.of);
    this.#bindings.set(accumulator.number, total);
    const [summand, other] = this.#sides(step).filter(({ text }) => text !== total.text);
    if (summand !== undefined && other === undefined) {
      const [test, one, zero] = (summand.operator === "IF" && summand.operands) || [TRUE, summand, number(0)];
      const count = call("Cardinality", filtered(bound, test));
      if (one?.text === "1" && zero?.text === "0") return start.text === "0" ? count : arithmetic(start, "+", count);
    }
    return call(
      "FoldSet",
      closed(`LAMBDA ${list([bound.name, total])} : ${this.#print(body).text}`),
      start,
      filtered(bound),
    );
  }

  #bind(binders: readonly Binder[]): readonly Bound[] {
    return binders.flatMap(({ patterns, set }) =>
      patterns.map((pattern) =>
        this.#bindOne(this.#fresh(pattern.kind === "binding" ? pattern.binding.name : "m"), pattern, set),
      ),
    );
  }

  #bindOne(name: string, pattern: Pattern, over: Expr): Bound {
    let bound: Bound;
    if (over.kind === "filter") {
      const inner = this.#bindOne(name, present(over.binder.patterns[0]), over.binder.set);
      bound = { ...inner, test: and(inner.test, this.#print(over.predicate)) };
    } else {
      const set = this.#print(over, setOf(this.#uses.get(name)));
      bound = { name: closed(name, contentOf(set.of)), set, test: TRUE };
    }
    this.#match(pattern, bound.name, componentsOf(unwrapped(over.type))[0] ?? unprintable());
    return bound;
  }

  /** Binds the names of a pattern to parts of the value, and returns the test. */
  #match(pattern: Pattern, value: Formula, type: Type): Formula {
    if (pattern.kind === "binding") this.#bindings.set(pattern.binding.number, value);
    if (pattern.kind === "binding" || pattern.kind === "wildcard") return TRUE;
    if (pattern.kind === "literal")
      return pattern.value === null
        ? this.#isNone(value)
        : relation(value, "=", this.values.literal(pattern.value, value.of));
    const index = pattern.kind === "variant" ? pattern.variant : 0;
    const variant = pattern.kind === "variant" ? this.values.matchVariant(idIn(type, index), value) : undefined;
    const partAt = (at: number): Formula => {
      if (pattern.kind === "record") return this.#field(value, idIn(type, at));
      const parts = variant?.parts ?? (value.operator === "<<" ? value.operands : undefined);
      return parts?.[at] ?? closed(`${tight(value)}[${at + 1}]`, partsOf(withoutOption(value.of))[at]);
    };
    const types = itemTypes(unwrapped(type), index);
    const tests = [...subpatternsOf(pattern)].map(([at, each]) => this.#match(each, partAt(at), present(types[at])));
    return and(type.kind === "option" ? not(this.#isNone(value)) : TRUE, variant?.test ?? TRUE, ...tests);
  }

  /** TLA+ allows no name to hide another, so each binder of a lemma gets its own. */
  #fresh(wish: string): string {
    const letter = /[a-z]/i.exec(wish)?.[0] ?? "x";
    const isFree = (name: string): boolean => !this.taken.has(name) && !this.#bound.has(name);
    let name = [letter, ...(["ijk", "mn", "pqrst", "uvwxyz", "QRS"].find((row) => row.includes(letter)) ?? "")].find(
      isFree,
    );
    for (let count = 2; name === undefined; count++) name = [letter + count].find(isFree);
    this.#bound.add(name);
    return name;
  }
}
