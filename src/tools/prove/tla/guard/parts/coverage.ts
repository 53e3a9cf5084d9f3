import { isInside, type Source, type Span } from "../../../../../core/base/source.js";
import { excerptOf } from "../../../../../core/contracts/outline.js";
import type { TranslatedPart } from "../../translate/parts/parts.js";
import type { Finding } from "./cases.js";
import type { PlannedSize } from "./sizes.js";

/** Sums up the findings about a part at one size. */
export type Result = Extract<Finding, string>;
export type Results = ReadonlyMap<TranslatedPart, Result>;

const MAX_NAMED = 3;

/** Tracks what the comparison of parts has not covered. */
export class PartCoverage {
  readonly agreed = new Set<TranslatedPart>();
  readonly #missed = new Set<TranslatedPart>();
  readonly #unread: TranslatedPart[] = [];
  /** `costly` is undefined if the whole size was left out. */
  readonly #sizes: { readonly at: string; readonly costly: readonly TranslatedPart[] | undefined }[] = [];

  constructor(readonly source: Source) {}

  add(results: Results | undefined, role: PlannedSize["role"], size: string): void {
    const having = (wanted: Result) => [...(results ?? [])].flatMap(([part, is]) => (is === wanted ? part : []));
    // `Assert(FALSE, "no")` has no value to compare, and the error of a step is that of one of its expressions.
    const failed = having("error").filter(({ kind, probe }) => kind !== "step" && probe.reads.length > 0);
    for (const part of [...failed, ...having("open"), ...having("costly")]) this.#missed.add(part);
    this.#unread.push(...having("unread"));
    if (role !== "above" && (role !== "first" || results !== undefined)) return;
    const costly = results && withoutCovered(having("costly"), having("agreed"));
    this.#sizes.push({ at: size && ` at ${size}`, costly });
  }

  /** Returns the parts without an agreement at any size. */
  uncompared(): readonly TranslatedPart[] {
    const missed = [...this.#missed].filter((part) => !this.agreed.has(part));
    return withoutCovered(missed, [...this.agreed]);
  }

  /** @param omitted the places that have no part */
  describeGaps(omitted: readonly Span[]): readonly string[] {
    const never = new Set(this.uncompared());
    const phrases = [
      ...this.#name([...[...this.#unread, ...never].map(({ span }) => span), ...omitted]),
      ...this.#sizes.flatMap(({ at, costly }) => {
        const spans = costly?.flatMap((part) => (never.has(part) ? [] : part.span));
        return (spans ? this.#name(spans) : ["all expressions"]).map((what) => what + at);
      }),
    ];
    if (phrases.length <= MAX_NAMED + 1) return phrases;
    return [...phrases.slice(0, MAX_NAMED), `${phrases.length - MAX_NAMED} more sizes`];
  }

  /** Names the first place, and counts the others that contain no earlier one. */
  #name(spans: readonly Span[]): readonly string[] {
    const places: Span[] = [];
    for (const span of spans) if (!places.some((known) => isInside(known, span))) places.push(span);
    const [first, ...others] = places;
    const more = others.length > 0 ? ` with ${others.length} other expression${others.length > 1 ? "s" : ""}` : "";
    return first === undefined ? [] : [quote(this.source, first) + more];
  }
}

/** Returns the start of an expression, and its place. */
export function quote(table: Source, inTable: Span): string {
  const { source, span } = table.locate(inTable);
  const { line, column } = source.position(span.start);
  return `\`${excerptOf(span, { source })}\` (${source.name.split(/[\\/]/).at(-1)}:${line}:${column})`;
}

/** A set is covered by its value, or by membership in it. */
function withoutCovered(open: readonly TranslatedPart[], agreed: readonly TranslatedPart[]): readonly TranslatedPart[] {
  const spansOf = (wanted: string) => new Set(agreed.flatMap(({ kind, span }) => (kind === wanted ? span : [])));
  const [tested, listed] = [spansOf("membership"), spansOf("value")];
  return open.filter(({ kind, span }) => !(kind === "membership" ? listed : tested).has(span));
}
