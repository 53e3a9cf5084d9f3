import { causeOf } from "../../../../../core/base/cause.js";
import { present } from "../../../../../core/base/present.js";
import { brief, cardinality, fromBoolean, isStorable, UNSET, type Value } from "../../../../../tla/values/index.js";
import type { StepPart, TranslatedPart, ValuePart } from "../../translate/parts/parts.js";
import { isLimit } from "../original.js";
import type { Failure, Meanings, Operand } from "./meanings.js";
import type { Probes, Sample } from "./probes.js";

/**
 * `error`: the translation is one, which a proof excludes. `empty`: the part is never evaluated with this sample.
 * `open`: the evaluator cannot tell. `unread`: only the evaluator has an error, perhaps in an unread value.
 * A `difference` completes a sentence about the part.
 */
export type Finding = "agreed" | "error" | "empty" | "open" | "unread" | "costly" | { readonly difference: string };

/** Compares one part at one size. */
export class Cases {
  readonly operands: readonly Operand[];
  readonly #compare: (sample: Sample) => Finding;

  constructor(
    readonly part: TranslatedPart,
    readonly probes: Probes,
    readonly meanings: Meanings,
  ) {
    this.operands = meanings.operandsOf(part);
    if (part.kind === "step") {
      const solve = meanings.solutions(part);
      this.#compare = (sample) => this.#compareSteps(part, solve, sample);
    } else {
      const evaluate = meanings.value(part);
      this.#compare = (sample) => this.#compareValues(part, evaluate, sample);
    }
  }

  compare(sample: Sample): Finding {
    let isPartial = false;
    for (const { probe, isOptional, set } of this.operands) {
      const value = probe ? this.probes.value(probe, sample) : "overflow";
      set(typeof value === "number" ? value : UNSET);
      if (typeof value === "number") continue;
      if (!isOptional) return findingOf(value);
      isPartial ||= probe !== undefined;
    }
    const finding = this.#compare(sample);
    return isPartial && typeof finding === "object" ? "open" : finding;
  }

  /** `x = 1`, for each operand. */
  describe(sample: Sample): readonly string[] {
    return this.operands.flatMap(({ name, probe }) => {
      const value = probe && this.probes.value(probe, sample);
      return typeof value === "number" ? `${name} = ${this.#print(value)}` : [];
    });
  }

  #compareValues(part: ValuePart, evaluate: () => Value | Failure, sample: Sample): Finding {
    const { heap, forms } = this.probes;
    const ours = this.probes.value(part.probe, sample);
    if (typeof ours === "string" && ours !== "stray") return findingOf(ours);
    // Only the types that the translator has inferred have ranges.
    const isStray = ours === "stray" || (typeof ours === "object" && ours.kind === "range");
    if (typeof ours === "object" && !isStray && !part.isSafe) return "error";
    const theirs = evaluate();
    if (typeof theirs === "object") {
      // A claim that is false anyway need not meet its error.
      const mayStop = part.claimed !== undefined && ours === fromBoolean(!part.claimed);
      if (mayStop || (isStray && !part.isSafe)) return "error";
      // The module has neither this test nor this list, and its own use of the set may read less.
      if (part.kind !== "value") return isLimit(theirs) ? "costly" : "open";
      return this.#onlyTheirs(theirs, typeof ours === "number" ? `is ${this.#print(ours)}` : "cannot be an error");
    }
    if (!isStorable(heap, theirs)) return "open";
    const differs = (what: string) => ({
      difference: `${what} for the prover, but ${this.#print(theirs)} for the evaluator`,
    });
    if (isStray) return differs("is outside its type");
    if (typeof ours !== "number") return differs("is an error that may be skipped");
    if (ours !== theirs) return differs(`is ${this.#print(ours)}`);
    const count = part.isExact && part.probe.of.kind === "set" ? forms.count(part.probe.of.of) : undefined;
    if (count === undefined || count === cardinality(heap, theirs)) return "agreed";
    return differs(`is a whole type of ${count} values`);
  }

  #compareSteps(part: StepPart, solve: ReturnType<Meanings["solutions"]>, sample: Sample): Finding {
    const ours = this.probes.successors(part.probe, sample);
    if (ours === "stray") return { difference: "stores a value outside the type of its variable for the prover" };
    if (typeof ours === "string") return findingOf(ours);
    if (!ours.isComplete) {
      // The branches are too many, so the evaluator only tests one of them. That cannot show a lost one.
      const end = present(ours.ends.at(-1));
      this.meanings.evaluator[part.solvesFor].set(end);
      const found = solve(1);
      return Array.isArray(found) ? (this.#lacking([end], found, "prover") ?? "open") : "costly";
    }
    const theirs = solve();
    if (!Array.isArray(theirs)) return this.#onlyTheirs(theirs, "has no error");
    return this.#lacking(theirs, ours.ends, "evaluator") ?? this.#lacking(ours.ends, theirs, "prover") ?? "agreed";
  }

  #lacking(ends: readonly (readonly Value[])[], others: typeof ends, side: string): Finding | undefined {
    const known = new Set(others.map((end) => end.join()));
    const extra = ends.find((end) => !known.has(end.join()));
    if (extra === undefined) return undefined;
    const { variables } = this.meanings.evaluator.spec;
    const values = extra.flatMap((value, at) =>
      value === UNSET ? [] : `${variables[at]?.name} = ${this.#print(value)}`,
    );
    return { difference: `leads to (${values.join(" /\\ ")}) only for the ${side}` };
  }

  #onlyTheirs(failure: Failure, ours: string): Finding {
    const { kind, message } = failure;
    const cause = causeOf(failure);
    // A sample can mix the fields of two kinds of record. No proof covers the errors of such sets.
    if (kind === "overflow" || cause === "mixed comparison" || cause === "mixed membership") return "open";
    if (isLimit(failure)) return "costly";
    if (kind !== "assert" && this.part.hasUnread()) return "unread";
    return { difference: `${ours} for the prover, but the evaluator meets an error (${message})` };
  }

  #print(value: Value): string {
    return brief(this.probes.heap, value);
  }
}

function findingOf(outcome: string | Failure): Finding {
  if (outcome === "costly" || outcome === "empty") return outcome;
  return outcome === "overflow" ? "open" : "error";
}
