import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Source, Span } from "../../core/base/source.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { meaningDependsOnValue } from "../../core/language/errors/proofs.js";
import type { Bound, Model } from "../../core/model/ir.js";
import { BOUND_MEMBERS, substituteBound } from "../../core/model/symbolic-bounds.js";

/* A guard for proofs for every N. It reads models as plain data, so it also covers members that are added later. */

type Part = Readonly<Record<string, unknown>>;

interface Place {
  readonly span: Span;
  readonly source: Source;
}

/** Members that do not change the meaning of a model. */
const IGNORED = ["span", "source", "language", "tree", "chosen", "inTypes", "isDense", "allReceivers"];

/**
 * Compares models for proofs that were compiled with different values of the same symbolic constants. They may differ
 * only in these values, and in numbers whose symbolic bounds evaluate to them. Returns the first other difference.
 */
export function differenceOfSizes(models: readonly Model[]): Diagnostic | undefined {
  const [first] = models;
  if (first === undefined) return undefined;
  const start = { span: { start: 0, end: 0 }, source: first.source };
  for (const model of models) {
    const place = new Comparison(symbolicValuesOf(model)).find(first, model, start);
    if (place !== undefined)
      return { ...meaningDependsOnValue(place.span, first.proof?.every ?? []), source: place.source };
  }
  return undefined;
}

function symbolicValuesOf(model: Model): ReadonlyMap<string, number> {
  const values = programOf(model).constants;
  return new Map(
    model.constants.flatMap(({ name, isSymbolic }, at) => (isSymbolic ? [[name, Number(values[at])]] : [])),
  );
}

function isPart(value: unknown): value is Part {
  return typeof value === "object" && value !== null;
}

class Comparison {
  readonly #compared = new Map<Part, Part>();

  /** @param values of the symbolic constants in the right model */
  constructor(readonly values: ReadonlyMap<string, number>) {}

  find(left: unknown, right: unknown, outer: Place): Place | undefined {
    if (!isPart(left) || !isPart(right)) return left === right ? undefined : outer;
    if (this.#compared.get(left) === right) return undefined;
    this.#compared.set(left, right);
    const { span = outer.span, source = outer.source } = left as Partial<Place>;
    const place = { span, source };
    const bounds = Object.entries(BOUND_MEMBERS).filter(([bound]) => bound in right);
    if (bounds.some(([bound, number]) => substituteBound(right[bound] as Bound, this.values) !== right[number]))
      return place;
    const skipped = [...IGNORED, ...bounds.map(([, number]) => number), ...("isSymbolic" in right ? ["value"] : [])];
    for (const member of Object.keys({ ...left, ...right })) {
      const found = skipped.includes(member) ? undefined : this.find(left[member], right[member], place);
      if (found !== undefined) return found;
    }
    return undefined;
  }
}
