import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Explanation, Trace, TraceVariable } from "../../../core/contracts/result.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import { formatField, formatKey } from "../../../core/report/values.js";
import { engineOf } from "../engine-of.js";
import { withValues } from "./claim-reason.js";

/*
 * Finds the parts of the last state that make an invariant false. A part is a cause if the invariant is true once this
 * part alone gets back an earlier value. That test needs no syntax, so it serves both languages, and claims that count
 * or call definitions. A part that the explanation of the claim names is a cause too.
 */

/** A variable, or an element or a field of one. */
interface Cell {
  readonly variable: TraceVariable;
  readonly slot: number;
  readonly keys: readonly Datum[];
  /** One for each key: `[1]`, `.term`. */
  readonly selectors: readonly string[];
  /** Its value in each state. */
  readonly history: readonly (Datum | undefined)[];
}

export interface Cause extends Cell {
  /** Index of the state from which it has had only values that make the claim false. */
  readonly since: number;
  /** Indices of the `show` lines that depend on it. */
  readonly shows: readonly number[];
  /** True if the variable is a set, and the values say whether it contains the key. */
  readonly isMembership?: boolean;
}

/** A cell has at most this many keys. An element with more entries than this is one cell. */
const [MAX_KEYS, MAX_INNER_ENTRIES] = [2, 16];
/** Earlier values that are tried for one cell. */
const MAX_VALUES = 8;
/** Bounds the evaluations of the claim: their number, and the sum of their states' lengths as JSON. */
const [MAX_TRIALS, MAX_WORK] = [400, 1_000_000];
/** A trace that is longer as JSON is not searched. */
const MAX_TRACE_SIZE = 4_000_000;

/** Returns undefined unless the claim of this name is an invariant or a step invariant that is false at the end. */
export function findCauses(
  trace: Trace,
  model: Outline,
  violated: string,
): { readonly why: Explanation; readonly causes: readonly Cause[] } | undefined {
  const last = trace.states.at(-1);
  if (last === undefined) return undefined;
  const engine = engineOf(model);
  for (const [claim, { name, kind, linearizable }] of model.claims.entries()) {
    if (name !== violated || !kind.endsWith("invariant") || linearizable) continue;
    const explain = (values: readonly Datum[]): Explanation | undefined =>
      attempt(() => {
        const state = engine.stateOf(values);
        if (kind !== "step invariant") return engine.explain(claim, state);
        return engine.temporal().explain(claim, engine.stateOf(trace.states.at(-2)?.values ?? values), state);
      });
    const why = explain(last.values);
    if (why?.value !== false) continue;
    const named = why.parts.map(({ text }) => withValues(text, why.bindings));
    const size = JSON.stringify(last.values).length;
    if (size * trace.states.length > MAX_TRACE_SIZE) return { why, causes: [] };
    let trials = Math.min(MAX_TRIALS, MAX_WORK / size);
    const causes = listCells(trace).flatMap((cell): Cause[] => {
      const { variable, slot, keys, selectors, history } = cell;
      for (const [state, value] of earlierValues(history)) {
        if (trials-- <= 0) break;
        const values = last.values.with(slot, replace(last.values[slot] ?? null, keys, value));
        if (explain(values)?.value !== true) continue;
        const lines = attempt(() => engine.shows(engine.stateOf(values))) ?? [];
        const shows = [...lines.keys()].filter((at) => !isSameDatum(lines[at]?.value, last.shows[at]?.value));
        return [{ ...cell, since: state + 1, shows }];
      }
      const isNamed = named.includes(sanitize(variable.name) + selectors.join(""));
      return isNamed ? [{ ...cell, since: lastChangeOf(cell), shows: [] }] : [];
    });
    return { why, causes };
  }
  return undefined;
}

/** A mixture of two states can be no state at all, or one in which the claim has an error. */
export function attempt<T>(evaluate: () => T): T | undefined {
  return unlessThrown([RangeError, EvaluationFault], evaluate);
}

/** Returns the cells of all variables, the most recently changed first. */
function listCells({ variables, states, language }: Trace): readonly Cell[] {
  const split = (cell: Cell): readonly Cell[] => {
    const value = cell.history.at(-1) ?? null;
    const entries = entriesOf(value);
    // In TLA+, a function over 1..n is a sequence that keeps its length.
    const isArray = language === "tla" && cell.history.every((old) => entriesOf(old ?? null).length === entries.length);
    const isTable = hasForm(value, "function") || hasForm(value, "record") || isArray;
    if (!isTable || entries.length === 0 || cell.keys.length === MAX_KEYS) return [cell];
    if (cell.keys.length > 0 && entries.length > MAX_INNER_ENTRIES) return [cell];
    const tables = cell.history.map(
      (old) => new Map(entriesOf(old ?? null).map(([key, each]) => [JSON.stringify(key), each])),
    );
    const missing = hasForm(value, "function") && value.sparse ? null : undefined;
    return entries.flatMap(([key]) => {
      const isField = hasForm(key, "string") && (language !== "tla" || cell.keys.length > 0);
      const selectors = [...cell.selectors, isField ? formatField(key.string) : `[${formatKey(key)}]`];
      const text = JSON.stringify(key);
      const history = tables.map((table) => (table.has(text) ? table.get(text) : missing));
      return split({ ...cell, keys: [...cell.keys, key], selectors, history });
    });
  };
  return variables
    .flatMap((variable, slot) => {
      if (variable.role === "channel" || isInternal(variable)) return [];
      return split({ variable, slot, keys: [], selectors: [], history: states.map(({ values }) => values[slot]) });
    })
    .map((cell) => ({ cell, changed: lastChangeOf(cell) }))
    .sort((one, other) => other.changed - one.changed)
    .map(({ cell }) => cell);
}

function lastChangeOf({ history }: Cell): number {
  const last = JSON.stringify(history.at(-1));
  return history.findLastIndex((value) => JSON.stringify(value) !== last) + 1;
}

/** Yields the latest distinct values before the present one, each with the last state that has it. */
function* earlierValues(history: Cell["history"]): Generator<readonly [state: number, value: Datum]> {
  const seen = new Set([JSON.stringify(history.at(-1))]);
  for (let state = history.length - 2; state >= 0 && seen.size <= MAX_VALUES; state--) {
    const [value, text] = [history[state], JSON.stringify(history[state])];
    if (value !== undefined && !seen.has(text)) yield [state, value];
    seen.add(text);
  }
}

function replace(whole: Datum, [key, ...keys]: readonly Datum[], value: Datum): Datum {
  if (key === undefined) return value;
  const at = (own: Datum, old: Datum): Datum => (isSameDatum(own, key) ? replace(old, keys, value) : old);
  if (hasForm(whole, "seq")) return { seq: whole.seq.map((old, index) => at(index + 1, old)) };
  if (hasForm(whole, "record")) return { record: whole.record.map(([name, old]) => [name, at({ string: name }, old)]) };
  if (!hasForm(whole, "function")) return whole;
  const entries = whole.function.map(([own, old]) => [own, at(own, old)] as const);
  return { ...whole, function: entries.filter(([, each]) => !whole.sparse || each !== null) };
}
