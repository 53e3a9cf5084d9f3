import { suggest } from "../../../../core/base/suggest.js";
import type { Expr, ExprNode, Parameter, Spec } from "../../../../tla/core.js";
import { bodyOf, childrenOf, reachedBy, reachedFrom } from "../../../../tla/evaluate/index.js";

type Literal = ExprNode<"string">;

/** The native operators whose result can be any string. */
const FORMATTING = /ToString$|^ToJson|^TLCGet|^Trace$/;
const MIN_ABBREVIATION = 3;

/** Knows which strings can occur in a state: those that `Init` and `Next` name, or can build. */
export class StateStrings {
  readonly #exprs: readonly Expr[];
  readonly #values: ReadonlySet<string>;
  readonly #isOpen: boolean;

  constructor({ specification, init, next, input }: Spec) {
    this.#exprs = reachedBy([specification, init, next]);
    this.#values = new Set(this.#exprs.flatMap((expr) => (expr.kind === "string" ? expr.value : [])));
    this.#isOpen = input.data !== undefined;
  }

  /** Returns the literals that a claim only compares with other values, none of which can be equal. */
  absentIn(claim: Expr): ReadonlyMap<string, Literal> {
    const { compared, others } = stringsIn(claim);
    const natives = new Set<string>();
    const known: string[] = [];
    for (const expr of [...this.#exprs, ...others]) {
      if (expr.kind === "string") known.push(expr.value);
      if (expr.kind === "native") natives.add(expr.name);
      if ("fields" in expr) known.push(...expr.fields.map(({ name }) => name));
    }
    if (this.#isOpen || [...natives].some((name) => FORMATTING.test(name))) return new Map();
    const absent = compared.filter(({ value }) => !mayBuild(value, known, natives));
    return new Map(absent.map((literal) => [literal.value, literal]));
  }

  similarTo(text: string): string | undefined {
    const isShortFor = (short: string, long: string): boolean =>
      short.length >= MIN_ABBREVIATION && long.toLowerCase().startsWith(short.toLowerCase());
    const isRelated = (each: string): boolean => isShortFor(each, text) || isShortFor(text, each);
    return suggest(text, this.#values) ?? [...this.#values].find(isRelated);
  }
}

/** Lists the strings in parts of a claim, with those that the claim passes to their parameters. */
export function stringsReachedFrom(parts: readonly Expr[], claim: Expr): readonly string[] {
  const passed = argumentsIn(claim);
  const exprs = new Set(reachedFrom(parts));
  const own = new Set([...exprs].flatMap(parametersOf));
  for (const expr of exprs) {
    const isOuter = expr.kind === "call" && expr.target.kind === "parameter" && !own.has(expr.target);
    if (isOuter) for (const inner of reachedFrom(passed.get(expr.target) ?? [])) exprs.add(inner);
  }
  return [...exprs].flatMap((expr) => (expr.kind === "string" ? expr.value : []));
}

/** Returns the items of a tuple, or the values of a record. */
export function componentsOf(expr: Expr): readonly Expr[] {
  return expr.kind === "tuple" || expr.kind === "record" ? childrenOf(expr) : [];
}

/**
 * Separates the operands `"a"` of `x = "a"`, `"a" \in S` and `x \in {"a"}` from all other expressions. An operand may
 * be in a tuple or record, and may come through parameters.
 */
function stringsIn(root: Expr): { readonly compared: readonly Literal[]; readonly others: ReadonlySet<Expr> } {
  const passed = argumentsIn(root);
  const passedTo = (expr: Expr) => (expr.kind === "call" ? passed.get(expr.target) : undefined);
  const operands = new Set<Expr>();
  const others = new Set([root]);
  const addOperand = (given: Expr): void => {
    const operand = withoutNames(given);
    if (operands.has(operand)) return;
    operands.add(operand);
    const isName = operand.kind === "call" && operand.args.length === 0;
    const inner = isName ? (passedTo(operand) ?? []) : componentsOf(operand);
    if (inner.length === 0 && operand.kind !== "string") others.add(operand);
    for (const each of inner) addOperand(each);
  };
  for (const expr of others) {
    if (expr.kind === "binary" && ["equal", "unequal", "in", "notIn"].includes(expr.operator)) {
      const set = withoutNames(expr.right);
      const isListed = set.kind === "set" && (expr.operator === "in" || expr.operator === "notIn");
      for (const operand of [expr.left, ...(isListed ? set.items : [expr.right])]) addOperand(operand);
    } else {
      const children = parametersOf(expr).length > 0 ? [] : childrenOf(expr);
      for (const inner of [...children, ...(passedTo(expr) ?? []), bodyOf(expr) ?? expr]) others.add(inner);
    }
  }
  return { compared: [...operands].filter((each) => each.kind === "string"), others };
}

/** Returns the parameters of the definition that an expression calls. */
function parametersOf(expr: Expr): readonly Parameter[] {
  return expr.kind === "call" && expr.target.kind === "definition" ? expr.target.parameters : [];
}

/** Returns all arguments that each parameter of a definition gets. */
function argumentsIn(root: Expr): ReadonlyMap<unknown, readonly Expr[]> {
  const passed = new Map<Parameter, Expr[]>();
  for (const expr of reachedFrom([root]))
    for (const [at, parameter] of parametersOf(expr).entries())
      passed.getOrInsert(parameter, []).push(...childrenOf(expr).slice(at, at + 1));
  return passed;
}

const MAX_NAMES = 8;

function withoutNames(expr: Expr, depth = 0): Expr {
  const isName = expr.kind === "call" && expr.args.length === 0 && depth < MAX_NAMES;
  const body = isName ? bodyOf(expr) : undefined;
  return body === undefined ? expr : withoutNames(body, depth + 1);
}

function mayBuild(text: string, known: readonly string[], natives: ReadonlySet<string>): boolean {
  if (known.includes(text)) return true;
  if (natives.has("SubSeq") && known.some((each) => each.includes(text))) return true;
  if (natives.has("Tail") && known.some((each) => each.endsWith(text))) return true;
  const pieces = natives.has("\\o") ? known.filter((each) => each !== "") : [];
  return pieces.some((each) => text.startsWith(each)) && pieces.some((each) => text.endsWith(each));
}
