import { suggest } from "../../../base/suggest.js";
import type { Expr, ExprNode, Spec } from "../../core.js";
import { bodyOf, childrenOf, reachedFrom } from "../../evaluate/index.js";

type Literal = ExprNode<"string">;

/** The native operators whose result can be any string. */
const FORMATTING = /ToString$|^ToJson|^TLCGet|^Trace$/;

/** Knows which strings can occur in a state: those that `Init` and `Next` name, or can build. */
export class StateStrings {
  readonly #values = new Set<string>();
  readonly #fields = new Set<string>();
  readonly #natives = new Set<string>();
  readonly #isOpen: boolean;

  constructor({ specification, init, next, input }: Spec) {
    const exprs = reachedFrom([specification, init, next].flatMap((each) => each?.expr ?? []));
    for (const expr of exprs) {
      if (expr.kind === "string") this.#values.add(expr.value);
      if (expr.kind === "native") this.#natives.add(expr.name);
      if ("fields" in expr) for (const { name } of expr.fields) this.#fields.add(name);
    }
    this.#isOpen = input.data !== undefined || [...this.#natives].some((name) => FORMATTING.test(name));
  }

  /** Returns the literals that a claim only compares with other values, none of which can be equal. */
  absentIn(claim: Expr): ReadonlyMap<string, Literal> {
    const { compared, others } = stringsIn(claim);
    const natives = new Set(this.#natives);
    const known = [...this.#values, ...this.#fields];
    for (const expr of others) {
      if (expr.kind === "string") known.push(expr.value);
      if (expr.kind === "native") natives.add(expr.name);
      if ("fields" in expr) known.push(...expr.fields.map(({ name }) => name));
    }
    if (this.#isOpen || [...natives].some((name) => FORMATTING.test(name))) return new Map();
    const absent = compared.filter(({ value }) => !mayBuild(value, known, natives));
    return new Map(absent.map((literal) => [literal.value, literal]));
  }

  similarTo(text: string): string | undefined {
    return suggest(text, this.#values);
  }
}

/** Separates the operands `"a"` of `x = "a"`, `"a" \in S` and `x \in {"a"}` from all other expressions. */
function stringsIn(root: Expr): { readonly compared: readonly Literal[]; readonly others: ReadonlySet<Expr> } {
  const compared: Literal[] = [];
  const others = new Set([root]);
  const addOperand = (operand: Expr): void => {
    const literal = withoutNames(operand);
    if (literal.kind === "string") compared.push(literal);
    else others.add(operand);
  };
  for (const expr of others) {
    if (expr.kind === "binary" && ["equal", "unequal", "in", "notIn"].includes(expr.operator)) {
      const set = withoutNames(expr.right);
      const isListed = set.kind === "set" && (expr.operator === "in" || expr.operator === "notIn");
      for (const operand of [expr.left, ...(isListed ? set.items : [expr.right])]) addOperand(operand);
    } else for (const inner of [...childrenOf(expr), bodyOf(expr) ?? expr]) others.add(inner);
  }
  return { compared, others };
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
