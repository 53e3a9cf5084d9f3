import type { Datum } from "../../../core/contracts/datum.js";
import type { Explanation, Trace, TraceStep } from "../../../core/contracts/result.js";
import { formatSelector } from "../../../core/report/differences.js";
import { groupBy, hasForm, isEqual } from "../../../core/report/plain-data.js";
import { sanitize, widthOf } from "../../../core/report/printable-text.js";
import { isSparseMap } from "../../../core/report/sparse-maps.js";
import { entriesOf, isCompound } from "../../../core/report/untyped-values.js";
import { currentLanguage, currentNotation, formatDatum } from "../../../core/report/values.js";

/*
 * Shortens the values of a large initial state. Equal entries appear once, and a part that neither the claim nor a step
 * uses is only named:
 *
 *   log[i \in {s1, s2}] = <<7>>; seen = (3 :> TRUE @@ [i \in 1..40 |-> FALSE]); box.count = 13
 *   --full also shows box.files
 */

/** The keys that lead to a part of a value. */
type Path = readonly Datum[];

/** A value with more characters is split into its parts. */
const MAX_WIDTH = 200;
/** Equal entries are written once if that leaves at most this share of the text. */
const MAX_FOLDED_SHARE = 0.75;

export class InitialValues {
  /** The parts that `list` has left out. */
  readonly omitted: string[] = [];
  /** By variable. Undefined if any part may matter. */
  readonly #used: ReadonlyMap<string, readonly { readonly keys: Path }[]> | undefined;

  /** `claimed` is undefined if it is not known what the claim reads. */
  constructor({ states, loop, language }: Trace, claimed: Explanation["reads"], failing: TraceStep | undefined) {
    const steps = [...states.map(({ step }) => step), loop?.back, failing].filter((step) => step !== undefined);
    const isRecorded = ({ accesses, effects }: TraceStep): boolean =>
      accesses !== undefined || (effects === undefined ? language !== "tla" : effects.length === 0);
    // A step does not record the read of a part that it has already assigned, so writes count too.
    const used = [...(claimed ?? []), ...steps.flatMap(({ accesses = [] }) => accesses)];
    const distinct = new Map(used.map((each) => [JSON.stringify([each.variable, each.keys]), each]));
    this.#used =
      claimed && steps.every(isRecorded) ? groupBy(distinct.values(), ({ variable }) => variable) : undefined;
  }

  /** Returns the equations for a variable. */
  list(name: string, value: Datum): string[] {
    const paths = this.#used === undefined ? [[]] : (this.#used.get(name) ?? []).map(({ keys }) => keys);
    return this.#listParts(sanitize(name), value, paths, 0);
  }

  /** `depth` counts the bound names in `name`. */
  #listParts(name: string, value: Datum, used: readonly Path[], depth: number): string[] {
    if (used.length === 0) {
      this.omitted.push(name);
      return [];
    }
    const whole = `${name} = ${formatDatum(fold(value, depth))}`;
    const entries = isSparseMap(value) ? [] : entriesOf(value);
    const isAllUsed = used.some((path) => path.length === 0);
    const isFlat = !entries.some(([, each]) => isCompound(each));
    if (widthOf(whole) <= MAX_WIDTH || entries.length === 0 || (isAllUsed && isFlat)) return [whole];
    const usedAt = (key: Datum): readonly Path[] =>
      isAllUsed ? [[]] : used.flatMap(([first, ...rest]) => (isEqual(first, key) ? [rest] : []));
    // The fields of a record are equal by chance, unless it is a function on strings.
    const isField = (each: Datum): boolean =>
      hasForm(value, "record") && !(currentNotation().recordIsFunction && isCompound(each));
    const groups = groupBy(entries, ([key, each]) => {
      const isUnused = usedAt(key).length === 0;
      if (isField(each) || (isUnused && hasForm(value, "record"))) return formatSelector(key);
      return isUnused ? "" : `= ${formatDatum(each)}`;
    });
    return [...groups.values()].flatMap((equal) => {
      const [[key, each]] = equal;
      if (equal.length === 1) return this.#listParts(name + formatSelector(key), each, usedAt(key), depth);
      const keys = equal.map(([own]) => own);
      return this.#listParts(`${name}[${formatBinder(keys, depth)}]`, each, keys.flatMap(usedAt), depth + 1);
    });
  }
}

/** Returns a value for printing, in which a function has its most frequent entry only once. */
function fold(value: Datum, depth: number): Datum {
  const entries = entriesOf(value);
  const inner = (each: Datum): Datum => fold(each, depth);
  const isFunction = currentNotation().sequenceIsFunction || (hasForm(value, "function") && !isSparseMap(value));
  const groups = [...groupBy(isFunction ? entries : [], ([, each]) => formatDatum(each)).values()];
  const [usual] = groups.sort((one, other) => other.length - one.length);
  if (usual !== undefined && usual.length > 1) {
    const others = groups.slice(1).flatMap((group) => group.map(([key, each]) => [key, inner(each)] as const));
    const folded = withDefault(others, entries, fold(usual[0][1], depth + 1), depth);
    if (formatDatum(folded).length <= MAX_FOLDED_SHARE * formatDatum(value).length) return folded;
  }
  if (hasForm(value, "set")) return { set: value.set.map(inner) };
  if (hasForm(value, "seq")) return { seq: value.seq.map(inner) };
  if (hasForm(value, "record")) return { record: value.record.map(([name, each]) => [name, inner(each)]) };
  return hasForm(value, "function") ? { function: entries.map(([key, each]) => [key, inner(each)]) } : value;
}

type Entries = ReturnType<typeof entriesOf>;

/** `[3: true, _: false]`, or in TLA+ `(3 :> TRUE @@ [i \in 1..40 |-> FALSE])`. A variant prints as its name. */
function withDefault(others: Entries, all: Entries, usual: Datum, depth: number): Datum {
  if (currentNotation().hasDefaultEntry) return { function: [...others, [{ variant: "_" }, usual]] };
  const keys = all.map(([key]) => key);
  const constant = `[${formatBinder(keys, depth)} |-> ${formatDatum(usual)}]`;
  const exceptions = others.map(([key, each]) => `${formatDatum(key)} :> ${formatDatum(each)} @@ `).join("");
  return { variant: exceptions === "" ? constant : `(${exceptions}${constant})` };
}

/** `i \in 0..31`, `j in {a, b}` */
function formatBinder(keys: readonly Datum[], depth: number): string {
  const [first] = keys;
  const isRange = typeof first === "number" && keys.every((key, at) => key === first + at);
  const set = isRange ? `${first}..${first + keys.length - 1}` : formatDatum({ set: keys });
  return `${"ijk"[depth] ?? `i${depth}`} ${currentLanguage() === "tla" ? "\\in" : "in"} ${set}`;
}
