import type { Declaration, Definition, Expr, Name } from "../../core.js";
import { bindersOf, childrenOf, reachedFrom } from "../../evaluate/index.js";

/*
 * Guesses small values for constants, by a rough inference of types. Expressions that must have the same sort are
 * unified, and the first evidence about a sort wins. A constant without any evidence becomes a model value.
 */

interface Sort {
  same?: Sort;
  kind?: "number" | "boolean" | "string" | "set" | "function" | undefined;
  /** Of the elements of a set, or the values of a function. */
  inner?: Sort | undefined;
}

const ARITHMETIC = /^([-+*%^]|-\.|\\div)$/;
const ORDER = /^([<>]|<=|=<|>=|\\leq|\\geq|\.\.)$/;

function find(sort: Sort): Sort {
  let root = sort;
  while (root.same !== undefined) root = root.same;
  return root;
}

function unify(one: Sort, other: Sort): void {
  const [kept, merged] = [find(one), find(other)];
  if (kept === merged || (kept.kind && merged.kind && kept.kind !== merged.kind)) return;
  merged.same = kept;
  kept.kind ??= merged.kind;
  kept.inner ??= merged.inner;
  if (kept.inner && merged.inner) unify(kept.inner, merged.inner);
}

function inferSorts(roots: readonly Expr[], isOwn: (definition: Definition) => boolean): (name: Name) => Sort {
  const sorts = new Map<Expr | Name, Sort>();
  const of = (node: Expr | Name): Sort => {
    const key = node.kind === "call" && node.args.length === 0 ? node.target : node;
    return find(sorts.getOrInsert(key, {}));
  };
  const mark = (kind: Sort["kind"], nodes: readonly Expr[], inner?: Sort): void => {
    for (const node of nodes) unify(of(node), { kind, inner: inner ?? {} });
  };
  for (const expr of reachedFrom(roots)) {
    const parts = childrenOf(expr);
    const form = "operator" in expr ? expr.operator : expr.kind;
    for (const { names, set, isTuple } of bindersOf(expr))
      if (set && names[0]) mark("set", [set], isTuple ? {} : of(names[0]));
    if (/^(and|or|not|implies|equivalent)$/.test(form)) mark("boolean", parts);
    else if (/^(union|intersection|difference)$/.test(form)) mark("set", [expr, ...parts], {});
    else if (/^(product|recordSet|functionSet|unionAll|subsets)$/.test(form)) mark("set", parts);
    else if (form === "subsetEq") mark("set", parts, {});
    if (expr.kind === "integer") mark("number", [expr]);
    else if (expr.kind === "builtinSet") mark("set", [expr], { kind: expr.of });
    else if (expr.kind === "boolean") mark("boolean", [expr]);
    else if (expr.kind === "if") mark("boolean", [expr.condition]);
    else if (expr.kind === "apply" && expr.key.kind !== "string") mark("function", [expr.function], of(expr));
    else if (expr.kind === "function") mark("function", [expr], of(expr.body));
    else if (expr.kind === "unary" && form === "subsets") mark("set", [expr], of(expr.operand));
    else if (expr.kind === "unary" && form === "prime") unify(of(expr), of(expr.operand));
    else if (expr.kind === "binary" && form === "notIn") mark("set", [expr.right]);
    else if (expr.kind === "binary" && form === "in") mark("set", [expr.right], of(expr.left));
    else if (expr.kind === "binary" && /equal$/.test(form)) unify(of(expr.left), of(expr.right));
    else if (expr.kind === "instance")
      for (const each of expr.instance.substitutions) unify(of(each.declaration), of(each.expr));
    else if (expr.kind === "call" && expr.target.kind === "definition") {
      const { name, body, parameters } = expr.target;
      if (ARITHMETIC.test(name)) mark("number", [expr, ...parts]);
      if (ORDER.test(name)) mark("number", parts);
      if (/^(Nat|Int|\.\.)$/.test(name)) mark("set", [expr], { kind: "number" });
      if (/^(Cardinality|IsFiniteSet|Seq|Permutations)$/.test(name)) mark("set", parts);
      if (/^(Cardinality|Len)$/.test(name)) mark("number", [expr]);
      if (!isOwn(expr.target)) continue;
      unify(of(expr), of(body));
      for (const [at, part] of parts.entries()) unify(of(parameters[at] ?? part), of(part));
    }
  }
  return of;
}

/** Names of values that have to differ from all others, whatever they are compared with. */
const ABSENT = /^(defaultInitValue|[Nn](ull|il|one)|NULL|NIL|NONE|No(t?[A-Z_](?!f)|body|thing)\w*|Undef\w*)$/;

/** Returns the values to try for each constant, the best first. An operator or a function has none. */
export function guessValues(
  constants: readonly Declaration[],
  assumptions: readonly Expr[],
  definitions: readonly Expr[],
  isOwn: (definition: Definition) => boolean,
): ReadonlyMap<Declaration, readonly string[]> {
  const sortOf = inferSorts([...assumptions, ...definitions], isOwn);
  const elementOf = (sort: Sort): Sort | undefined => (sort.kind === "set" ? find(sort.inner ?? {}) : undefined);
  const setWith = (sort: Sort | undefined) => sort && constants.find((each) => elementOf(sortOf(each)) === sort);
  const membersOf = (set: Declaration): readonly string[] => {
    const isUnique = constants.every((each) => each === set || each.name[0] !== set.name[0]);
    const stem = set.name.slice(0, isUnique ? 1 : undefined).toLowerCase();
    const kind = elementOf(sortOf(set))?.kind;
    return [1, 2, 3, 4].map((at) => (kind === "number" ? `${at}` : kind === "string" ? `"${stem}${at}"` : stem + at));
  };
  const setsOf = (members: readonly string[]) =>
    [2, 3, 1, 4, 0].map((size) => `{${members.slice(0, size).join(", ")}}`);
  const valuesOf = (constant: Declaration): readonly string[] => {
    const { name, arity } = constant;
    const sort = sortOf(constant);
    const assumed = assumptions.flatMap((each) => (namesIn(each).has(constant) ? [...reachedFrom([each])] : []));
    const numbers = assumed.flatMap((each) => (each.kind === "integer" ? [each.value, each.value + 1] : []));
    const strings = assumed.flatMap((each) => (each.kind === "string" ? JSON.stringify(each.value) : []));
    const element = elementOf(sort);
    if (arity > 0) return [];
    if (ABSENT.test(name)) return [name, "0"];
    if (sort.kind === "function") return [];
    if (sort.kind === "boolean") return ["TRUE", "FALSE"];
    if (element?.kind === "set") {
      // Quorums: any two of them intersect.
      const [one, two] = membersOf(setWith(elementOf(element)) ?? constant);
      return [`{{${one}, ${two}}}`, `{{${one}}, {${two}}}`];
    }
    if (element?.kind === "number") return [...setsOf(membersOf(constant)), "{0, 1}"];
    if (element) return [...setsOf(membersOf(constant)), ...setsOf(membersOf(setWith(element) ?? constant))];
    if (sort.kind === "number") return [2, 3, 1, ...numbers, 4, 0].map(String);
    const set = setWith(sort);
    return [name, ...strings, ...(set ? membersOf(set).slice(0, 2) : []), "2", `"${name}"`];
  };
  return new Map(constants.map((each) => [each, [...new Set(valuesOf(each))]]));
}

/** Returns the names that an expression uses, also through definitions. */
export function namesIn(expr: Expr): ReadonlySet<Name> {
  return new Set([...reachedFrom([expr])].flatMap((each) => (each.kind === "call" ? each.target : [])));
}
