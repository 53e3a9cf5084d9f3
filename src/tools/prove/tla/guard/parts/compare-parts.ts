import { Random } from "../../../../../speed/search/walk/random-walk.js";
import type { Expr, Spec } from "../../../../../tla/core.js";
import { reachedFrom } from "../../../../../tla/evaluate/index.js";
import { Heap } from "../../../../../tla/values/index.js";
import { SECOND, spend, workDone } from "../../../work.js";
import type { Parts, TranslatedPart } from "../../translate/parts/parts.js";
import type { Translation } from "../../translate/translation.js";
import { Difference } from "../compare.js";
import { Cases } from "./cases.js";
import { PartCoverage, quote, type Result, type Results } from "./coverage.js";
import { Forms, MAX_ELEMENTS } from "./forms.js";
import { createCopier, Meanings } from "./meanings.js";
import { ProbeSpec } from "./probe-spec.js";
import { Probes, type Sample } from "./probes.js";
import { describeSize, largeOf, type PlannedSize, planSizes } from "./sizes.js";

/** After so much work, no further size starts. */
const [OPTIONAL_WORK, PROMISED_WORK] = [0.2 * SECOND, 0.8 * SECOND];
/** The parts share this work at the first size, and at each other one. */
const [FIRST_WORK, LATER_WORK] = [0.12 * SECOND, 0.04 * SECOND];
/** A part without an agreement gets a multiple of its share, until its size has had `MAX_WORK`. */
const [PATIENCE, MAX_WORK] = [20, 0.6 * SECOND];
const [FIRST_CASES, LATER_CASES, MIN_CASES, MAX_CASES] = [64, 16, 4, 200];
/** What the evaluator needs for a part and for a case, apart from loops. */
const [PART_NODES, CASE_NODES] = [100, 10];

const SUBJECTS = {
  value: "",
  membership: "membership in ",
  bindings: "the range of ",
  step: "the rest of the formula from ",
} satisfies Record<TranslatedPart["kind"], string>;

/**
 * Compares each part of a translation with the evaluator. Returns a few phrases for what it has not covered.
 *
 * @throws Difference
 */
export function compareParts(spec: Spec, translation: Translation): readonly string[] {
  return new PartComparer(spec, translation, translation.parts()).compare();
}

class PartComparer {
  readonly #probeSpec: ProbeSpec;
  readonly #copy = createCopier();
  readonly #random = new Random(1);
  readonly #literals: readonly number[];
  readonly #coverage: PartCoverage;

  constructor(
    readonly spec: Spec,
    readonly translation: Translation,
    readonly parts: Parts,
  ) {
    this.#probeSpec = new ProbeSpec(parts);
    this.#coverage = new PartCoverage(spec.source);
    const uses = parts.all.flatMap((part) => (part.kind === "step" ? part.conjuncts : part));
    const varying = spec.constants.filter(({ name }) => translation.constants.some((each) => each.name === name));
    const samples = varying.map(({ definition }) => this.#copy(definition?.body));
    const reached = [...reachedFrom(uses.map(({ expr }) => this.#copy(expr)))];
    this.#literals = largeOf(reached.flatMap((expr) => (samples.includes(expr) ? [] : numbersIn(expr))));
  }

  compare(): readonly string[] {
    const { parts, translation } = this;
    const start = workDone();
    const computed = largeOf(parts.probes.flatMap(({ numbers }) => numbers));
    for (const planned of planSizes(translation, this.#literals, computed)) {
      const { role, size } = planned;
      const hasWork = workDone() - start < (role === "first" || role === "above" ? PROMISED_WORK : OPTIONAL_WORK);
      // What is too costly at the other sizes gets a last chance.
      const chosen = hasWork ? parts.all : role === "least" ? this.#coverage.uncompared() : [];
      const results = chosen.length > 0 ? this.#compareAt(chosen, planned) : undefined;
      this.#coverage.add(results, role, describeSize(translation, size).join(", "));
    }
    return this.#coverage.describeGaps(parts.omitted);
  }

  /** Returns undefined if the size is too large. */
  #compareAt(chosen: readonly TranslatedPart[], planned: PlannedSize): Results | undefined {
    const { spec, parts } = this;
    const { constants, atoms } = parts;
    const samples = constants.flatMap((each) => ("sample" in each ? [[each.id, each.sample] as const] : []));
    const size = { ...Object.fromEntries(samples), ...planned.size };
    const isTooLarge = constants.some(({ kind, id }) => kind === "size" && (size[id] ?? 0) > MAX_ELEMENTS);
    const model = isTooLarge ? undefined : this.#probeSpec.at(size);
    if (model === undefined) return undefined;
    const forms = new Forms({ ...this.translation, constants, atoms }, spec.order, size);
    for (const { kind, name, id } of constants) if (kind === "size") forms.element(name, size[id] ?? 1);
    const heap = Heap.create(forms.tokens(this.translation));
    const meanings = new Meanings(spec, this.#copy, parts.subsets, forms, heap);
    const probes = new Probes(parts, model, forms, heap, this.#random);
    const end = workDone() + MAX_WORK;
    const resultOf = (part: TranslatedPart): Result => {
      if (workDone() > end) return "costly";
      spend("interpretedNode", PART_NODES);
      return this.#comparePart(part, new Cases(part, probes, meanings), planned);
    };
    return new Map(chosen.map((part) => [part, resultOf(part)]));
  }

  #comparePart(part: TranslatedPart, cases: Cases, { size, near, role }: PlannedSize): Result {
    const isFirst = role === "first";
    const { probes, operands } = cases;
    const share = (isFirst ? FIRST_WORK : LATER_WORK) / this.parts.all.length;
    const isConstant = operands.length + part.probe.reads.length === 0;
    const numbers = near === undefined ? [...new Set([...largeOf(part.probe.numbers), ...this.#literals])] : [near];
    const sampleAt = (index: number): Sample => {
      if (index % 4 === 3 && isFirst) return probes.reached(index >> 2);
      if (index % 2 === 1 || numbers.length === 0) return probes.drawn(undefined, index);
      // The sample 0 has long collections. At a large size it would often end the comparison as too costly.
      const turn = (index >> 1) + Number(!isFirst);
      return probes.drawn(numbers[turn % numbers.length], Math.floor(turn / numbers.length));
    };
    const counts = { unread: 0, agreed: 0, costly: 0, open: 0, error: 0, empty: 0 };
    let work = 0;
    for (let index = 0; index < (isConstant ? 1 : MAX_CASES); index++) {
      const isDone = this.#coverage.agreed.has(part)
        ? index >= (isFirst ? FIRST_CASES : LATER_CASES) || (work > share && index >= (isFirst ? MIN_CASES : 1))
        : work > PATIENCE * share && index >= MIN_CASES;
      if (isDone || counts.costly > counts.agreed + Number(isFirst)) break;
      const sample = sampleAt(index);
      const before = workDone();
      spend("interpretedNode", CASE_NODES);
      const finding = cases.compare(sample);
      work += workDone() - before;
      if (typeof finding === "object") {
        const given = [...cases.describe(sample), ...describeSize(this.translation, size)].join(", ");
        const subject = SUBJECTS[part.kind] + quote(this.spec.source, part.span);
        throw new Difference(`${subject} ${finding.difference}${given && `, with ${given}`}`);
      }
      counts[finding] += 1;
      if (finding === "agreed") this.#coverage.agreed.add(part);
    }
    return (["unread", "agreed", "costly", "open", "error"] as const).find((each) => counts[each] > 0) ?? "empty";
  }
}

/** A table of literals ends at its length. */
function numbersIn(expr: Expr): readonly number[] {
  if (expr.kind === "integer") return [expr.value];
  return expr.kind === "tuple" && expr.items.every((item) => "value" in item) ? [expr.items.length] : [];
}
