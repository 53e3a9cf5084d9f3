import { present } from "../../../core/base/present.js";
import { MAX_LISTED } from "../concrete/large-numbers.js";
import type { Assignment, Unknown } from "../encode/system.js";
import { type FunctionSymbol, isNode, nodeCount, type Scalar, type Term, type TermNode } from "../terms/term.js";

/*
 * Evaluates terms in one state, and enumerates the choices of a step. An unknown without a value is a choice. It gets
 * a value when it is first read, so the choices on a branch that is not taken cost nothing.
 */

/** The work is used up, or a number has more than 53 bits. */
class OutOfReach extends RangeError {}

/** Undefined while the value depends on a quantified variable that has none yet. */
type Known = Scalar | undefined;

const BOOLEANS = [false, true];

export class Evaluator {
  /** The number of nodes evaluated so far. */
  work = 0;
  /** True if a quantifier has been tried on some of its values only. The result may then be wrong. */
  hasGuessed = false;
  #hasSkippedChoices = false;
  #limit = Number.POSITIVE_INFINITY;
  readonly #ofState = new Map<TermNode, Scalar>();
  readonly #ofBranch = new Map<TermNode | string, Scalar>();
  #ofInstance = new Map<TermNode, Known>();
  readonly #bound = new Map<TermNode, Known>();
  /** The choices of the current branch, in the order in which they are read. */
  #decisions: { readonly values: readonly Scalar[]; at: number }[] = [];
  #decided = 0;
  #nodes = 0;
  #readsOfChoices = 0;

  /** @param integers the values to try where there are too many */
  constructor(
    readonly assignment: Assignment,
    readonly integers: readonly number[],
  ) {}

  /** Calls `visit` for each value of the choices that it reads. Returns false if values were left out. */
  eachBranch(maxWork: number, visit: () => void): boolean {
    [this.#limit, this.#decisions, this.#hasSkippedChoices] = [this.work + maxWork, [], false];
    this.#bound.clear();
    this.#nodes = nodeCount();
    try {
      do {
        this.#ofBranch.clear();
        this.#decided = 0;
        visit();
      } while (this.#advance());
    } catch (error) {
      if (error instanceof RangeError) return false;
      throw error;
    }
    return !this.#hasSkippedChoices;
  }

  /** True if choices are found that satisfy all conditions. */
  hasBranchWith(conditions: readonly Term[], maxWork: number): boolean {
    let isFound = false;
    this.eachBranch(maxWork, () => {
      isFound = conditions.every(this.evaluate);
      if (isFound) this.#decisions = [];
    });
    return isFound;
  }

  /** The work includes an estimate for the caller, which may have built the term for this call. */
  readonly evaluate = (term: Term): Scalar => {
    this.#spend(10 * (1 + nodeCount() - this.#nodes));
    this.#nodes = nodeCount();
    return present(this.#value(term));
  };

  #count(member: NonNullable<FunctionSymbol["member"]>, operands: readonly Term[]): number | undefined {
    let count = 0;
    for (let element = Number(operands[0]); element <= Number(operands[1]); element++) {
      this.#spend(5);
      const share = this.#value(member(operands, element));
      if (share === undefined) return undefined;
      count = exact(count + Number(share));
    }
    this.#nodes = nodeCount();
    return count;
  }

  #spend(work: number): void {
    this.work += work;
    if (this.work > this.#limit) throw new OutOfReach();
  }

  #advance(): boolean {
    for (let last = this.#decisions.at(-1); last !== undefined; last = this.#decisions.at(-1)) {
      if (++last.at < last.values.length) return true;
      this.#decisions.pop();
    }
    return false;
  }

  #value(term: Term): Known {
    if (!isNode(term)) return term;
    if (term.operator === "bound") return this.#bound.get(term);
    if (term.loose.length > 0) {
      const known = this.#ofInstance;
      if (!known.has(term)) known.set(term, this.#compute(term));
      return known.get(term);
    }
    const fixed = this.#ofState.get(term);
    if (fixed !== undefined) return fixed;
    const [chosen, reads] = [this.#ofBranch.get(term), this.#readsOfChoices];
    if (chosen !== undefined) this.#readsOfChoices += 1;
    const value = chosen ?? present(this.#compute(term));
    (reads === this.#readsOfChoices ? this.#ofState : this.#ofBranch).set(term, value);
    return value;
  }

  #compute(node: TermNode): Known {
    this.#spend(1);
    const { operator, operands } = node;
    switch (operator) {
      case "variable":
        return this.#read(node, []);
      case "and":
      case "or":
        return this.#junction(operands, operator === "or");
      case "ite": {
        const condition = this.#value(present(operands[0]));
        return condition === undefined ? undefined : this.#value(present(operands[condition ? 1 : 2]));
      }
      case "forall":
        return node.loose.every((each) => this.#bound.get(each) !== undefined) ? this.#forall(node, 1) : undefined;
      default: {
        const values = operands.map((operand) => this.#value(operand));
        if (!values.every((value) => value !== undefined)) return undefined;
        const counted = node.symbol?.member ?? node.symbol?.summand;
        if (counted) return this.#count(counted, values as Term[]);
        return node.symbol === undefined ? operate(operator, values) : this.#read(node.symbol, values);
      }
    }
  }

  #junction(operands: readonly Term[], decisive: boolean): Known {
    let result: Known = !decisive;
    for (const operand of operands) {
      const value = this.#value(operand);
      if (value === decisive) return decisive;
      if (value === undefined) result = undefined;
    }
    return result;
  }

  /** Binds the variables from a position on. The body is tried after each, because it may not need the others. */
  #forall(node: TermNode, position: number): boolean {
    const [body, variable] = [present(node.operands[0]), node.operands[position] as TermNode];
    const outer = this.#ofInstance;
    const holds = this.#valuesOf(variable).every((value) => {
      this.#bound.set(variable, value);
      this.#ofInstance = new Map();
      return this.#value(body) ?? this.#forall(node, position + 1);
    });
    this.#bound.delete(variable);
    this.#ofInstance = outer;
    if (holds && !isListed(variable)) this.hasGuessed = true;
    return holds;
  }

  #read(unknown: Unknown, keys: readonly Scalar[]): Scalar {
    const given = this.assignment.get(unknown);
    if (given !== undefined) return given(keys);
    this.#readsOfChoices += 1;
    const name = `${unknown.id} ${keys}`;
    return this.#ofBranch.getOrInsertComputed(name, () => this.#decide(unknown));
  }

  #decide(choice: Unknown): Scalar {
    if (!isListed(choice)) this.#hasSkippedChoices = true;
    this.#decisions[this.#decided] ??= { values: this.#valuesOf(choice), at: 0 };
    const { values, at } = present(this.#decisions[this.#decided++]);
    return present(values[at]);
  }

  #valuesOf(unknown: Unknown): readonly Scalar[] {
    const { sort, low, high } = unknown;
    if (sort === "Bool") return BOOLEANS;
    if (isListed(unknown)) return Array.from({ length: high - low + 1 }, (_, at) => low + at);
    return [...this.integers.filter((value) => low < value && value < high), ...[low, high].filter(Number.isFinite)];
  }
}

function isListed({ sort, low, high }: Unknown): boolean {
  return sort === "Bool" || high - low < 8 * MAX_LISTED;
}

function operate(operator: TermNode["operator"], values: readonly Scalar[]): Scalar {
  const [a, b] = [Number(values[0]), Number(values[1])];
  switch (operator) {
    case "not":
      return a === 0;
    case "=":
      return a === b;
    case "<=":
      return a <= b;
    case "+":
      return exact(a + b);
    case "-":
      return exact(a - b);
    case "*":
      return exact(a * b);
    case "mod":
      return b === 0 ? 0 : remainder(a, b);
    case "div":
      return b === 0 ? 0 : exact(exact(a - remainder(a, b)) / b);
    default:
      throw new Error(`internal error: the value of ${operator}`);
  }
}

function remainder(a: number, b: number): number {
  return (a % b) + (a % b < 0 ? Math.abs(b) : 0);
}

function exact(value: number): number {
  if (!Number.isSafeInteger(value)) throw new OutOfReach();
  return value + 0;
}
