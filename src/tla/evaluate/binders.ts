import { isStackOverflow } from "../../core/base/limits.js";
import { OutOfWork } from "../../core/base/meter.js";
import type { Binder, Parameter } from "../core.js";
import { NotInScratch, OutOfCredit } from "../values/heap.js";
import {
  brief,
  elementAt,
  explicit,
  forEachBriefly,
  isEnumerable,
  isExplicit,
  isLarge,
  sizeOf,
  tupleLength,
  type Value,
  valueAt,
} from "../values/index.js";
import { FILTERED, TAG } from "../values/nodes.js";
import { fieldOf, mayHaveModelValues, watchedChoice } from "./asymmetry.js";
import { folded, keptTruth, lazy, truth } from "./compile.js";
import { type Cell, type Code, type Context, failing, fault, guarded, located, type Step } from "./context.js";
import { type Binding, part, type Scope, type Term, type TermOf } from "./scope.js";
import { selected } from "./selections.js";
import { ambiguousChoice } from "./symmetry/recursive-folds.js";
import { enumerators } from "./walks/enumerators.js";

/* Loops over the values of binders. As in TLC, the first binder varies fastest. */

export interface Pattern {
  readonly scope: Scope;
  /** Holds the whole value. */
  readonly cell: Cell;
  /** Gives the names the components of the value in `cell`. Undefined if there is only one name. */
  readonly split: (() => void) | undefined;
}

function splitter(cell: Cell, parts: readonly Pattern[], term: Term, { run: { heap } }: Context): () => void {
  return () => {
    const whole = cell.value;
    if (tupleLength(heap, whole) !== parts.length) {
      throw fault("match", term.expr.span, `${brief(heap, whole)} is no tuple with ${parts.length} components`);
    }
    for (let at = 0; at < parts.length; at++) {
      const each = parts[at] as Pattern;
      each.cell.value = valueAt(heap, whole, at);
      each.split?.();
    }
  };
}

export function patternOf({ names, isTuple }: Binder, term: Term, context: Context): Pattern {
  const cells = names.map(() => context.frame.add());
  const scope = term.scope.with(
    names.map((name, at): [Parameter, Binding] => [name, { kind: "cell", cell: cells[at] as Cell }]),
  );
  if (!isTuple) return { scope, cell: cells[0] as Cell, split: undefined };
  const cell = context.frame.add();
  const parts = cells.map((each) => ({ scope, cell: each, split: undefined }));
  return { scope, cell, split: splitter(cell, parts, term, context) };
}

export function patternsOf(binders: readonly Binder[], term: Term, context: Context): Pattern[] {
  let { scope } = term;
  return binders.map((binder) => {
    const pattern = patternOf(binder, { expr: term.expr, scope }, context);
    scope = pattern.scope;
    return pattern;
  });
}

/** The key of a function with several binders is a tuple. */
export function keyPattern(term: TermOf<"function">, context: Context): Pattern {
  const parts = patternsOf(term.expr.binders, term, context);
  const last = parts.at(-1) as Pattern;
  if (parts.length === 1) return last;
  const cell = context.frame.add();
  return { scope: last.scope, cell, split: splitter(cell, parts, term, context) };
}

export function unbounded({ names }: Binder, { expr }: Term): () => never {
  const name = names[0]?.name;
  const instead = expr.kind === "choose" ? ", or give this definition a model value in the configuration" : "";
  return failing("limit", expr.span, `\`${name}\` ranges over no set; write \`${name} \\in S\`${instead}`);
}

/** Compiles a set that is to be enumerated. A small constant is built once. */
export function enumerated(set: Term, context: Context): Code {
  return context.run.analysis.isFixed(set) ? folded(set, context, builtIfSmall, true) : lazy(set, context);
}

function builtIfSmall(set: Term, context: Context): Code {
  const code = lazy(set, context);
  const { run } = context;
  const { heap } = run;
  return guarded(run, set.expr.span, () => {
    const found = code();
    if (isExplicit(heap, found)) return found;
    if (isSmall(found, context)) return explicit(heap, found);
    // Counting has built it. Only that form can leave a scratch heap.
    return (heap.header(found) & TAG) === FILTERED ? (heap.forced.get(found) ?? found) : found;
  });
}

export function isSmall(set: Value, { run: { heap } }: Context): boolean {
  try {
    return isEnumerable(heap, set) && !isLarge(heap, set);
  } catch (error) {
    const isScratchSpoiled = error instanceof NotInScratch || (heap.regions !== undefined && isStackOverflow(error));
    if (error instanceof OutOfCredit || error instanceof OutOfWork || isScratchSpoiled) throw error;
    return false;
  }
}

export function rangeOf(binder: Binder, term: Term, context: Context, compileGuard = truth): Code {
  if (binder.set === undefined) return unbounded(binder, term);
  return selected(binder, term, context, compileGuard) ?? enumerated(part(term, binder.set), context);
}

/** Returns code that runs `body` for each element of a set, until it returns false. */
export function loop(set: Code, { cell, split }: Omit<Pattern, "scope">, body: Step, at: Term, context: Context): Step {
  const { run } = context;
  const { heap } = run;
  const visit = (element: Value): boolean => {
    cell.value = element;
    split?.();
    return body();
  };
  const enumerator = enumerators.get(heap);
  if (enumerator !== undefined) return guarded(run, at.expr.span, () => enumerator.each(set(), at.expr, visit));
  const isSimple = split === undefined && heap.regions === undefined;
  return () => {
    const elements = set();
    try {
      if (!isSimple || !isEnumerable(heap, elements) || !isExplicit(heap, elements))
        return forEachBriefly(heap, elements, visit);
      for (let index = 0, size = sizeOf(heap, elements); index < size; index++) {
        heap.checkCredit();
        cell.value = elementAt(heap, elements, index);
        if (!body()) return false;
      }
      return true;
    } catch (error) {
      throw located(error, run, at.expr.span);
    }
  };
}

/** Compiles nested loops. `body` receives the scope with the bound names. */
export function loops(
  binders: readonly Binder[],
  term: Term,
  context: Context,
  body: (scope: Scope) => Step,
  eachLoop = loop,
  compileGuard = truth,
): Step {
  const patterns = patternsOf(binders, term, context);
  const sets = binders.map((binder) => rangeOf(binder, term, context, compileGuard));
  const cells = binders.length === 1 ? [] : binders.map(() => context.frame.add());
  const all = patterns.reduce(
    (inner, pattern, at) => {
      const cell = cells[at];
      const where = part(term, binders[at]?.set ?? term.expr);
      return eachLoop(cell === undefined ? (sets[at] as Code) : () => cell.value, pattern, inner, where, context);
    },
    body(patterns.at(-1)?.scope ?? term.scope),
  );
  if (cells.length === 0) return all;
  return () => {
    for (let at = 0; at < cells.length; at++) (cells[at] as Cell).value = (sets[at] as Code)();
    return all();
  };
}

/** Takes the least value in TLC's order. `field` is the name of the only field of the result that is used. */
export function choose(term: TermOf<"choose">, context: Context, field?: Value): Code {
  const { binder, body, span } = term.expr;
  const { run } = context;
  const pattern = patternOf(binder, term, context);
  const test = keptTruth({ expr: body, scope: pattern.scope }, context);
  const range = rangeOf(binder, term, context);
  const set = context.frame.add();
  const { cell } = pattern;
  const eachCandidate = (visit: (found: Value) => boolean): Step =>
    loop(
      () => set.value,
      pattern,
      () => !test() || visit(cell.value),
      term,
      context,
    );
  const search = eachCandidate(() => false);
  const partOf = (found: Value): Value => (field === undefined ? found : fieldOf(run.heap, found, field));
  const isAmbiguous = run.watch && watchedChoice(run.heap, run.watch, eachCandidate, partOf);
  const preferred = run.watch && ambiguousChoice(term, context, run.watch, eachCandidate);
  return () => {
    set.value = range();
    if (!search()) {
      const found = cell.value;
      const isOpen = preferred !== undefined && mayHaveModelValues(run.heap, set.value) && isAmbiguous?.();
      return isOpen ? preferred(set.value, found) : found;
    }
    throw fault(
      "the",
      span,
      `\`CHOOSE\` finds no element of ${brief(run.heap, set.value)} that satisfies its condition`,
    );
  };
}
