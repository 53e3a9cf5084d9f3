import type { Source } from "../../core/base/source.js";
import { groupDigits, joinBlocks, joinWords, pluralize } from "../../core/report/phrases.js";
import { formatTable, sanitize, truncate } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import type { Baseline } from "./check-mutant.js";
import { formatDiff, formatPatch } from "./diff.js";
import type { Mutant } from "./mutant.js";
import type { Effect, Notice, Outcome, Tried, Unnoticed } from "./outcome.js";
import type { UnbrokenClaim } from "./unbroken.js";

export interface MutationReport {
  readonly source: Source;
  readonly isLab: boolean;
  readonly baselines: readonly Baseline[];
  /** In source order. */
  readonly tried: readonly Tried[];
  /** Undefined for a lab. */
  readonly unbroken: readonly UnbrokenClaim[] | undefined;
  /** For TLA+: the modules by their file names, and the definitions that also say what is checked. */
  readonly tla?: { readonly files: ReadonlyMap<string, Source>; readonly shared: readonly string[] };
}

const STATUSES: readonly Outcome["status"][] = ["noticed", "unnoticed", "undecided", "skipped", "not checked"];

/** Characters of a line of the spec. */
const MAX_CODE = 100;

/** More diffs without an effect would push the others off the screen. */
const MAX_EQUIVALENT_DIFFS = 5;

/** What a reader can conclude from each effect. The advice only adds checks. */
const ADVICE: Readonly<Record<Effect | "other runs" | "empty claim", string>> = {
  "other runs": "The change replaces some steps with others. Add a `reachable` for what they must achieve.",
  "more states": "The change allows something new. If that is wrong, add an invariant.",
  "more steps": "The change allows new steps. If they are wrong, add a `step invariant`.",
  "fewer states": "The change rules something out. If that must happen, add a `reachable` or a property.",
  "fewer steps": "The change rules steps out. If they must happen, add a property.",
  "allows other runs": "If these runs are wrong, add a claim, or mark the model `@exact`.",
  "forbids runs": "If these runs must happen, add a `reachable` or a property, or mark the model `@exact`.",
  "other claim": "If this claim is wrong, add a model in which its verdict differs from the solution's.",
  "other fairness": "No checked claim needs this fairness. If something must happen, add a property.",
  "empty claim": "A claim holds trivially after the change. `everystep check --strict` fails on that.",
  "same counts": "As many states and steps as the original. The runs are too many to compare, and may differ.",
  "same runs": "Exactly the runs of the original, with these constants. Only `--format json` lists these changes.",
};

const TLA_ADVICE: typeof ADVICE = {
  ...ADVICE,
  "other runs": "The change removes or replaces some steps. Add a property for what they must achieve.",
  "more steps": "The change allows new steps. If they are wrong, add a property `[][A]_vars`.",
  "fewer states": "The change rules something out. If that must happen, add a liveness property.",
  "fewer steps": "The change rules steps out. If they must happen, add a liveness property.",
  "same counts": "As many states and steps as the original. The runs could not be compared, and may differ.",
  "same runs": "Exactly the runs of the original. With these constants, the change has no effect.",
};

const NOTICED_BY: Readonly<Record<Notice["kind"], string>> = {
  claim: "by a claim",
  exact: "by an `@exact` model",
  grade: "by a `@test`, a case of `@each`, or a label that is never reached",
  deadlock: "by a deadlock",
  assertion: "by an assertion",
  error: "by an error of the spec, such as a value out of range",
};

export function totalsOf(tried: readonly Tried[]): Readonly<Record<Outcome["status"], number>> {
  const totals = { noticed: 0, unnoticed: 0, undecided: 0, skipped: 0, "not checked": 0 };
  for (const { outcome } of tried) totals[outcome.status]++;
  return totals;
}

export function formatMutationReport(report: MutationReport, style: Style): string {
  const { source, isLab, baselines, tried, unbroken = [], tla } = report;
  const sorted = tried.toSorted((a, b) => weightOf(b, baselines) - weightOf(a, baselines));
  // Most TLA+ models have only safety claims, which cannot notice a change that only removes runs.
  if (tla !== undefined) sorted.sort((a, b) => Number(isPermissive(b)) - Number(isPermissive(a)));
  /** The worst change comes first. Each of TLA+ has a diff, and those of `.steps` are grouped by line. */
  const section = (title: string, noteOf: (outcome: Outcome) => string | false): (readonly string[])[] => {
    const lines = new Map<string | Mutant, string[]>();
    for (const { mutant, outcome } of sorted) {
      const note = noteOf(outcome);
      if (note === false) continue;
      if (tla !== undefined) {
        lines.set(mutant, diffBlock(sourceOf(mutant, report), mutant, note, style));
        continue;
      }
      const changed = sourceOf(mutant, report);
      const { line, column } = changed.position(mutant.focus.start);
      const code = truncate(sanitize(changed.line(line).trim()), MAX_CODE);
      const place = `${sanitize(changed.name)}:${line}`;
      const block = lines.getOrInsertComputed(place, () => [`${style.place(place)}: ${code}`]);
      block.push(
        `  ${style.faint(`column ${column}:`)} ${style.strong(sanitize(mutant.description))} (${sanitize(note)})`,
      );
    }
    return lines.size === 0 ? [] : [[style.strong(title)], ...lines.values()];
  };
  const effects = Object.entries(tla ? TLA_ADVICE : ADVICE).flatMap(([effect, advice]) => {
    const count = tried.filter(
      ({ outcome }) => outcome.status === "unnoticed" && shownEffect(outcome) === effect,
    ).length;
    return count === 0 ? [] : [[groupDigits(count), `${effect}:`, advice]];
  });
  return joinBlocks([
    baselines.map((baseline) => sanitize(describeBaseline(baseline, source))),
    ...section(
      isLab ? "No model notices these changes of the solution:" : "No claim notices these changes:",
      (outcome) => outcome.status === "unnoticed" && !isListedApart(outcome) && describeEffect(outcome, report),
    ),
    ...section(
      "These changes empty a claim, which `check` reports as a finding:",
      (outcome) => outcome.status === "unnoticed" && describeEmptied(outcome),
    ),
    ...(tla === undefined ? [] : equivalentBlocks(report, style)),
    ...section("These changes are undecided:", (outcome) => outcome.status === "undecided" && outcome.reason),
    titled("Unnoticed:", formatTable(effects, [1, 2])),
    titled("Noticed:", formatTable(noticeRows(tried), [1])),
    titled("Not changed, because a claim or the configuration uses them:", (tla?.shared ?? []).map(indented)),
    ...unbrokenBlocks(unbroken, style),
    [style.strong(describeTotals(tried))],
  ]);
}

function sourceOf({ file = "" }: Mutant, { source, tla }: MutationReport): Source {
  return tla?.files.get(file) ?? source.others.find((each) => each.source.name === file)?.source ?? source;
}

function diffBlock(source: Source, mutant: Mutant, note: string, style: Style): string[] {
  const place = style.place(`${sanitize(source.name)}:${source.lineOf(mutant.focus.start)}`);
  const change = `${style.strong(sanitize(mutant.description))} in ${sanitize(`${mutant.within} (${note})`)}`;
  return [`${place}: ${change}`, ...formatDiff(source, mutant, style)];
}

/** Lists the changes of TLA+ that have no effect. If there are many, each definition gets one line. */
function equivalentBlocks(report: MutationReport, style: Style): readonly (readonly string[])[] {
  const mutants = report.tried.flatMap(({ mutant, outcome }) =>
    outcome.status === "unnoticed" && isFolded(outcome) ? mutant : [],
  );
  if (mutants.length === 0) return [];
  if (mutants.length <= MAX_EQUIVALENT_DIFFS) {
    const diffs = mutants.map((mutant) => diffBlock(sourceOf(mutant, report), mutant, "same runs", style));
    return [[style.strong("These changes have no effect:")], ...diffs];
  }
  const places = new Map<string, number[]>();
  for (const mutant of mutants) {
    const source = sourceOf(mutant, report);
    places.getOrInsert(`${mutant.within}, at ${source.name}`, []).push(source.lineOf(mutant.focus.start));
  }
  const rows = [...places].map(([place, lines]) => [
    groupDigits(lines.length),
    `in ${sanitize(place)}:${[...new Set(lines)].join(", ")}`,
  ]);
  const title = "These changes have no effect, and `--format json` has their diffs:";
  return [titled(style.strong(title), formatTable(rows, [1]))];
}

function unbrokenBlocks(unbroken: readonly UnbrokenClaim[], style: Style): readonly (readonly string[])[] {
  const certain = unbroken.filter(({ undecided }) => undecided === 0).map(unbrokenLine);
  const open = unbroken.filter(({ undecided }) => undecided > 0).map(unbrokenLine);
  return [
    titled(style.strong("No change breaks these claims:"), certain),
    titled(style.strong("No change was found to break these claims, but limits or errors left them open:"), open),
  ];
}

function unbrokenLine({ name, undecided, ignored }: UnbrokenClaim): string {
  const open = undecided === 0 ? "" : `: undecided for ${pluralize(undecided, "change")}`;
  const own = ignored === undefined ? "" : `, not counting ${pluralize(ignored, "change")} of definitions that it uses`;
  return indented(name + open + own);
}

function indented(text: string): string {
  return `  ${sanitize(text)}`;
}

/** The comparison of the runs says more than the counts. */
function shownEffect({ effect, difference, emptied }: Unnoticed): keyof typeof ADVICE {
  if (emptied !== undefined) return "empty claim";
  if (difference === undefined) return effect;
  if (difference.lost + difference.added === 0) return "same runs";
  return effect === "same counts" ? "other runs" : effect;
}

function isFolded(outcome: Unnoticed): boolean {
  return shownEffect(outcome) === "same runs" && !outcome.isRejectedByCount;
}

function isListedApart(outcome: Unnoticed): boolean {
  return isFolded(outcome) || outcome.emptied !== undefined;
}

function describeEmptied({ emptied }: Unnoticed): string | false {
  return emptied !== undefined && `empties ${joinWords(emptied)}`;
}

function isPermissive({ mutant, outcome }: Tried): boolean {
  return outcome.status === "unnoticed" && !mutant.isOfStart && outcome.effect.startsWith("more");
}

/** Returns the number of steps that a change loses or adds, or at least the difference of the counts. */
function weightOf({ mutant, outcome }: Tried, baselines: readonly Baseline[]): number {
  // Another initial value often only shifts all states.
  if (outcome.status !== "unnoticed" || mutant.isOfStart) return 0;
  const { difference, steps, model } = outcome;
  if (difference !== undefined) return difference.lost + difference.added;
  return Math.abs(steps - (baselines.find((each) => each.model === model)?.steps ?? 0));
}

function titled(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

function describeBaseline({ model, states, steps, claims }: Baseline, source: Source): string {
  const named = claims.filter(({ kind, status }) => kind !== "deadlock" || status === "fails");
  const verdicts = named.map(({ kind, name, status }) => {
    if (kind === "deadlock") return "a deadlock";
    return status.startsWith("holds") ? name : `${name} (${status})`;
  });
  const where = model === undefined ? source.name : `${source.name}, model ${model}`;
  const size = `${pluralize(states, "state")}, ${pluralize(steps, "step")}`;
  return `${where}: ${size}${verdicts.length === 0 ? "" : `, with ${joinWords([...new Set(verdicts)])}`}`;
}

function describeEffect(outcome: Unnoticed, { baselines, isLab }: MutationReport): string {
  const { effect, model, difference } = outcome;
  if (difference !== undefined && effect === "same counts")
    return `other runs: ${pluralize(difference.lost, "step")} lost, ${groupDigits(difference.added)} new`;
  const isAboutCount = /^(?:more|fewer)/.test(effect);
  const counted = effect.endsWith("states") ? "states" : "steps";
  const before = baselines.find((each) => each.model === model)?.[counted] ?? 0;
  const counts = isAboutCount ? `: ${groupDigits(outcome[counted])}, not ${groupDigits(before)}` : "";
  const isInModel = isLab && (isAboutCount || effect === "allows other runs" || effect === "forbids runs");
  const rejected = outcome.isRejectedByCount ? "; only an expected count rejects it" : "";
  return `${effect}${isInModel ? ` in model ${model}` : ""}${counts}${rejected}`;
}

function noticeRows(tried: readonly Tried[]): readonly (readonly string[])[] {
  const notices = tried.flatMap(({ outcome }) => (outcome.status === "noticed" ? [outcome.by] : []));
  return Object.entries(NOTICED_BY).flatMap(([kind, text]) => {
    const found = notices.filter((each) => each.kind === kind);
    const counts = new Map<string, number>();
    for (const { name } of found) if (name !== undefined) counts.set(name, (counts.get(name) ?? 0) + 1);
    const names = [...counts].sort((a, b) => b[1] - a[1]).map(([name, count]) => `${sanitize(name)} ${count}`);
    return found.length === 0 ? [] : [[groupDigits(found.length), counts.size ? `${text}: ${names.join(", ")}` : text]];
  });
}

/** `12 changes: 9 noticed, 2 unnoticed, 1 skipped as invalid`. `all`: the number of mutants, if more are to come. */
export function describeTotals(tried: readonly Tried[], all?: number): string {
  const totals = totalsOf(tried);
  const shown = STATUSES.filter((status, at) => at < 2 || totals[status] > 0);
  const parts = shown.map((each) => `${groupDigits(totals[each])} ${each === "skipped" ? "skipped as invalid" : each}`);
  const done = all === undefined ? "" : `${groupDigits(tried.length)} of `;
  return `${done}${pluralize(all ?? tried.length, "change")}: ${parts.join(", ")}`;
}

export function formatMutationJson(report: MutationReport): string {
  const { source, isLab, baselines, tried, unbroken, tla } = report;
  const mutants = tried.map(({ mutant, outcome }) => {
    const { file, within, focus, span, replacement, description } = mutant;
    const changed = sourceOf(mutant, report);
    const place = { file, ...changed.position(focus.start), within };
    const diff = tla && formatPatch(changed, mutant);
    const shown = outcome.status === "noticed" ? { ...outcome, by: { ...outcome.by, isFailure: undefined } } : outcome;
    return { ...place, description, edit: { ...span, replacement }, diff, ...shown };
  });
  const { "not checked": notChecked, ...others } = totalsOf(tried);
  const head = { format: "everystep-mutate", version: 1, file: source.name, isLab };
  const whole = {
    ...head,
    models: baselines,
    mutants,
    unbroken,
    shared: tla?.shared,
    totals: { ...others, notChecked },
  };
  return `${JSON.stringify(whole, undefined, 2)}\n`;
}
