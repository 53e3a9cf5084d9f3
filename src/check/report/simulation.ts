import type { Source } from "../../core/base/source.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import { groupDigits, joinBlocks, joinWords, pluralize } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { inLanguage } from "../../core/report/values.js";
import type { Decided } from "../decide/decision.js";
import { formatClaimName, formatFailure } from "./claims.js";
import { formatNoteLines } from "./findings.js";
import { listUncheckedAlgorithms } from "./remarks/of-pluscal.js";
import { listAssumptionLines, listHeadlineSentences } from "./remarks/placement.js";
import { formatFaultLines } from "./runtime-errors.js";
import { formatClaimBlocks, formatHeadingLines, formatRemarkBlocks } from "./text.js";
import { formatTraceLines, type SourceDisplay } from "./trace.js";
import { formatUnchecked, listForgotten, listShownNotes } from "./unchecked-claims.js";
import { listFailures } from "./verdict/headline.js";
import { formatUndecided } from "./verdict/undecided.js";

/** True if the runs found no initial state, so that they checked nothing. */
export function hasNoInitialState({ status, endings, sample }: SimulationResult): boolean {
  return status !== "fails" && endings.done > 0 && sample?.states.length === 0;
}

/** True if the runs have checked each selected claim, or have reached it without an error. */
export function coversClaims(result: SimulationResult): boolean {
  const isReached = (result.reached ?? []).every(({ runs, errors }) => runs > 0 && errors === 0);
  return isReached && listIgnored(result).length === 0;
}

/** True if claims are selected, and the runs have evaluated none. */
export function checksNoClaim({ checked, unchecked, reached }: SimulationResult): boolean {
  return unchecked.length > 0 && checked.length === 0 && reached === undefined;
}

/** Formats the warning before runs that can check none of these claims. */
export function formatNoClaim(names: readonly string[], style: Style): string {
  const list = joinWords(names.map(sanitize));
  return `${style.caution("No claim is checked:")} a simulation cannot check ${list}. Use \`everystep check\`.`;
}

/** Returns the selected claims that the runs have not evaluated. */
function listIgnored({ unchecked, reached = [] }: SimulationResult): SimulationResult["unchecked"] {
  return unchecked.filter(({ name }) => !reached.some((each) => each.name === name));
}

/** `Tie: reached in 93 of 1,000 runs` */
function formatReachedLines({ reached = [], runs: all }: SimulationResult): string[] {
  return reached.map(({ name, runs, errors }) => {
    const error = errors === 0 ? "" : `, and has an error in ${groupDigits(errors)}`;
    return `${sanitize(name)}: reached in ${groupDigits(runs)} of ${pluralize(all, "run")}${error}`;
  });
}

/** Formats the report of `simulate`: the failures, or else its samples. */
export function formatSimulation(result: Decided<SimulationResult>, options: SourceDisplay): string {
  return inLanguage(result.language, () => {
    const { style } = options;
    const heading = formatHeadingLines(result, style, options.source);
    if (hasNoInitialState(result)) {
      const why = "there is no initial state. `everystep check` lists the conditions that rule them all out.";
      return joinBlocks([heading, [`${style.caution(style.strong("Incomplete"))}: ${why}`]]);
    }
    const { claims: violated, faults } = result.shortened ?? result;
    const failing = violated.filter(({ trace }) => trace !== undefined);
    const blocks = [
      heading,
      ...faults.map((fault) => formatFaultLines(fault, options)),
      ...formatClaimBlocks(failing, options),
      ...violated.flatMap((claim) => (claim.trace ? [] : [[`${formatClaimName(claim)} ${formatFailure(claim)}.`]])),
    ];
    if (blocks.length === 1 && result.sample !== undefined) {
      for (const [at, trace] of (result.earlierSamples ?? []).entries())
        blocks.push([`Trace ${at + 1} of ${result.runs}:`, "", ...formatTraceLines(trace, options)]);
      const steps = pluralize(result.sample.states.length - 1, "step");
      const title = result.sampleSteps === undefined ? "The last trace:" : `The first ${steps} of the last trace:`;
      blocks.push([title, "", ...formatTraceLines(result.sample, options)]);
    }
    const notes = formatNoteLines(listShownNotes(result, options.full), options.source, style);
    blocks.push(...formatRemarkBlocks(result, options, { notes }));
    const ignored = listIgnored(result).map(({ kind, name }) => `  ${kind} ${sanitize(name)}`);
    if (ignored.length > 0) blocks.push(["Not checked, because only `everystep check` can decide them:", ...ignored]);
    blocks.push(formatVerdict(result, style, options.source));
    return joinBlocks(blocks);
  });
}

/** Formats the verdict, and how to repeat the simulation. */
export function formatVerdict(result: Decided<SimulationResult>, style: Style, source?: Source): string[] {
  const caveat = "A simulation is not a proof: `everystep check` visits every state.";
  const omitted = [...listIgnored(result), ...(result.notSelected ?? [])].map(({ name }) => name);
  const unchecked = formatUnchecked([...listForgotten(result), ...omitted], result.checked.length === 0);
  const verdict =
    result.status === "fails"
      ? `${style.bad("Fails")}: ${joinWords(listFailures(result))}.`
      : result.gaps
        ? formatUndecided(result.gaps, style)
        : [
            `${style.good(style.strong("No violation found"))}.`,
            caveat,
            ...unchecked.map((each) => style.caution(each)),
          ].join(" ");
  const ends = formatEndings(result);
  const runs = result.stopped === undefined || result.runs === 0 ? "" : ` --runs ${result.runs}`;
  const stop = { time: "The time limit ended the simulation.", interrupted: "The simulation was interrupted." };
  const remarks = [...listUncheckedAlgorithms(result.pluscal, true), ...listHeadlineSentences(result, source)];
  return [
    [verdict, ...remarks.map((each) => style.caution(each))].join(" "),
    ...formatReachedLines(result),
    ...(result.stopped === undefined ? [] : [stop[result.stopped]]),
    `${pluralize(result.runs, "run")} of ${pluralize(result.steps, "step")} in all` +
      `${ends === "" ? "" : ` (${ends})`}; ` +
      `repeat it with --seed ${result.seed}${result.mix ? " --mix" : ""}${result.calm ? " --calm" : ""}${runs}.`,
    ...listAssumptionLines(result),
  ];
}

/** `98 of full length, 2 ended in a deadlock` */
function formatEndings({ runs, endings: ended, checked, gaps }: SimulationResult): string {
  const bounds = checked.some(({ linearizable }) => linearizable) ? " or a bound such as `pending max`" : "";
  const words: readonly (readonly [number, string])[] = [
    [ended.length, "of full length"],
    [ended.done, "ended as the spec allows"],
    [ended.deadlock, "ended in a deadlock"],
    [ended.constraint, `left a constraint${bounds}`],
    [ended.violation, gaps ? "ended early" : "ended in a violation"],
    [Object.values(ended).reduce((left, count) => left - count, runs), "stopped"],
  ];
  return words
    .filter(([count]) => count > 0)
    .map(([count, ending]) => `${count} ${ending}`)
    .join(", ");
}
