import { lineAt } from "../../../core/base/sources/locate.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { ReductionUsed } from "../../../core/contracts/reduction.js";
import { listRemarks, subjectOf } from "../../../core/contracts/remark.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { abridgeList, groupDigits, joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { languageOf } from "../../../speed/language.js";
import { hasEffects } from "../../effects.js";
import { monitoredModel } from "../../monitor/monitored.js";
import { partialOrdersOf } from "../../reduce/partial-order.js";
import { reduceModel } from "../../reduce/reduce.js";
import { adviseOnUncheckable } from "../../temporal/uncheckable.js";
import { formatReductionHint } from "../reduction.js";
import { listGrowing } from "../remarks/coverage.js";
import { findDescribed } from "../remarks/described-search.js";
import { describeAttempt } from "../remarks/renumbering.js";
import { adviseOnLacks, adviseToRaise, offerBounds, type Search } from "./bounds.js";
import { formatCheckCommand, formatProveCommand } from "./command.js";
import { adviseAfterHunt } from "./hunt.js";
import type { Suggestion } from "./suggestion.js";
import { describeObstacle, describeProposals, findSymmetricTypes, formatLines } from "./symmetry.js";

const STATES_OF_LONG_SEARCH = 1_000_000;
const CONSTRAIN =
  "If numbers or lists grow for ever, bound each with a `CONSTRAINT`. The runs beyond it stay unchecked.";
const HUNT = "To look only for bugs, use `--hunt`.";
const CHECK = { kind: "check" } as const;

/** The lines of one piece of advice. It has none if it does not apply. */
type Entry = readonly Suggestion[];

/** Returns the lines that lead from a long or unfinished search to a verdict. */
export function adviseOnSize(result: CheckResult, model: Outline, flags: Search["flags"] = {}): readonly string[] {
  return suggestOnSize(result, model, flags).map(({ text }) => text);
}

/** A property that cannot be checked can also prevent the renumbering that would decide the other claims. */
function adviseOnRefusal({ claims }: CheckResult, model: Outline, flags: Search["flags"]): string {
  // The parts of one formula share its name.
  const namesWith = (status: string) => new Set(claims.flatMap((each) => (each.status === status ? each.name : [])));
  const open = Array.from(namesWith("undecided").difference(namesWith("not checked yet")), (name) => `--claim ${name}`);
  const advice = adviseOnUncheckable(model);
  return flags === "page" || open.length === 0
    ? advice
    : `${advice} To check the others alone, pass \`${open.join(" ")}\`.`;
}

/** Like `adviseOnSize`, with the edits and follow-ups of the lines. */
export function suggestOnSize(result: CheckResult, model: Outline, flags: Search["flags"]): readonly Suggestion[] {
  const { cut, counts, status, bounded } = result;
  if (result.isHunt) return plainLines(adviseAfterHunt(result));
  const isEnded = cut === undefined || (cut.kind === "exit" && cut.isAccepted);
  if (status === "incomplete" && isEnded && result.gaps !== undefined)
    return [printable({ text: ["Next:", ...new Set(result.gaps.map(({ repair }) => repair))].join(" ") })];
  const isRefused = result.claims.some((each) => each.kind === "property" && each.status === "not checked yet");
  if (status === "incomplete" && isRefused)
    return [printable({ text: `Next: ${adviseOnRefusal(result, model, flags)}` })];
  const search = searchOf(result, model, flags);
  if (cut === undefined && bounded?.isAlone) {
    if (status !== "incomplete") return [];
    const next = offerBounds(search) ?? adviseOnLacks(search) ?? adviseToRaise(search, findDescribed(result));
    return [printable({ ...next, text: `Next: ${next.text}` })];
  }
  const isLarge = cut === undefined ? counts.states > STATES_OF_LONG_SEARCH : isCutBySize(result);
  if (!isLarge || status === "fails") return [];
  const { savings, obstacles } = findSavings(search);
  const isBrief = cut !== undefined && (flags === "page" || flags.isBrief === true);
  const causes = [...describeOrders(search), ...(isBrief || listGrowing(result).length > 0 ? [] : obstacles)];
  if (cut === undefined) return [...plainLines(causes), ...savings].map(printable);
  const { outcome = "", claims = [] } = result.renumberingAttempt ?? {};
  const attempt = plainLines(describeAttempt(result, flags !== "page"));
  // These sentences name their own remedy.
  const remedies = ["switched off", "out of time", "running"].includes(outcome) ? attempt : [];
  // What an attempt has shown stays in a brief report.
  const isNews = outcome === "failed" || (outcome === "refused" && claims.length > 0);
  const news = remedies.length > 0 || (isBrief && !isNews) ? [] : attempt;
  const ofRenumbering = remedies.map((line) => ({ ...line, followUp: CHECK }));
  const ofBounds = [offerBounds(search) ?? []].flat();
  // Renumbering can give a verdict for all runs, unless it has had its whole budget.
  const remedying = cut.kind === "endless" ? [...ofBounds, ...ofRenumbering] : [...ofRenumbering, ...ofBounds];
  // No saving gives an end to a search that has none.
  const needsBounds = mayBeEndless(result) || (bounded?.isAlone === true && ofBounds.length > 0);
  const [next = adviseOnNextStep(search), ...others] = needsBounds ? remedying : [...savings, ...remedying];
  const aside = [...(needsBounds ? savings : []), ...adviseOnProof(search)];
  const followUp = next.followUp ?? (flags === "page" && !next.repair ? CHECK : undefined);
  // More time only helps a search that a limit has ended.
  const isUnlimited = cut.kind === "interrupted" || cut.kind === "memory" || cut.kind === "endless";
  const withoutIdleButton = (line: Suggestion): Suggestion =>
    isUnlimited && line.followUp === CHECK ? { ...line, followUp: undefined } : line;
  const text = ["Next:", next.text, ...(isWorthHunting(search) ? [HUNT] : [])].join(" ");
  const lines = [...news, ...plainLines([...causes, ...describeClocks(model)]), ...aside, ...others];
  return [...lines, { ...next, followUp, text }].map(withoutIdleButton).map(printable);
}

export function mayBeEndless(result: CheckResult): boolean {
  return result.isEndless === true || listGrowing(result).length > 0;
}

function adviseOnProof(search: Search): Entry {
  if (search.flags === "page" || !search.flags.mayProve) return [];
  return [{ text: `A proof covers all runs, but may need lemmas: ${formatProveCommand(search)}.` }];
}

/** A small limit on states or depth does not show that the model is large. */
function isWorthHunting({ result, model, flags }: Search): boolean {
  const { cut, counts, bounded, isCutAmongInitial } = result;
  if (flags === "page" || bounded?.isAlone || isCutAmongInitial || cut?.kind === "endless") return false;
  const isAtCount = cut?.kind === "max-states" || cut?.kind === "max-depth";
  return (!isAtCount || counts.states >= STATES_OF_LONG_SEARCH) && !hasEffects(model);
}

function plainLines(texts: readonly string[]): Entry {
  return texts.map((text) => ({ text }));
}

function printable(line: Suggestion): Suggestion {
  return { ...line, text: sanitize(line.text) };
}

/**
 * Returns what a long search says in a pause.
 *
 * @param stop the key or button that ends the search
 */
export function describeInterim(interim: CheckResult, stop: string): readonly string[] {
  if (interim.status === "fails") {
    const failed = interim.claims.filter(({ status }) => status === "fails");
    const found = failed.map(({ kind, name }) => (kind === "deadlock" ? "a deadlock" : `a violation of ${name}`));
    return [`Found ${sanitize(joinWords(found) || "an error")}. Looking for a shorter trace. ${stop} shows this one.`];
  }
  const growing = listGrowing(interim);
  const [first, ...others] = growing;
  if (first === undefined) return [];
  const isHopeful = interim.renumberingAttempt?.outcome === "running";
  const names = joinWords(abridgeList(growing, 1, isHopeful ? 2 : 3));
  const subject = `${names} ${others.length > 0 ? "keep" : "keeps"} growing`;
  const end = interim.isEndless ? ", so the search has no end" : ", so it may never end";
  const outlook = isHopeful ? ". Renumbering may still give a verdict" : end;
  return [`${subject}${outlook}. ${stop} shows what is covered.`];
}

/** Names no edit and no number that a guess has chosen, and nothing after which a faulty spec holds. */
function adviseOnNextStep(search: Search): Suggestion {
  const { result, flags } = search;
  const { cut, bounded, language } = result;
  if (result.isCutAmongInitial && !result.walks?.runs)
    return { text: "Take each initial value from as small a set as its conditions allow. That hides no bug." };
  if (mayBeEndless(result) && language === "tla") return { text: CONSTRAIN };
  if (mayBeEndless(result) || bounded?.isAlone) {
    const advice = adviseOnLacks(search);
    // No bound has room for a loop whose numbers rise.
    if (advice === undefined && result.renumberingAttempt?.hasOnlyLoops) return { text: "Prove it with `progress`." };
    if (advice !== undefined || !bounded?.isAlone) return advice ?? adviseToRaise(search);
  }
  if (flags === "page" && cut?.kind === "interrupted" && bounded?.isAlone) return adviseToRaise(search);
  if (flags === "page" && cut?.kind === "interrupted") return { text: "Press Check, and let it run longer." };
  if (flags === "page" && cut?.kind === "memory")
    return { text: "The page has no more memory. To cover more, check the spec on the command line." };
  if (flags === "page") return { text: "Search for longer.", followUp: CHECK };
  if (cut?.kind === "memory" || cut?.kind === "disk")
    return { text: 'See "No verdict" in the manual for how to save states.' };
  if (bounded?.isAlone && cut?.kind === "interrupted") return { text: "Let this search end, or lower its bounds." };
  const longer = cut?.kind === "interrupted" ? "Run it longer" : `Raise \`--${cut?.kind}\``;
  const isResumable = (cut?.kind === "interrupted" || cut?.kind === "time") && !bounded?.isAlone;
  return {
    text: isResumable
      ? `${longer}. With \`--checkpoint FILE\`, you can stop it and resume.`
      : `${longer} to cover more.`,
  };
}

function searchOf(result: CheckResult, model: Outline, flags: Search["flags"]): Search {
  const checked = new Set(result.claims.flatMap((each) => (each.status === "not selected" ? [] : each.name)));
  const claims = [...new Set(model.claims.map(({ name }) => name))].filter((name) => checked.has(name));
  return { result, model, flags, claims };
}

function isCutBySize({ cut }: CheckResult): boolean {
  if (cut?.kind === "exit") return false;
  return cut?.kind === "memory" ? cut.reason === undefined : cut?.kind !== "cluster";
}

/** Returns the changes that save states and hide nothing, and what prevents symmetry. */
function findSavings(search: Search): { readonly savings: Entry; readonly obstacles: readonly string[] } {
  const { result, model, flags, claims } = search;
  const reduction = result.bounded?.isAlone || result.isEndless ? undefined : findReduction(search);
  // Symmetry turns off the reduction of mailboxes, which can save far more. So that one gets the first try.
  const keepsMailboxes = (reduction ?? (result.cut ? undefined : result.reduction))?.channels !== undefined;
  const isOff = (flags !== "page" && flags.symmetry === false) || result.symmetry?.unreduced !== undefined;
  const types = isOff || keepsMailboxes ? [] : findSymmetricTypes(model, claims);
  const proposals = types.filter((type) => type.kind === "proposal");
  const reducer = flags === "page" ? "a reduced model" : "`--reduce`";
  const conflict = `But with symmetry, ${reducer} tries the steps on mailboxes in every order. That may cost more.`;
  const symmetry = [describeProposals(proposals), ...(result.reduction?.channels ? [conflict] : [])].join(" ");
  return {
    savings: [
      ...(proposals.length > 0 ? [{ text: symmetry }] : []),
      ...adviseOnLabels(model),
      ...(reduction ? adviseOnReduction(search, reduction) : []),
    ],
    obstacles: [...new Set(types.flatMap((type) => (type.kind === "proposal" ? [] : describeObstacle(type))))],
  };
}

/** In the page, only a model of a `.steps` spec can ask for the reduction. */
function adviseOnReduction(search: Search, reduction: ReductionUsed): Entry {
  if (search.flags !== "page")
    return [{ text: formatReductionHint(reduction, formatCheckCommand(search, { "--reduce": true })) }];
  if (search.result.language === "tla") return [];
  const { chosen, source } = search.model;
  const start = chosen === undefined ? source.text.length : chosen.span.end - 1;
  const edit = chosen === undefined ? "\nmodel first { reduced }\n" : " reduced ";
  const repair = { label: "Add this word", span: { start, end: start }, text: edit };
  return [{ text: formatReductionHint(reduction, "a model with the word `reduced`"), repair }];
}

/** Returns what `--reduce` would do, if it is off. A cycle proviso would cost more than it saves. */
function findReduction({ result, model, claims, flags }: Search): ReductionUsed | undefined {
  // The result of a search that was ended from outside does not name its reduction.
  const isOn = result.reduction ?? model.chosen?.isReduced ?? (flags !== "page" && flags.options?.["--reduce"]);
  if (isOn || result.claims.some(({ induction }) => induction)) return undefined;
  const options = { reduce: true, claims, maxDepth: result.cut?.kind === "max-depth" ? result.cut.limit : undefined };
  const searched = monitoredModel(model, claims);
  const reduced = partialOrdersOf(searched, options, {})[0] ?? reduceModel(searched, options).model;
  return reduced.claims.some(({ isProviso }) => isProviso) ? undefined : reduced.reduction;
}

function adviseOnLabels(model: Outline): Entry {
  return (languageOf(model).advising?.emptySteps(model) ?? []).map(({ name, span }) => {
    const line = formatLines([lineAt(model.source, span.start)]);
    const text = `The step in ${line} does nothing, but adds states: remove \`${name}:\`.`;
    const repair = {
      label: "Remove this label",
      span: { start: span.start, end: span.start + name.length + 1 },
      text: "",
    };
    return model.source.text.startsWith(`${name}:`, span.start) ? { text, repair } : { text };
  });
}

function describeClocks(model: Outline): readonly string[] {
  const clocks = languageOf(model).advising?.clocks(model);
  if (clocks === undefined) return [];
  if ("ticks" in clocks)
    return [
      `\`${clocks.name}\` has the longest span, ${groupDigits(clocks.ticks)} ticks. A longer tick saves states. ` +
        "It can hide a bug, unless you round each duration against the design.",
    ];
  return [
    `If \`${clocks.name}\` is physical time, remove it and ${clocks.action}. Use the built-in \`now\`, and give ` +
      'instants the type `time`. See "Time" in the reference.',
  ];
}

/** If a search without the claim has finished, a note says more. */
function describeOrders({ result, flags }: Search): readonly string[] {
  const open = result.claims.find(({ linearizable, status }) => linearizable && status === "undecided");
  if (open === undefined || listRemarks("note", result).some((note) => subjectOf(note) === open.name)) return [];
  const cause = `${open.name} adds states: it keeps its object for each possible order of calls.`;
  return [flags === "page" ? cause : `${cause} \`--claim deadlock\` shows the size of the spec alone.`];
}
