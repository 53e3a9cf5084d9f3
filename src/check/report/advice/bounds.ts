import { formatBoundedLine, includesBounds } from "../../../core/base/bounds.js";
import { lineAt } from "../../../core/base/sources/locate.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult, Rung } from "../../../core/contracts/result.js";
import { joinWords } from "../../../core/report/phrases.js";
import { findDescribed, isOfEvents, lacksOf, listOpen } from "../remarks/described-search.js";
import { formatCheckCommand, type Subject } from "./command.js";
import type { Suggestion } from "./suggestion.js";
import { formatLines } from "./symmetry.js";

/*
 * Leads from a search within bounds to a model that accepts them, as in
 *
 *     model ci like right { bounded messages 3, numbers 2 }
 *
 * The smallest bounds hold most easily. So that line is offered only if its runs do all that the spec names.
 */

export interface Search extends Subject {
  readonly result: CheckResult;
}

const LESS_FAIRNESS =
  "That needs a fair run which stays within the bounds for ever. So let the step that starts new work stop: " +
  "take away its fairness, or give its process a branch to `done`. That hides no bug.";

const OTHER_BOUNDS =
  "A search by events covers no deadlock and no property. For those, bound `messages` and `numbers` instead.";

/** Returns undefined unless a complete search within bounds lacks nothing, and covers each open claim. */
export function offerBounds(search: Search): Suggestion | undefined {
  const { result, model, flags } = search;
  const rung = findDescribed(result);
  if (rung === undefined || result.gaps !== undefined || adviseOnLacks(search) !== undefined) return undefined;
  const line = formatBoundedLine(rung.bounds);
  const { chosen, source } = model;
  if (chosen?.boundsSpan !== undefined) {
    const place = formatLines([lineAt(source, chosen.boundsSpan.start)]);
    return isOfModel(rung, model) ? undefined : { text: `To accept these bounds, write \`${line}\` in ${place}.` };
  }
  const name = unusedModelName(model);
  const declaration = `model ${name}${chosen?.name ? ` like ${chosen.name}` : ""} { ${line} }`;
  const then = flags === "page" ? "" : `, and run ${formatCheckCommand(search, { "--model": [name] })}`;
  const end = source.text.trimEnd().length;
  return {
    text: `To accept these bounds, add the line \`${declaration}\`${then}.`,
    repair: { label: "Add this model", span: { start: end, end }, text: `\n\n${declaration}`, model: name },
  };
}

/** Says how to get a search within bounds that a model could accept. Returns undefined if there is one, or none. */
export function adviseOnLacks(search: Search): Suggestion | undefined {
  const { result, model, flags, claims } = search;
  const rung = findDescribed(result);
  if (rung === undefined) return undefined;
  const { untaken, unreached, untested, isCrowded, isUnwitnessed, uncovered } = lacksOf(rung, result);
  if (isOfEvents(rung)) return uncovered.length > 0 ? { text: OTHER_BOUNDS } : adviseToRaise(search, rung);
  const expected = model.chosen?.expectations.some(({ kind }) => kind === "fails" || kind === "deadlock");
  const idle = [...untaken, ...unreached];
  const lacking = [...idle, ...(isCrowded ? ["a late message"] : []), ...(expected ? ["the expected failure"] : [])];
  if (lacking.length > 0) {
    const dead =
      idle.length > 0 ? ` If no bound helps, look for a condition that keeps ${joinWords(idle, "or")} out.` : "";
    const raise = adviseToRaise(search, rung);
    return { ...raise, text: `These bounds lack ${joinWords(lacking)}. ${raise.text}${dead}` };
  }
  if (untested.length > 0) return { text: `These bounds do not test ${joinWords(untested, "or")}. ${LESS_FAIRNESS}` };
  if (rung.renumbered && (uncovered.length > 0 || isUnwitnessed || model.time))
    return result.cut ? adviseToRaise(search) : { text: "Bound `numbers` too." };
  const inductive = listOpen(result).filter(({ kind }) => kind === "inductive invariant");
  const left = [...uncovered, ...inductive].map(({ name }) => name);
  if (left.length === 0) return undefined;
  const others = claims.filter((name) => !left.includes(name));
  const command = flags === "page" ? "" : `: ${formatCheckCommand({ ...search, claims: others }, {})}`;
  return { text: `No search within bounds decides ${joinWords(left, "or")}. Check the other claims alone${command}.` };
}

/** The rising bounds of a plain check have had only a part of its time. */
export function adviseToRaise(search: Search, rung?: Rung): Suggestion {
  const { result, model, flags } = search;
  const { chosen, source } = model;
  if (!result.bounded?.isAlone) {
    const command = flags === "page" ? "" : `: ${formatCheckCommand(search, { "--bounded": true })}`;
    return { text: `Give all the time to rising bounds${command}.`, followUp: { kind: "bounds" } };
  }
  if (flags === "page" && result.cut?.kind === "interrupted")
    return { text: "Let the search within bounds run longer.", followUp: { kind: "bounds" } };
  if (result.cut !== undefined) {
    const remedy = result.cut.kind === "time" ? "Raise `--time`, or use" : "Use";
    return { text: `${remedy} fewer processes or smaller constants, so that larger bounds fit.` };
  }
  const span = rung && isOfModel(rung, model) ? chosen?.boundsSpan : undefined;
  return { text: `Raise a bound${span ? ` in ${formatLines([lineAt(source, span.start)])}` : ""} to cover more.` };
}

function isOfModel(rung: Rung, { chosen }: Outline): boolean {
  const { bounds } = chosen ?? {};
  return bounds !== undefined && includesBounds(bounds, rung.bounds) && includesBounds(rung.bounds, bounds);
}

function unusedModelName({ source }: Outline): string {
  const texts = [source, ...source.others.map((each) => each.source)].map(({ text }) => text);
  const words = new Set(texts.join(" ").match(/\w+/g));
  let name = "ci";
  for (let number = 2; words.has(name); number++) name = `ci${number}`;
  return name;
}
