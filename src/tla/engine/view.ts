import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { catchFault, EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Named } from "../core.js";
import { Evaluator, part, type Term } from "../evaluate/index.js";
import { compare, FALSE, isStorable, modelValue, TRUE, tupleOf, UNSET, type Value, valueAt } from "../values/index.js";
import type { Machine } from "./machine.js";
import { constantHooks, Orbits, watchOf } from "./orbits.js";
import { RecentRows } from "./recent-rows.js";
import { compileKeys, type Nesting } from "./tuple-keys.js";
import { compileEventTest, mayHaveEvents } from "./view-events.js";

/*
 * Under SYMMETRY, a key stands for the set of the views of all images of a state. Nearly every view commutes with the
 * permutations: View(π s) = π View(s). That set is then the orbit of one value, and the key is its least image.
 *
 * A view that names or orders the permuted values may not commute. After such an event, it is evaluated in all images.
 * If it does not commute there, the key lists the whole set. Its least element would not do: with the view `n[a]`, a
 * step of `a` would seem to change nothing as long as `n[b]` is less.
 */

/** The model value at the start of such a list. No configuration can name it, so no view is equal to a list. */
const LIST_MARK = "(views of all images)";
/** The index in the list of a Boolean: true if the view has an error in some image. The views follow it. */
const HAS_ERROR = 1;

/** Bounds the work on definitions that are recursive, or use each other many times. */
const MAX_UNFOLDED = 1000;

export interface View {
  /** Returns the view of a state, or the key of its orbit. */
  readonly keyOf: (state: Int32Array) => Value;
  /** True if the state has to be in `Machine.now`. */
  readonly isEvaluated: boolean;
}

/** Without a `VIEW`, the view is the tuple of all variables. */
export function compileView(machine: Machine, orbits: Orbits | undefined): View {
  const commuting = compileCommutingView(machine, orbits);
  const { heap, watch } = machine;
  const group = orbits ?? (watch && Orbits.of(machine));
  const listViews = group && compileViewLists(machine, group);
  if (listViews === undefined) return commuting;
  const keyOf = (state: Int32Array): Value => {
    const events = watch?.events ?? 0;
    const cause = watch?.cause;
    // This evaluation has the errors and the effects of the view.
    const key = commuting.keyOf(state);
    const list = listViews(state);
    // All images have one key, so the events of the view are not those of the step. But an error has to be found.
    if (watch !== undefined && (list === undefined || valueAt(heap, list, HAS_ERROR) === FALSE)) {
      watch.events = events;
      watch.cause = cause;
    }
    return orbits === undefined ? key : (list ?? key);
  };
  return { keyOf, isEvaluated: true };
}

/** False if the text shows that no key of an orbit is a list of views. */
export function mayListViews(machine: Machine): boolean {
  const { spec, evaluator } = machine;
  if (spec.view === undefined) return false;
  const orbits = Orbits.of(machine);
  return orbits !== undefined && mayHaveEvents(evaluator, orbits, evaluator.term(spec.view.expr));
}

/** Returns the key of a state's orbit, or undefined if the view commutes with the permutations in that state. */
export type ListViews = (state: Int32Array) => Value | undefined;

/** Returns undefined unless `mayListViews`. */
export function compileViewLists(machine: Machine, orbits: Orbits): ListViews | undefined {
  const { spec, heap, evaluator, effects } = machine;
  const { view, variables } = spec;
  if (view === undefined || !mayListViews(machine)) return undefined;
  const watch = watchOf(orbits);
  const watched = new Evaluator(spec, heap, { hooks: constantHooks, seed: machine.options.seed, watch });
  const { leaves } = split(watched, watched.term(view.expr));
  const suspects = leaves.filter(({ term }) => mayHaveEvents(watched, orbits, term));
  const eventTests = suspects.map(({ term }) => compileEventTest(watched, watch, term));
  const whole = evaluator.term(view.expr);
  const code = compileLeaf(machine, view, whole);
  const hasEffect = evaluator.hasEffect(whole);
  const mark = modelValue(heap, LIST_MARK);
  const least = new Int32Array(variables.length);
  const recent = new RecentRows(least.length + 1, isSwitchedOff("view-lists") ? 0 : heap.cacheBytes);
  // The mark alone means that the view commutes.
  const evaluate = (): Value => {
    const views = viewsOfImages(machine, orbits, code, least);
    const [own = UNSET] = views;
    if (own !== UNSET && views.every((each, at) => each === orbits.image(own, at))) return mark;
    const distinct = [...new Set(views)].filter((each) => each !== UNSET);
    distinct.sort((one, other) => compare(heap, one, other));
    return tupleOf(heap, [mark, views.includes(UNSET) ? TRUE : FALSE, ...distinct]);
  };
  return (state) => {
    if (!eventTests.some((hasEvent) => hasEvent(state))) return undefined;
    const entry = recent.find(orbits.least(state, least), 0, least.length);
    const { words } = recent;
    if (words[entry] === UNSET || hasEffect) words[entry] = effects.aside(evaluate);
    return words[entry] === mark ? undefined : words[entry];
  };
}

/** Returns a view for each permutation. `UNSET` stands for an error, since an image need not be reachable. */
function viewsOfImages({ now }: Machine, orbits: Orbits, code: () => Value, state: Int32Array): readonly Value[] {
  const saved = now.slice();
  try {
    return orbits.group.map((_, permutation) => {
      for (let at = 0; at < now.length; at++) now[at] = orbits.image(state[at] as Value, permutation);
      return catchFault(code, () => UNSET);
    });
  } finally {
    now.set(saved);
  }
}

function compileCommutingView(machine: Machine, orbits: Orbits | undefined): View {
  const { spec, evaluator } = machine;
  const { view, variables } = spec;
  if (view === undefined) {
    const keys = compileKeys(machine, Array.from({ length: variables.length }), orbits);
    return { keyOf: keys, isEvaluated: false };
  }
  const whole = evaluator.term(view.expr);
  const { nesting, leaves } = split(evaluator, whole);
  if (nesting === undefined || evaluator.hasEffect(whole)) {
    const code = compileLeaf(machine, view, whole);
    return { keyOf: orbits === undefined ? code : () => orbits.leastOf(code()), isEvaluated: true };
  }
  const keys = compileKeys(machine, nesting, orbits);
  const places = Int32Array.from(leaves, ({ variable }) => variable);
  const codes = leaves.map(({ term, variable }) => (variable < 0 ? compileLeaf(machine, view, term) : undefined));
  const values = new Int32Array(leaves.length);
  const keyOf = (state: Int32Array): Value => {
    for (let at = 0; at < values.length; at++) {
      const place = places[at] as number;
      values[at] = place < 0 ? (codes[at] as () => Value)() : (state[place] as Value);
    }
    return keys(values);
  };
  return { keyOf, isEvaluated: places.includes(-1) };
}

/** A part of a view: the index of a variable, or another term. */
export type Leaf = number | Term;

/** Returns the parts of a view that are no tuples. Two views are equal just if all these parts are. */
export function leavesOf(evaluator: Evaluator, view: Named): readonly Leaf[] {
  return split(evaluator, evaluator.term(view.expr)).leaves.map(({ term, variable }) =>
    variable < 0 ? term : variable,
  );
}

/** Takes nested tuples apart. `variable` is the index of the variable that a leaf is, or -1. */
function split(evaluator: Evaluator, whole: Term) {
  const { spec } = evaluator;
  const leaves: { readonly term: Term; readonly variable: number }[] = [];
  let unfolded = 0;
  const visit = (term: Term, meaning = term): Nesting => {
    const { expr } = meaning;
    if (expr.kind === "tuple" && expr.items.length > 0) return expr.items.map((item) => visit(part(meaning, item)));
    const isName = expr.kind === "instance" || (expr.kind === "call" && expr.args.length === 0);
    const inner = isName ? evaluator.unfold(meaning) : undefined;
    if (inner !== undefined && ++unfolded < MAX_UNFOLDED) return visit(term, inner);
    const target = inner === undefined && expr.kind === "call" ? expr.target : undefined;
    leaves.push({ term, variable: target?.kind === "variable" ? spec.variables.indexOf(target) : -1 });
    return undefined;
  };
  return { nesting: visit(whole), leaves };
}

function compileLeaf({ evaluator, heap }: Machine, { name, span }: Named, term: Term): () => Value {
  const code = evaluator.value(term);
  return () => {
    const value = code();
    if (isStorable(heap, value)) return value;
    const message = `the \`VIEW\` ${name} has an infinite value, so it cannot identify a state`;
    throw new EvaluationFault({ kind: "limit", span, message, parts: [] });
  };
}
