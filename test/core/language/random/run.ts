import * as fc from "fast-check";
import type { Model } from "../../../../src/core/language/model.js";
import type { Threads } from "../../../../src/speed/search/runtime/team.js";
import {
  behavioursDiffer,
  byCompiled,
  byReference,
  difference,
  modelOf,
  type Outcome,
  type SearchSettings,
  unusual,
  usual,
} from "./compare.js";
import { RandomSpecs } from "./shrink.js";
import { eachPiece, type Piece } from "./template.js";

export interface Disagreement extends Trial {
  readonly seed: number;
  readonly text: string;
  readonly difference: string;
}

export interface Report {
  specs: number;
  /** Drawn specs that did not compile. */
  invalid: number;
  states: number;
  readonly rows: Map<string, number>;
  readonly faults: Map<string, number>;
  readonly statuses: Map<string, number>;
  /** Constructs that the compiled engine does not support. */
  readonly refused: Map<string, number>;
  readonly disagreements: Disagreement[];
}

export interface RunOptions {
  readonly seed: number;
  /** Receives the number of finished specs. The run ends when it returns false. */
  readonly mayContinue: (specs: number) => boolean;
  /** Maximum number of disagreements before the run ends. */
  readonly maxDisagreements?: number;
  readonly threads?: () => Threads;
  /** If false, specs are reported as they were drawn. */
  readonly mayShrink?: boolean;
  readonly onDisagreement?: (found: Disagreement) => void;
}

/** Compares the engines on random specs. Spec i is drawn with `seed + i`. */
export async function run(options: RunOptions): Promise<Report> {
  const { seed, mayContinue, maxDisagreements = 3, onDisagreement } = options;
  const report: Report = {
    ...{ specs: 0, invalid: 0, states: 0, disagreements: [] },
    ...{ rows: new Map(), faults: new Map(), statuses: new Map(), refused: new Map() },
  };
  for (let at = 0; mayContinue(report.specs) && report.disagreements.length < maxDisagreements; at++) {
    const found = await one(seed + at, options, report);
    if (found === undefined) continue;
    report.disagreements.push(found);
    onDisagreement?.(found);
  }
  return report;
}

const specs = new RandomSpecs();

interface Trial {
  readonly mayContinue: boolean;
  readonly settings: SearchSettings;
}

/** Every spec is searched to the end. Every fourth one is also searched until a violation, with unusual settings. */
function trialsOf(seed: number): readonly Trial[] {
  const first = { mayContinue: true, settings: usual(seed) };
  return seed % 4 > 0 ? [first] : [first, { mayContinue: false, settings: unusual(seed) }];
}

/** Draws a spec, compares the engines, counts what the spec covers, and shrinks it if there is a difference. */
async function one(
  seed: number,
  { mayShrink = true, threads }: RunOptions,
  report: Report,
): Promise<Disagreement | undefined> {
  let failing: { readonly trial: Trial; readonly class: string } | undefined;
  let latest = "";
  let isDrawn = true;
  const property = fc.property(specs, async (spec) => {
    const model = modelOf(spec);
    if (model === undefined && isDrawn) report.invalid += 1;
    const counted = isDrawn ? report : undefined;
    isDrawn = false;
    if (model === undefined) return true;
    for (const trial of failing === undefined ? trialsOf(seed) : [failing.trial]) {
      const found = await differing(spec, model, trial, threads, counted);
      if (found === undefined) continue;
      failing ??= { trial, class: classOf(found) };
      if (classOf(found) !== failing.class) continue;
      latest = found;
      return false;
    }
    return true;
  });
  let text: string | undefined;
  const keepSmallest: fc.Plugin<[Piece]> = () => ({
    onAllRunsComplete: ({ counterexample }) => {
      text = counterexample?.[0].text;
    },
  });
  // Without the default reporter, a failure is no exception.
  const plugins = { noDefaultPlugins: true, plugins: [keepSmallest] };
  await fc.assert(property, { seed, numRuns: 1, endOnFailure: !mayShrink, ...plugins });
  if (text === undefined || failing === undefined) return undefined;
  return { seed, text, ...failing.trial, difference: latest };
}

/** Returns the kind of a difference, so that shrinking does not switch from one bug to another. */
function classOf(difference: string): string {
  const lines = difference.replaceAll(/\d+/g, "").split("\n");
  return lines.slice(0, difference.includes("Error") ? 2 : 1).join();
}

async function differing(
  spec: Piece,
  model: Model,
  trial: Trial,
  threads: RunOptions["threads"],
  report?: Report,
): Promise<string | undefined> {
  const { mayContinue, settings } = trial;
  const reference = await byReference(model, mayContinue, settings.maxStates);
  const compiled = await byCompiled(model, mayContinue, { ...settings, threads });
  if (mayContinue && report !== undefined) count(report, spec, reference, compiled);
  const differs = difference(reference, compiled);
  return differs ?? (settings.wanders === undefined ? undefined : behavioursDiffer(model, settings.wanders));
}

function count(report: Report, spec: Piece, reference: Outcome, compiled: Outcome): void {
  report.specs += 1;
  const used = new Set<string>();
  eachPiece(spec, ({ row }) => {
    for (const each of row?.split(";") ?? []) used.add(each);
  });
  for (const row of used) add(report.rows, row);
  if ("refused" in compiled) add(report.refused, compiled.refused);
  if (!("result" in reference)) return;
  const { status, cut, faults, counts } = reference.result;
  report.states += counts.states;
  add(report.statuses, cut === undefined ? status : `${status}, cut`);
  for (const { fault } of faults) add(report.faults, fault.kind);
}

function add(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
