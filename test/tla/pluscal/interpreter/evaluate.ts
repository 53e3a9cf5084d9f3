import { present } from "../../../../src/core/base/present.js";
import type { Expression, Key, Operator } from "./tree.js";

/** An array is a set, and a table is a record or a function. */
export type Value = number | boolean | string | Value[] | Table;
export type Table = { readonly [key: string]: Value };

/** An argument of a macro keeps the scope of its call, and is evaluated at each use. So no binder captures it. */
export type Meaning =
  { value: Value } | { argument: Expression; scope: Scope } | { operator: (values: Value[]) => Value };

/** The names that hide variables. */
export type Scope = Readonly<Record<string, Meaning>>;

export function bind(scope: Scope, names: readonly string[], values: readonly Value[]): Scope {
  return { ...scope, ...Object.fromEntries(names.map((name, at) => [name, { value: present(values[at]) }])) };
}

const OPERATORS: Record<Operator, (left: Value, right: Value) => Value> = {
  "+": (a, b) => Number(a) + Number(b),
  "-": (a, b) => Number(a) - Number(b),
  "*": (a, b) => Number(a) * Number(b),
  "%": (a, b) => Number(a) % Number(b),
  "=": (a, b) => a === b,
  "#": (a, b) => a !== b,
  "<": (a, b) => a < b,
  "/\\": (a, b) => a && b,
  "\\/": (a, b) => a || b,
  "..": (a, b) => Array.from({ length: Number(b) - Number(a) + 1 }, (_, at) => Number(a) + at),
  "\\in": (a, b) => (b as Value[]).includes(a),
  "\\cup": (a, b) => [...new Set([a, b].flat())],
};

export function product<T>(factors: readonly T[][]): T[][] {
  return factors.reduce<T[][]>((rows, items) => rows.flatMap((row) => items.map((item) => [...row, item])), [[]]);
}

export function keyOf(key: Key, scope: Scope, variables: Table): string {
  return typeof key === "string" ? key : String(evaluate(key, scope, variables));
}

export function evaluate(node: Expression, scope: Scope, variables: Table): Value {
  const of = (part: Expression, inner = scope) => evaluate(part, inner, variables);
  const elements = (part: Expression) => of(part) as Value[];
  switch (node.kind) {
    case "literal":
      return node.value;
    case "name":
    case "apply": {
      const meaning = scope[node.name];
      if (meaning === undefined) return present(variables[node.name]);
      if ("value" in meaning) return meaning.value;
      if ("argument" in meaning) return of(meaning.argument, meaning.scope);
      return meaning.operator(node.kind === "apply" ? node.arguments.map((each) => of(each)) : []);
    }
    case "infix":
      return OPERATORS[node.operator](of(node.left), of(node.right));
    case "bullets":
      return node.items.map((item) => of(item)).reduce(OPERATORS[node.operator]);
    case "IF":
    case "CASE":
      return of(of(node.test) ? node.yes : node.no);
    case "set":
      return [...new Set(node.items.map((item) => of(item)))];
    case "record":
      return Object.fromEntries(node.fields.map(([field, value]) => [field, of(value)]));
    case "records": {
      const entries = node.fields.map(([field, set]) => elements(set).map((value) => [field, value] as const));
      return product(entries).map((row) => Object.fromEntries(row));
    }
    case "select":
      return present((of(node.from) as Table)[keyOf(node.key, scope, variables)]);
    case "EXCEPT": {
      const [table, key] = [of(node.from) as Table, keyOf(node.key, scope, variables)];
      return { ...table, [key]: of(node.value, bind(scope, ["@"], [present(table[key])])) };
    }
    case "\\E":
    case "\\A":
    case "image": {
      const rows = product(node.names.map(() => elements(node.domain)));
      const values = rows.map((row) => of(node.body, bind(scope, node.names, row)));
      if (node.kind === "image") return [...new Set(values)];
      return node.kind === "\\E" ? values.includes(true) : !values.includes(false);
    }
    case "CHOOSE":
    case "filter":
    case "function": {
      const at = (value: Value) => of(node.body, bind(scope, [node.name], [value]));
      const domain = elements(node.domain);
      if (node.kind === "function") return Object.fromEntries(domain.map((key) => [key, at(key)]));
      return node.kind === "filter" ? domain.filter(at) : present(domain.find(at));
    }
    case "LET": {
      const { name, parameters, body } = node.definition;
      return of(node.body, { ...scope, [name]: { operator: (values) => of(body, bind(scope, parameters, values)) } });
    }
  }
}
