import type { Declaration } from "../../core.js";
import { armsOf, type Evaluator, is, Level, part, type Term, variableOf } from "../../evaluate/index.js";
import { operatorOf } from "../../evaluate/membership/origins.js";
import { isRecursiveCall } from "../../evaluate/unfold.js";
import type { Machine } from "../machine.js";
import { cheapValueOf } from "./paths.js";

/*
 * Helps hidden-reads.ts to decide whether a variable that a `VIEW` hides can make its own update fail. `h' = h + 1` can
 * if `h` is sometimes a string. `h' = [h EXCEPT ![k] = e]` evaluates `e` only if `h` has the key `k`.
 *
 * TLA+ has no types, but the outermost form of a value often shows its sort. `Shapes` has what these forms show in the
 * text of the assignments. It is unrelated to the `Shape` of tla/lower/, which is guessed from sampled states.
 */

export interface Shapes {
  /** The variables that get values of different sorts. `h + 1` fails after an `h' = "none"`. */
  readonly mixed: ReadonlySet<Declaration>;
  /**
   * The variables that have one constant initial value, and keep its keys: each new value is an `EXCEPT`, or repeats
   * them.
   */
  readonly tables: ReadonlyMap<Declaration, Table>;
}

interface Table {
  readonly initial: Term;
  /** The levels that keep their keys: 2 if each update is like `![p].count = e`. */
  readonly depth: number;
}

const FORMS_OF_SORTS: readonly (readonly string[])[] = [
  ["integer", "+", "-", "-.", "*", "%", "\\div", "Len", "Cardinality"],
  ["boolean", "not", "and", "or", "equal", "unequal", "in", "notIn"],
  ["string", "\\o"],
  ["modelValue"],
  ["set", "union", "intersection", "difference", "filter", "image", ".."],
  ["tuple", "function", "Append", "\\o", "Tail", "SubSeq"],
  ["tuple", "function", "record", ":>", "@@"],
];

export function shapesOf({ evaluator, behaviour, spec }: Machine): Shapes {
  const initial = assignmentsIn(behaviour?.initial ?? [], Level.state, evaluator);
  const later = assignmentsIn(behaviour ? [behaviour.next.term] : [], Level.action, evaluator);
  const isMixed = (variable: Declaration): boolean => {
    const own = [...initial, ...later].filter((each) => each.variable === variable);
    const forms = own.flatMap(({ value }) => (value ? operatorOf(value.expr) : []));
    const known = forms.filter((form) => FORMS_OF_SORTS.some((sort) => sort.includes(form)));
    return !FORMS_OF_SORTS.some((sort) => known.every((form) => sort.includes(form)));
  };
  const fixedDepthOf = (variable: Declaration): number => {
    const [first, second] = initial.filter((each) => each.variable === variable);
    if (first?.value === undefined || second !== undefined || !evaluator.isFixed(first.value)) return 0;
    const keys = keysOf(first.value, evaluator);
    const depthOf = (value: Term): number => {
      if (variableOf(value.expr) === variable) return Number.POSITIVE_INFINITY;
      if (!is(value, "except")) return keys !== undefined && keysOf(value, evaluator) === keys ? 1 : 0;
      const ofWhole = depthOf(evaluator.resolve(part(value, value.expr.function)));
      return Math.min(ofWhole, ...value.expr.updates.map(({ path }) => path.length));
    };
    const own = later.filter((each) => each.variable === variable);
    return own.reduce((least, { value }) => Math.min(least, value ? depthOf(value) : 0), Number.POSITIVE_INFINITY);
  };
  const tables = initial.flatMap(({ variable, value }) => {
    const depth = fixedDepthOf(variable);
    return value && depth > 0 ? [[variable, { initial: value, depth }] as const] : [];
  });
  return { mixed: new Set(spec.variables.filter(isMixed)), tables: new Map(tables) };
}

/** Returns a text for the field names of a record, or for the values of a function's sets if they are constant. */
function keysOf(term: Term, evaluator: Evaluator): string | undefined {
  if (is(term, "record")) return JSON.stringify(term.expr.fields.map(({ name }) => name).sort());
  if (!is(term, "function")) return undefined;
  const sets = term.expr.binders.flatMap(({ names, isTuple, set }) => {
    const value = set && cheapValueOf(part(term, set), evaluator);
    return isTuple ? [value] : names.map(() => value);
  });
  return sets.every((each) => typeof each === "number") ? JSON.stringify(sets) : undefined;
}

interface Assignment {
  readonly variable: Declaration;
  /** Resolved. Undefined for an element of a set that is not written out. */
  readonly value: Term | undefined;
}

export function assignmentsIn(roots: readonly Term[], level: Level, evaluator: Evaluator): readonly Assignment[] {
  const found: Assignment[] = [];
  const { run } = evaluator.plainContext();
  const add = (variable: Declaration, given: Term, isSet: boolean): void => {
    const term = evaluator.resolve(given);
    if (is(term, "if") || is(term, "case")) for (const arm of armsOf(term.expr)) add(variable, part(term, arm), isSet);
    else if (isSet && is(term, "set")) for (const item of term.expr.items) add(variable, part(term, item), false);
    else found.push({ variable, value: isSet ? undefined : term });
  };
  const visit = (term: Term, mayEnter: boolean): boolean => {
    // A term that is not entered may assign anything. So may a recursion, which is entered only once.
    const isOpaque = !mayEnter || (isRecursiveCall(term, run) && evaluator.level(term) >= level);
    for (const variable of isOpaque ? evaluator.uses(term) : []) found.push({ variable, value: undefined });
    if (!is(term, "binary") || !["equal", "in"].includes(term.expr.operator)) return evaluator.level(term) >= level;
    const left = evaluator.resolve(part(term, term.expr.left));
    const isPrimed = is(left, "unary") && left.expr.operator === "prime";
    const variable = variableOf((isPrimed ? evaluator.resolve(part(left, left.expr.operand)) : left).expr);
    if (variable !== undefined && evaluator.level(left) === level)
      add(variable, part(term, term.expr.right), term.expr.operator === "in");
    return false;
  };
  for (const root of roots) evaluator.traverse(root, visit);
  return found;
}
