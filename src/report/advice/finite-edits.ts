import type { Span } from "../../base/source.js";
import { lineAt } from "../../base/sources/locate.js";
import { checkClaims } from "../../check/check-claims.js";
import {
  extentOf,
  greatestCompared,
  isWithinGuard,
  listParts,
  startOf,
  valuesOfPart,
} from "../../check/growth/parts.js";
import type { CheckOptions } from "../../check/options.js";
import { startClock } from "../../check/progress.js";
import type { CrashEdit } from "../../engine/crash-caveat.js";
import type { Counting, Raise } from "../../engine/language.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import { languageOf } from "../../languages.js";
import { joinWords, pluralize } from "../phrases.js";
import type { TriedEdit } from "./command.js";
import { isCutBySize, listGrowing } from "./large-search.js";
import { formatLines } from "./symmetry.js";

/*
 * Seeks an edit that makes an endless spec finite, by searching the edited spec. It wraps a counter of which only a
 * remainder is read. It limits any other one by a guard, and allows the runs to end there.
 */

/**
 * All trials together visit `factor` times the states of the check, within these bounds. The depth stops a log that
 * still grows. Only steps that are very slow use up the seconds.
 */
const BUDGET = { factor: 3, least: 200_000, most: 2_000_000, stepsPerState: 10, depth: 1000, seconds: 6 };
const INTERPRETER_COST = 20;

/** After an interrupt or a time limit, the user waits for the end. */
const SECONDS_AFTER_STOP = 2;

/** The limits lie this far above the least one. A clock may need several ticks for one operation. */
const ROOMS = [0, 1, 2, 4, 7];

/** A trial with this much room and this many states gets no higher limit. */
const ENOUGH = { room: 2, states: 1000 };

/** A higher limit is only tried if this many times the states of the last one fit into the budget. */
const GROWTH_PER_LIMIT = 20;

type Search = (edits: readonly CrashEdit[], claims: readonly string[]) => Promise<Searched | undefined>;

interface Searched {
  readonly found: CheckResult;
  /** The states that later trials may visit. */
  readonly left: number;
}

export interface TrialOptions extends CheckOptions {
  /** Called before the first trial, with the time for all of them. */
  readonly onTrial?: ((seconds: number) => void) | undefined;
}

/** Returns undefined at once unless the size of the spec has cut off its check. */
export async function tryFiniteEdits(
  result: CheckResult,
  model: Outline,
  options: TrialOptions = {},
): Promise<TriedEdit | undefined> {
  const { status, cut, walks } = result;
  if (status !== "incomplete" || cut === undefined || !isCutBySize(result)) return undefined;
  if (cut.kind === "memory" || result.isCutAmongInitial || walks?.endWithin !== undefined) return undefined;
  const counting = languageOf(model).counting?.(model);
  if (counting === undefined || counting.raises.length === 0) return undefined;
  const { raises, start } = selectRaises(counting, result, model);
  if (raises.length === 0) return undefined;
  const search = searcherOf(counting, result, options);
  const selected = result.claims.filter(({ kind, status }) => kind !== "deadlock" && status !== "not selected");
  const claims = selected.map(({ name }) => name);
  const wraps = raises.flatMap(({ span, wrapped }) => (wrapped ? { span, text: wrapped } : []));
  const wrapLines = wraps.map(
    ({ span, text }) => `In ${lineOf(span, model)}, replace ${quoteAt(span, model)} by \`${text}\`.`,
  );
  const limited = raises.filter(({ wrapped }) => wrapped === undefined);
  if (limited.length === 0) {
    const trial = await search(wraps, claims);
    // A remainder may lie outside the type of the counter.
    if (trial === undefined || trial.found.faults.length > 0) return undefined;
    if (mayFailByEdit(trial.found, counting)) return undefined;
    const head = "Wrap the counter, since only its remainder is read. That hides no violation of an invariant.";
    return { lines: [head, ...wrapLines, describeTrial(trial.found)] };
  }

  const safety = selected.filter(isSafety);
  const checked = safety.map(({ name }) => name);
  if (checked.length === 0 && claims.length > 0) return undefined;
  let best: TriedEdit | undefined;
  for (const room of ROOMS) {
    const limit = limitOf(limited, start + 1 + room, counting, model);
    const searchWith = (end: string) => search([...wraps, ...limit.editsWith(end)], checked);
    const strict = await searchWith(limit.strict);
    const hasUnread = strict !== undefined && isDeadlock(strict.found) && limit.strict !== limit.loose;
    const trial = hasUnread ? await searchWith(limit.loose) : strict;
    if (trial === undefined || isDeadlock(trial.found)) break;
    if (wraps.length > 0 && trial.found.faults.length > 0) break;
    if (mayFailByEdit(trial.found, counting)) break;
    const failed = trial.found.claims.filter(({ status }) => status === "fails");
    if (trial.found.faults.length === 0 && failed.length > 0 && failed.every(({ kind }) => kind === "reachable"))
      continue;
    // The limit itself keeps a handler from reading its mail.
    const isLoose = hasUnread && limited.some(({ receives }) => receives);
    const outcome =
      hasUnread && !isLoose
        ? [UNREAD, `If mail may stay unread, write only \`${limit.loose}\` there. ${describeTrial(trial.found)}`]
        : [describeTrial(trial.found)];
    const risk = isLoose ? "a bug that needs more, and mail that stays unread at the limit" : "a bug that needs more";
    best = {
      lines: [
        `Limit ${joinWords([...new Set(limited.map(({ step }) => step))])}. That hides ${risk}.`,
        ...wrapLines,
        ...limit.linesWith(isLoose ? limit.loose : limit.strict),
        ...outcome,
      ],
      claims: checked.length < claims.length ? checked : undefined,
    };
    const { states } = trial.found.counts;
    const isEnough = room >= ENOUGH.room && states >= ENOUGH.states;
    if (trial.found.status === "fails" || isEnough || GROWTH_PER_LIMIT * states > trial.left) break;
  }
  return best;
}

const UNREAD = "With these edits, a trial ended in a deadlock with unread mail.";

function isSafety({ kind }: CheckResult["claims"][number]): boolean {
  return kind !== "property" && kind !== "always possible" && kind !== "refines";
}

/** A run of the edited spec is one of the spec. But a guard disables a step, and a remainder may make it stutter. */
function mayFailByEdit({ status, claims }: CheckResult, counting: Counting): boolean {
  const failed = claims.filter((claim) => claim.status === "fails");
  return status === "fails" && (!failed.every(isSafety) || counting.readsSteps(failed.map(({ name }) => name)));
}

/** Returns the raises of what may grow for ever, and the number above which a limit must lie. */
function selectRaises({ raises }: Counting, result: CheckResult, model: Outline) {
  const { engine, state } = startOf(model);
  const values = state === undefined ? undefined : engine.values(state);
  const open = values ? listParts(engine, values).filter(({ mayGrow }) => mayGrow) : [];
  const partsOf = ({ variable, after }: Raise) =>
    open.filter(({ name, path }) => name === variable && path.every((field) => !field || after.includes(`.${field}`)));
  const startOfRaise = (raise: Raise): number =>
    Math.max(0, ...partsOf(raise).flatMap((part) => valuesOfPart(part, values ?? []).map(extentOf)));
  const growing = listGrowing(result).map(({ name }) => name);
  const unbounded = raises.filter((raise) => partsOf(raise).length > 0);
  const isGuarded = (raise: Raise) =>
    partsOf(raise).every((part) => isWithinGuard(part, startOfRaise(raise) + 2, model));
  const noted = unbounded.filter(({ variable }) => growing.includes(variable));
  const steady = unbounded.filter((raise) => !raise.mayBeBounded && (noted.includes(raise) || !isGuarded(raise)));
  const selected = steady.length > 0 ? steady : noted;
  // A limit below a constant with which the counter is compared would make that comparison idle.
  const compared = selected.flatMap(partsOf).map((part) => greatestCompared(part, model, () => true) - 1);
  return { raises: selected, start: Math.max(0, ...selected.map(startOfRaise), ...compared) };
}

/** Its function returns undefined unless the search of the edited spec has a verdict. */
function searcherOf(counting: Counting, result: CheckResult, { onTrial, ...options }: TrialOptions): Search {
  const { factor, least, most, stepsPerState, depth } = BUDGET;
  const affordable = result.engine.name === "reference" ? most / INTERPRETER_COST : most;
  let left = Math.min(affordable, Math.max(least, factor * result.counts.states));
  const { cut } = result;
  const allowed = cut?.kind === "time" || cut?.kind === "interrupted" ? SECONDS_AFTER_STOP : BUDGET.seconds;
  const seconds = Math.min(allowed, cut?.kind === "time" ? cut.seconds : Infinity);
  const clock = startClock({ seconds });
  onTrial?.(seconds);
  return async (edits, claims) => {
    const ordered = edits.toSorted((one, other) => one.span.start - other.span.start);
    const isOver = left <= 0 || clock.secondsLeft() === 0 || options.signal?.aborted;
    const edited = isOver ? undefined : counting.compileWith(ordered);
    if (edited === undefined) return undefined;
    const limits = { maxStates: left, maxSteps: stepsPerState * left, maxDepth: depth, seconds: clock.secondsLeft() };
    const found = await checkClaims(edited, { ...options, ...limits, claims, isVariant: true });
    left -= found.counts.states;
    return found.status === "incomplete" ? undefined : { found, left };
  };
}

/** `loose` allows any end once a counter has reached the limit. `strict` also requires that all mail is read. */
function limitOf(raises: readonly Raise[], last: number, { mailboxes, done }: Counting, model: Outline) {
  const { source } = model;
  const name = ["Last", "Limit"].find((each) => !new RegExp(`\\b${each}\\b`).test(source.allText)) ?? "LastCount";
  const quantified = (word: string, keys: Raise["binders"], body: string): string =>
    keys.length === 0 ? body : `(${word} ${keys.map((key) => `${key.name} in ${key.set}`).join(", ")}: ${body})`;
  const reached = [
    ...new Set(raises.map(({ binders, after }) => quantified("exists", binders, `${after} >= ${name}`))),
  ];
  const loose = reached.join(" or ");
  const read = mailboxes.map(({ name, key, crashed }) => {
    const isEmpty = key ? `${name}[${key.name}] == []` : `${name} == []`;
    const body = [isEmpty, ...crashed].join(" or ");
    return key ? quantified("forall", [key], body) : crashed.length > 0 ? `(${body})` : body;
  });
  const strict = read.length === 0 ? loose : [reached.length > 1 ? `(${loose})` : loose, ...read].join(" and ");
  const constant = `const ${name} = ${last}`;
  const guards = raises.map(({ span, before }) => ({ span, text: `when ${before} < ${name}` }));
  const insert = (at: number, text: string): CrashEdit => ({ span: { start: at, end: at }, text });
  const endOf = (end: string): string => (done ? `done when (${source.slice(done)}) or ${end}` : `done when ${end}`);
  const editsWith = (end: string): readonly CrashEdit[] => [
    ...guards.map(({ span, text }) => insert(span.start, `${text}  `)),
    ...(done ? [{ span: done, text: endOf(end).slice("done when ".length) }] : []),
    insert(source.text.length, `\n${constant}\n${done ? "" : `${endOf(end)}\n`}`),
  ];
  const linesWith = (end: string): readonly string[] => [
    ...guards.map(({ span, text }) => `In ${lineOf(span, model)}, put \`${text}\` before ${quoteAt(span, model)}.`),
    done
      ? `Add \`${constant}\`, and replace the \`done when\` by \`${toOneLine(endOf(end))}\`.`
      : `Add \`${constant}\` and \`${endOf(end)}\`.`,
  ];
  return { strict, loose, editsWith, linesWith };
}

function lineOf({ start }: Span, { source }: Outline): string {
  return formatLines([lineAt(source, start)]);
}

function quoteAt(span: Span, { source }: Outline): string {
  return `\`${toOneLine(source.slice(span))}\``;
}

function toOneLine(text: string): string {
  return text.replace(/(\s|\/\/.*)+/g, " ");
}

function isDeadlock({ claims }: CheckResult): boolean {
  return claims.some(({ kind, status }) => kind === "deadlock" && status === "fails");
}

function describeTrial({ status, claims, counts }: CheckResult): string {
  if (status === "holds") return `A trial of that held, in ${pluralize(counts.states, "state")}.`;
  const failed = claims.filter((claim) => claim.status === "fails").map(({ name }) => name);
  return `A trial of that failed: ${joinWords(failed) || "a step ends in an error"}.`;
}
