import type { Declaration } from "../../core.js";
import { type Evaluator, expressionsOf, is, Level, part, reachedFrom, type Term } from "../../evaluate/index.js";
import { itemsOf } from "../../library/operands.js";
import { toInteger, tupleLength, type Value } from "../../values/index.js";
import { attempt, valueIn } from "../explain/parts.js";
import { oneLine } from "../explain/text.js";
import type { Machine } from "../machine.js";
import { constantCases, unfolded } from "../terms.js";

/** The most cases of a quantifier in which cursors are sought, as in `\E n \in Node : … Logs[n][at[n]] …`. */
const MAX_CASES = 64;

/** A look-up by which a spec may follow a log: `Log[at]`, `Log[at']`, `Log[TLCGet("level")]` or `Head(rest)`. */
export interface Cursor {
  /** A constant sequence that comes from a file. */
  readonly log: Term;
  readonly records: readonly Value[];
  readonly variables: ReadonlySet<Declaration>;
  /** The index as written. */
  readonly text: string;
  /** True if the index is that of the next state, which is taken to be 1 more. */
  readonly isPrimed: boolean;
  /** Returns the index in the state that is loaded; `NaN` after an error. */
  index(): number;
}

export class Cursors {
  readonly #evaluator: Evaluator;
  /** The variables whose initial value comes from a file. */
  readonly #queues = new Map<unknown, Term>();
  readonly #records = new Map<Value, readonly Value[]>();
  readonly #known = new Map<string, Cursor>();

  constructor({ evaluator, behaviour }: Machine) {
    this.#evaluator = evaluator;
    for (const root of behaviour?.initial ?? [])
      evaluator.traverse(root, (term) => {
        if (!is(term, "binary") || term.expr.operator !== "equal") return evaluator.dependsOnData(term);
        const [{ expr }, right] = [unfolded(evaluator, part(term, term.expr.left)), part(term, term.expr.right)];
        if (expr.kind === "call" && this.#sequenceOf(right) !== undefined) this.#queues.set(expr.target, right);
        return false;
      });
  }

  /** Returns the cursors in a term, once for each use. */
  in(root: Term, isPrimed = false, hasCases = false): Cursor[] {
    const evaluator = this.#evaluator;
    const found: Cursor[] = [];
    evaluator.traverse(root, (term) => {
      if (evaluator.isClosed(term) || (this.#queues.size === 0 && !evaluator.dependsOnData(term))) return false;
      const operand = primedIn(term);
      const isSplit = hasCases && is(term, "exists") && !evaluator.hasBoundNames(term);
      const cases = isSplit ? constantCases(evaluator, term, MAX_CASES) : undefined;
      const own = operand ? this.in(operand, true) : cases?.flatMap((each) => this.in(each.term, isPrimed));
      const cursor = this.#cursorOf(term, isPrimed);
      if (cursor !== undefined) found.push(cursor);
      for (const each of own ?? []) found.push(each);
      return own === undefined && cursor === undefined;
    });
    return found;
  }

  #cursorOf(term: Term, isInPrime: boolean): Cursor | undefined {
    const evaluator = this.#evaluator;
    const { expr } = term;
    const isHead = expr.kind === "native" && expr.name === "Head";
    const [from, at] = isHead ? expr.args : expr.kind === "apply" ? [expr.function, expr.key] : [];
    if (from === undefined || evaluator.hasBoundNames(term)) return undefined;
    const written = unfolded(evaluator, part(term, at ?? from));
    const key = primedIn(written) ?? written;
    const log = isHead ? is(key, "call") && this.#queues.get(key.expr.target) : part(term, from);
    if (!log || evaluator.level(key) > Level.state || evaluator.dependsOnData(key)) return undefined;
    const sequence = this.#sequenceOf(log);
    if (sequence === undefined) return undefined;
    const isPrimed = isInPrime || key !== written;
    const text = oneLine(evaluator, key.expr).replaceAll(" ", "") + (isPrimed ? "'" : "");
    const bound = evaluator.freeNames(key).map(({ use }) => evaluator.isClosed(use) && valueIn(evaluator, use));
    return this.#known.getOrInsertComputed(`${sequence} ${text} ${bound.filter((each) => each !== false)}`, () => {
      const { heap } = evaluator;
      const records = this.#records.getOrInsertComputed(sequence, () => itemsOf(heap, sequence));
      const value = evaluator.value(key);
      const read = () => (isHead ? records.length + 1 - tupleLength(heap, value()) : toInteger(heap, value()));
      const index = () => (attempt(read) ?? Number.NaN) + Number(isPrimed);
      return { log, records, variables: evaluator.uses(key), text, isPrimed, index };
    });
  }

  #sequenceOf(term: Term): Value | undefined {
    const evaluator = this.#evaluator;
    const value = evaluator.isClosed(term) && evaluator.dependsOnData(term) ? valueIn(evaluator, term) : undefined;
    return value !== undefined && (attempt(() => tupleLength(evaluator.heap, value)) ?? 0) > 0 ? value : undefined;
  }
}

function primedIn(term: Term): Term | undefined {
  return is(term, "unary") && term.expr.operator === "prime" ? part(term, term.expr.operand) : undefined;
}

/** Drops the cursors that only look back or ahead: those of a log and a variable that are used less, or come first. */
export function mainCursors(uses: readonly Cursor[]): Cursor[] {
  const counts = new Map<Cursor, number>();
  for (const use of uses) counts.set(use, (counts.get(use) ?? 0) + 1);
  const sorted = [...counts].sort(([one, a], [other, b]) => b - a || other.index() - one.index()).map(([each]) => each);
  const isRival = (one: Cursor, other: Cursor): boolean =>
    one.records === other.records && one.variables.isSubsetOf(other.variables);
  return sorted.filter((cursor) => sorted.find((each) => isRival(each, cursor))?.text === cursor.text);
}

/** True if the text of the spec moves a cursor only by additions or `Tail`. The index of a table has other values. */
export function isCounter({ spec }: Evaluator, { variables }: Cursor): boolean {
  const moves = expressionsOf(spec).flatMap((expr) => {
    if (expr.kind !== "binary" || expr.left.kind !== "unary" || expr.left.operator !== "prime") return [];
    const { operand } = expr.left;
    if (operand.kind !== "call" || operand.target.kind !== "variable" || !variables.has(operand.target)) return [];
    return [...reachedFrom([expr.right])].flatMap((each) => (each.kind === "native" ? each.name : []));
  });
  return variables.size === 0 || (moves.length > 0 && moves.every((name) => ["+", "Tail", "Len"].includes(name)));
}
