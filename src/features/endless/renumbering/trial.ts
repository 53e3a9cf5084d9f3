import { asUnsupported } from "../../../core/contracts/language/unsupported.js";
import type { Stage, StampRefusal, StampVariant, VariantRow } from "../../../core/contracts/language.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { languageOf } from "../../../speed/language.js";

export type Made = StampVariant | StampRefusal | undefined;

/** A search of a variant of an endless spec. */
export interface Renumbered {
  /** That of its row. */
  readonly name: string;
  readonly budget: number;
  readonly variant: StampVariant;
  /** Its failures may be false, and its traces have other numbers than the spec. */
  readonly found: CheckResult;
  /** The variables that are shown to grow for ever. */
  readonly growing: readonly string[];
  /** A search of the finer variant that has followed, but is not complete. Its seconds include those of `found`. */
  readonly finer?: CheckResult;
}

/** What a check has done with one row of the table of variants. */
export class Trial {
  /** The stages that are still to come. */
  readonly left: Stage[];
  /** The latest attempt in a pause. */
  last: Renumbered | undefined;
  /** True once the finer model has replaced the first. */
  isFiner = false;
  /** Undefined until `make` is called: most checks end without a variant. */
  made: Made;
  #effort = 0;

  constructor(readonly row: VariantRow) {
    this.left = [...row.stages];
  }

  get variant(): StampVariant | undefined {
    return unlessRefused(this.made);
  }

  make(effort = 1): StampVariant | undefined {
    if (this.made === undefined && effort > this.#effort) {
      this.#effort = effort;
      this.made = makeVariant(this.row, effort);
    }
    return this.variant;
  }

  /** For a variant that no engine supports. */
  giveUp(): void {
    this.made = undefined;
    this.#effort = Infinity;
  }
}

export function listRows(model: Outline, claims: readonly string[] | undefined): readonly VariantRow[] {
  return languageOf(model).bounding?.variants(model, selectClaims(model, claims)) ?? [];
}

/** @param name that of a row. Without it, the first. */
export function stampVariantOf(
  model: Outline,
  claims: readonly string[] | undefined,
  name?: string,
): StampVariant | undefined {
  const row = listRows(model, claims).find((each) => name === undefined || each.name === name);
  return row && unlessRefused(makeVariant(row));
}

/** Returns undefined unless some numbers are shown to grow for ever inside the constraints. */
export function endlessVariantOf(
  model: Outline,
  claims: readonly string[] | undefined,
): { readonly variant: StampVariant; readonly growing: readonly string[] } | undefined {
  const variant = stampVariantOf(model, claims);
  const growing = variant?.real === model ? variant.proveEndless() : undefined;
  return variant && growing && { variant, growing };
}

/** Returns the channels that are shown to fill. Each variant that leaves them alone is endless. */
export function listFilling(made: Made): readonly string[] {
  if (made === undefined || "model" in made) return made?.channels ?? [];
  return made.isOfChannels ? made.variables : [];
}

function unlessRefused(made: Made): StampVariant | undefined {
  return made !== undefined && "model" in made ? made : undefined;
}

function makeVariant(row: VariantRow, effort?: number): Made {
  try {
    return row.make(effort);
  } catch (error) {
    if (asUnsupported(error) === undefined) throw error;
    return undefined;
  }
}
