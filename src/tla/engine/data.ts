import { CallError, exceedsMemory } from "../../core/base/call-error.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { DataHost, Expr, Named, Spec } from "../core.js";
import {
  accessOf,
  aroundSearch,
  Evaluator,
  expressionsOf,
  isWriting,
  listVariableNames,
  namesVariable,
  reachedBy,
  searchedIn,
  storeOf,
  type Term,
} from "../evaluate/index.js";
import { withData } from "../modules/index.js";
import { Heap } from "../values/index.js";
import { changedNumbersRead } from "./logs/changed-numbers.js";
import { Machine, type MachineOptions } from "./machine.js";
import { constantHooks } from "./orbits.js";
import { load } from "./state.js";

/*
 * Data is read before the search and becomes a part of `Spec.input`, so that all threads and machines have the same.
 * That takes a heap of its own: strings sort in the order in which they are read, and a heap needs it from the start.
 */

/** For a spec whose search may need more than was read: the place. */
const lateReads = new WeakMap<Spec, Expr>();

/** Returns a place at which the search can need the host. Only the reference search has that. */
export function lateAccess(spec: Spec): Expr | undefined {
  return lateReads.get(spec);
}

/** Returns the warnings about the variables, and the files that were read so far. */
export function dataWarnings(spec: Spec, host: DataHost | undefined): readonly Diagnostic[] {
  const ofVariables = host?.warnings?.((name) => namesVariable(spec, name), listVariableNames(spec)) ?? [];
  return [...ofVariables, ...changedNumbersRead(spec)];
}

/** Returns the spec with the data that its constant expressions read. */
export function readData(spec: Spec, host: DataHost | undefined, { seed }: MachineOptions): Spec {
  const store = storeOf(spec, host);
  if (!expressionsOf(spec).some(accessOf)) return spec;
  const evaluator = new Evaluator(spec, Heap.create(spec.order), { hooks: constantHooks, seed });
  const readsIn = (named: readonly Named[]) => named.flatMap(({ expr }) => evaluator.readsIn(evaluator.term(expr)));
  const searched = readsIn([...searchedIn(spec), ...(spec.symmetry ? [spec.symmetry] : [])]);
  const all = [...searched, ...readsIn(aroundSearch(spec))].sort(
    (one, other) => one.expr.span.start - other.expr.span.start,
  );
  const strings = new Set<string>();
  store.strings = strings;
  const done = new Set(all.filter((term) => evaluator.isClosed(term) && succeeds(evaluator.value(term))));
  store.strings = undefined;
  const isNew = spec.input.data === undefined;
  if (isNew) for (const text of strings) store.record.strings.push(text);
  const result = isNew ? withData(spec, store.record) : spec;
  const late = searched.find((term) => !done.has(term))?.expr ?? unrecordedAccess(spec);
  if (late !== undefined) lateReads.set(result, late);
  return result;
}

/** Returns a call in the search that is refused, or that reads a file while the spec may change it. */
function unrecordedAccess(spec: Spec): Expr | undefined {
  const kinds = isWriting(spec) ? ["refused", "read"] : ["refused"];
  return reachedBy(searchedIn(spec)).find((expr) => expr.kind === "call" && kinds.includes(accessOf(expr) ?? ""));
}

/** An error is reported only if the check evaluates the term, too. */
function succeeds(evaluate: () => unknown): boolean {
  try {
    evaluate();
    return true;
  } catch (error) {
    if (error instanceof EvaluationFault || (error instanceof CallError && !exceedsMemory(error))) return false;
    throw error;
  }
}

/** As in TLC, constant definitions use their files before the assumptions. That matters only if files change. */
export function settleConstants({ spec, evaluator, effects }: Machine): void {
  if (!isWriting(spec)) return;
  const uses = new Map<unknown, Term>();
  for (const expr of expressionsOf(spec))
    if (expr.kind === "call" && expr.args.length === 0) uses.set(expr.target, evaluator.term(expr));
  for (const name of spec.names.values()) {
    const term = uses.get(name);
    const body = name.kind === "definition" && evaluator.term(name.body);
    if (term && body && evaluator.isClosed(term) && evaluator.usesData(body))
      effects.live(() => succeeds(evaluator.value(term)));
  }
}

/** @throws CallError if the first state or its first step needs data that it cannot have */
export function refuseMissingData({ spec, options }: Machine): void {
  if (lateAccess(spec) === undefined || isWriting(spec)) return;
  takeFirstStep(new Machine(spec, Heap.create(spec.order), options));
}

/** Evaluates the first initial state, and its first step unless a constraint may exclude the state. */
export function takeFirstStep(trial: Machine): void {
  let first: Int32Array | undefined;
  const keep = (): boolean => {
    first = trial.now.slice();
    return false;
  };
  trial.initial({ state: keep, fault: () => false });
  if (first === undefined || trial.spec.constraints.length > 0) return;
  load(trial, { values: first, level: 1 });
  trial.successors({ state: () => false, fault: () => false });
}
