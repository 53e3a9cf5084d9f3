import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import { TOO_LARGE, Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Type } from "../../../core/contracts/types.js";
import type { Binding, Expr } from "../../../core/model/expressions.js";
import { BOOL, readBinding } from "../../../core/model/terms.js";
import { balanced } from "./conditions.js";
import { ALWAYS, literal, type Node } from "./nodes.js";

/* Writes nodes as IR. A shared node gets a `let` at the innermost node that contains all its uses. */

/** Further names are kept in memory. V8 needs 16 bytes for each local in each block: 600 MB for 1,400 names. */
const MAX_LOCAL_NAMES = 100;

/** A `let` statement of the IR. */
export interface Let {
  readonly kind: "let";
  readonly span: Span;
  readonly pattern: { readonly kind: "binding"; readonly binding: Binding };
  readonly value: Expr;
}

/** The nodes that have a name. */
export type Names = Map<Node, Binding>;

/** A node in the tree of dominators. */
interface Owner {
  parent: Owner | undefined;
  depth: number;
  uses: number;
  /** The shared nodes that it names, each before its operands. */
  readonly shared: Node[];
}

export function typeOf({ low, high }: Pick<Node, "low" | "high">): Type {
  return low > high ? BOOL : { kind: "range", low, high };
}

export class Writer {
  /** The numbers of bindings and of expressions so far. */
  bindings = 0;
  size = 0;
  #owners = new Map<Node, Owner>();

  constructor(
    readonly span: Span,
    private readonly maxSize = Number.POSITIVE_INFINITY,
  ) {}

  expression(root: Node, names: Names = new Map()): Expr {
    return present(this.roots([root], names).exprs[0]);
  }

  /** Nodes that several roots share become `lets`, which must run first, and enter `names`. */
  roots(roots: readonly Node[], names: Names): { readonly lets: Let[]; readonly exprs: Expr[] } {
    const top = newOwner();
    this.#owners = ownersOf(roots, names, top);
    const lets = this.#lets(top, names);
    return { lets, exprs: roots.map((root) => this.#write(root, names)) };
  }

  /** Gives an expression a new name. `others` counts the names that are in use, if it is a condition or a number. */
  bind(value: Expr, others = 0): Let {
    const isStored = others >= MAX_LOCAL_NAMES;
    const binding = { number: this.bindings, name: `t${this.bindings++}`, type: value.type, isStored };
    return { kind: "let", span: this.span, pattern: { kind: "binding", binding }, value };
  }

  #lets({ shared }: Owner, names: Names): Let[] {
    return [...shared].reverse().map((node) => {
      const statement = this.bind(this.#write(node, names), names.size);
      names.set(node, statement.pattern.binding);
      return statement;
    });
  }

  #write(node: Node, names: Names): Expr {
    if (++this.size > this.maxSize) throw new Unsupported(TOO_LARGE, undefined);
    const binding = names.get(node);
    if (binding !== undefined) return readBinding(binding, this.span);
    const owner = this.#owners.get(node);
    if (owner === undefined || owner.shared.length === 0) return this.#operation(node, names);
    const lets = this.#lets(owner, names);
    const inner = this.#operation(node, names);
    for (const shared of owner.shared) names.delete(shared);
    return lets.reduceRight((body: Expr, statement) => ({ ...statement, type: inner.type, body }), inner);
  }

  #operation(node: Node, names: Names): Expr {
    const { span } = this;
    const { operation, slot } = node;
    if (operation === "among") return this.#among(node, names);
    const type = typeOf(node);
    const [left, right, third] = node.operands.map((operand) => this.#write(operand, names)) as [Expr, Expr, Expr];
    switch (operation) {
      case "truth":
        return { kind: "literal", type, span, value: node === ALWAYS };
      case "literal":
        return { kind: "literal", type, span, value: node.low };
      case "cell":
        return { kind: "variable", type, span, slot };
      case "nextCell":
        return { kind: "prime", type, span, operand: { kind: "variable", type, span, slot } };
      case "not":
        return { kind: "not", type, span, operand: left };
      case "and":
      case "or":
      case "iff":
        return { kind: operation, type, span, left, right };
      case "equal":
        return { kind: "equal", type, span, negated: false, left, right };
      case "less":
        return { kind: "compare", type, span, operator: "<", left, right };
      case "if":
        return { kind: "if", type, span, condition: left, then: right, else: third };
      case "greatest":
        return { kind: "builtin", type, span, name: "greatest", arguments: [left, right] };
      default:
        return { kind: "arithmetic", type, span, operator: operation, left, right };
    }
  }

  #among(node: Node, names: Names): Expr {
    const [type, span] = [BOOL, this.span];
    const { isNegated, ranges } = comparisonsOf(node);
    const compare = ([operator, number]: Comparison): Expr => {
      const [left, right] = [this.#write(node.first, names), this.#write(literal(number), names)];
      if (operator === "=") return { kind: "equal", type, span, negated: false, left, right };
      return { kind: "compare", type, span, operator, left, right };
    };
    const join = (kind: "and" | "or", parts: Expr[]): Expr =>
      balanced(parts, (left, right): Expr => ({ kind, type, span, left, right }));
    const tests = ranges.map((range) => join("and", range.map(compare)));
    const operand = join("or", tests);
    return isNegated ? { kind: "not", type, span, operand } : operand;
  }
}

type Comparison = readonly ["=" | "<=" | ">=", number];

/** An `among` as a disjunction of conjunctions. */
interface Comparisons {
  readonly isNegated: boolean;
  readonly ranges: readonly (readonly Comparison[])[];
  readonly size: number;
}

const comparisons = new WeakMap<Node, Comparisons>();

function comparisonsOf(test: Node): Comparisons {
  return comparisons.getOrInsertComputed(test, () => {
    const [plain, negated] = [rangesOf(test, false), rangesOf(test, true)];
    return negated.size < plain.size ? negated : plain;
  });
}

function rangesOf({ first: subject, mask }: Node, isNegated: boolean): Comparisons {
  const digits = (isNegated ? subject.mask ^ mask : mask).toString(2);
  const ranges = Array.from(digits.matchAll(/1+/g), ({ 0: ones, index }): Comparison[] => {
    const high = subject.low + digits.length - 1 - index;
    const low = high - ones.length + 1;
    if (low === high) return [["=", low]];
    const from: Comparison[] = low > subject.low ? [[">=", low]] : [];
    return high < subject.high ? [...from, ["<=", high]] : from;
  });
  return { isNegated, ranges, size: ranges.flat().length };
}

function repeatsOperand(node: Node): boolean {
  return node.operation === "among" && comparisonsOf(node).size > 1;
}

/** True if a name would save nothing. */
function isCheap(node: Node): boolean {
  if (node.operation === "not") return isCheap(node.first);
  if (!node.isCondition) return node.operands.length === 0;
  return node.operands.every(({ operands }) => operands.length === 0) && !repeatsOperand(node);
}

function newOwner(): Owner {
  return { parent: undefined, depth: 0, uses: 0, shared: [] };
}

function ownersOf(roots: readonly Node[], names: Names, top: Owner): Map<Node, Owner> {
  const owners = new Map<Node, Owner>();
  const visit = (node: Node): void => {
    if (owners.has(node) || names.has(node) || isCheap(node)) return;
    for (const operand of node.operands) visit(operand);
    owners.set(node, newOwner());
  };
  const use = (node: Node, user: Owner): void => {
    const owner = owners.get(node);
    if (owner === undefined) return;
    owner.uses += 1;
    owner.parent = commonOwner(owner.parent ?? user, user);
  };
  for (const root of roots) visit(root);
  for (const root of roots) use(root, top);
  for (const [node, owner] of [...owners].reverse()) {
    const parent = present(owner.parent);
    owner.depth = parent.depth + 1;
    if (owner.uses > 1) parent.shared.push(node);
    for (const operand of node.operands) use(operand, owner);
    if (repeatsOperand(node)) use(node.first, owner);
  }
  return owners;
}

function commonOwner(one: Owner, other: Owner): Owner {
  let [a, b] = [one, other];
  while (a !== b) {
    if (a.depth > b.depth) a = present(a.parent);
    else b = present(b.parent);
  }
  return a;
}
