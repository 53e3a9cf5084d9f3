import type { StepperStep } from "everystep";
import { formatOneLine } from "../../../src/check/report/explain-violation.js";
import { formatRises, risesBetween } from "../../../src/check/report/rising-loop.js";
import { formatFaultTitle } from "../../../src/check/report/runtime-errors.js";
import { present } from "../../../src/core/base/present.js";
import { asLabelStep } from "../../../src/core/contracts/label-step.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { abridgeList } from "../../../src/core/contracts/remarks/phrases.js";
import type { Conjunct } from "../../../src/core/contracts/temporal.js";
import { type Fault, type Truth, visitBranches } from "../../../src/core/contracts/transition-system.js";
import { joinWords, pluralize } from "../../../src/core/report/phrases.js";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import { sanitize } from "../../../src/core/report/printable-text.js";
import { describeChanges } from "../../../src/core/report/state-changes.js";
import { formatStep } from "../../../src/core/report/step.js";
import { formatArguments, formatBindings, inLanguage } from "../../../src/core/report/values.js";
import { describeStart } from "../../../src/core/verdict/trace.js";
import { engineOf } from "../../../src/tools/stepping/engine-of.js";
import type { Failure } from "../../../src/tools/stepping/failure.js";
import { type CheckedProperty, checkProperties, statesAlong } from "../../../src/tools/stepping/runs/loops.js";
import type { Stepper } from "../../../src/tools/stepping/stepper.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../compile.js";
import { claimsOfGame, describeGoals, type GameClaims, isTerminated, namesOf } from "./goals.js";

/* What a game has shown about the claims of its spec. */

export interface Win {
  /** `broken`: the moves alone break the claims. */
  readonly kind: "broken" | "error" | "stop" | "loop";
  /** The names of the claims that are false or have an error, or `deadlock`. Empty for a step with an error. */
  readonly claims: readonly string[];
  /** The index of the state that shows it, or in which the loop begins. */
  readonly at: number;
  readonly isBeyondConstraint?: boolean;
}

export interface Standing {
  /** The claims to break, with the first sentence of their comments, or else their formulas. */
  readonly goals: readonly { readonly name: string; readonly words: string }[];
  readonly text: string;
  /** `bad` is a win. `good` only if the game has decided every claim of the check, and has broken no other. */
  readonly tone: "good" | "bad" | "";
  /** True if a stop here would decide a property. */
  readonly mayStop: boolean;
  readonly win?: Win;
  /** What the picture of the last state marks, if that state decides the game. */
  readonly failure?: Failure;
}

interface StandingRequest {
  readonly spec: SpecInput;
  readonly walk: Walk;
}

type Result = Pick<Standing, "text" | "tone"> & Partial<Standing>;

/** The claims about single states and steps in one state of a game, and on the move to it. */
interface Evaluated {
  readonly truths: ReadonlyMap<number, Truth>;
  /** The name of the first constraint that is false. */
  readonly outside: string | undefined;
}

/** A move of a loop, with all that the player could have chosen. */
interface LoopTurn {
  /** Undefined after a stop. */
  readonly move: StepperStep | undefined;
  readonly enabled: readonly StepperStep[];
}

/** The names of more claims would leave no room for the hint. */
const MAX_NAMED = 3;
const MAX_COMPARED_STARTS = 100_000;
/** Begins the name of the fair action that empties a store buffer. */
const FLUSH = "flush ";
const UNDECIDED = "undecided until you stop, or close a loop by returning to an earlier state";

const doubtsByStart = new WeakMap<Outline, Map<string, { readonly doubt: string | undefined }>>();

export async function standingOf({ spec, walk }: StandingRequest): Promise<Standing> {
  const stepper = await stepperOf(spec);
  const claims = claimsOfGame(stepper.model, spec);
  return inLanguage(stepper.about.language, () => ({
    goals: describeGoals(claims.goals, stepper.model),
    mayStop: false,
    ...checkGame(stepper, claims, walk),
  }));
}

function checkGame(stepper: Stepper, claims: GameClaims, walk: Walk): Result {
  const { model } = stepper;
  const doubt = doubtAboutStart(model, walk);
  if (doubt !== undefined) return { text: `This game ${doubt} in an initial state, so it decides no claim.`, tone: "" };
  if (engineOf(model).dependsOnPath?.())
    return { text: "The steps of this spec depend on more than its state, so it needs a check.", tone: "" };
  const evaluated = evaluateAlong(model, walk);
  const violation = findViolation(stepper, claims.goals, evaluated, walk);
  if (violation !== undefined) return violation;

  const now = walk.steps.at(-1)?.state ?? walk.start;
  // A run may end where a process can still crash.
  const isOver = (stepper.ending(now) === "done" && stepper.steps(now).length === 0) || isTerminated(now, stepper);
  const end = isOver ? "over" : walk.end === "stop" ? walk.end : undefined;
  const properties = checkProperties(model, [...claims.goals, ...claims.others], walk, {
    isStopped: end !== undefined,
  });
  const ofGoals = properties.filter(({ claim }) => claims.goals.includes(claim));
  const result = judgeLoop(stepper, ofGoals, walk, end) ?? summarise(model, claims, ofGoals, end !== undefined);
  if (result.tone === "bad") return result;

  const mayStop = end === undefined && ofGoals.some(({ kind }) => kind !== "unchecked");
  const isBroken = (claim: number): boolean =>
    evaluated.some(({ truths }) => truths.get(claim) === false) ||
    properties.some((each) => each.claim === claim && each.kind === "broken");
  const aside = namesOf(claims.others.filter(isBroken), model);
  const note = say(aside, "is broken, but is no goal of this model", "are broken, but are no goals of this model");
  const tone = note ? "" : result.tone;
  return { text: [tone === "good" ? "✓" : "", result.text, note].filter(Boolean).join(" "), tone, mayStop };
}

/** A walk can also begin in a counterexample to induction. */
function doubtAboutStart(model: Outline, { start }: Walk): string | undefined {
  const known = doubtsByStart.getOrInsertComputed(model, () => new Map());
  return known.getOrInsertComputed(JSON.stringify(start.values), (json) => ({ doubt: searchStart(model, json) })).doubt;
}

function searchStart(model: Outline, json: string): string | undefined {
  const engine = engineOf(model);
  let doubt: string | undefined = "does not begin";
  visitBranches(engine.system, undefined, (state, branch) => {
    if (JSON.stringify(engine.values(state)) === json) doubt = undefined;
    else if (branch >= MAX_COMPARED_STARTS) doubt = "is not known to begin";
    else return true;
    return false;
  });
  return doubt;
}

/** Returns undefined unless the behaviour violates a goal, be it fair or not. */
function judgeLoop(
  stepper: Stepper,
  goals: readonly CheckedProperty[],
  walk: Walk,
  end?: "over" | "stop",
): Result | undefined {
  const found =
    goals.find((each) => each.kind === "broken") ??
    goals.find((each) => each.kind === "narrow") ??
    goals.find((each) => each.kind === "unfair");
  if (found === undefined) return undefined;
  const { since } = found;
  const { length } = walk.steps;
  const claims = namesOf([found.claim], stepper.model);
  const news = `✗ You broke ${claims}${found.kind === "broken" ? describeCase(found.part) : ""}`;
  const failure = found.kind === "broken" ? { violated: claims[0], why: explanationOf(found) } : {};
  if (since === undefined)
    return { text: `${news}.`, tone: "bad", win: { kind: "broken", claims, at: length }, failure };

  const states = [walk.start, ...walk.steps.map(({ state }) => present(state))];
  const turns = (end ? states.slice(-1) : states.slice(since, -1)).map(
    (state, at): LoopTurn => ({ move: end ? undefined : walk.steps[since + at], enabled: stepper.steps(state) }),
  );
  const moves = turns.length === 1 ? `move ${length} repeats` : `moves ${since + 1} to ${length} repeat`;
  const ends = { over: "nothing more can happen, so this state lasts for ever", stop: "you stop for ever" };
  const behaviour = end ? ends[end] : `${moves} for ever`;
  const [trace, first, last] = [stepper.trace(walk.start, []), present(states[since]), present(states.at(-1))];
  if (found.kind === "narrow") {
    const raised = abridgeList(
      describeChanges(trace, first, { ...last, step: undefined }),
      MAX_NAMED,
      MAX_NAMED + 1,
    ).join(", ");
    const doubt = `But their numbers (${raised}) are still close to others, so the next round may differ.`;
    return { text: `You win if ${behaviour}. ${doubt} Play it to find out.`, tone: "" };
  }
  if (found.kind === "unfair") {
    const owed = [...new Set(found.owed.map((name) => describeOwed(formatOneLine(name), turns)))];
    const demand = sanitize(joinWords(owed.slice(0, MAX_NAMED)));
    const isIdle = ({ move }: LoopTurn, at: number): boolean =>
      move !== undefined &&
      isSameDatum(move.state?.values, states[since + at]?.values) &&
      found.owed.some((name) => name.includes(processOf(move) ?? move.actor));
    const idle = turns.findIndex(isIdle);
    const note = idle < 0 ? "" : ` Move ${since + idle + 1} changes nothing, so it does not count.`;
    return { text: `No win if ${behaviour}: fairness demands ${demand}${end ? "" : " in the loop"}.${note}`, tone: "" };
  }
  // Fairness may demand that step.
  if (turns.some(({ enabled }) => enabled.some(({ fault }) => fault)))
    return { text: "A step has an error here, so this decides no property. Take that step.", tone: "" };
  const twin = found.isFairByStates ? describeTwin(turns, since) : "";
  const win = { kind: end ? "stop" : "loop", claims, at: since } as const;
  const { rising } = found;
  const leaves = rising?.leaves ? ` Later rounds may leave ${sanitize(joinWords(rising.leaves))}.` : "";
  const rises = rising && risesBetween(trace, first.values, last.values, rising);
  const fair = `${rises ? `, ${formatRises({ rises })}` : ""}, and that is fair`;
  return { text: `${news}: ${behaviour}${end ? "" : fair}.${twin}${leaves}`, tone: "bad", win, failure };
}

function explanationOf({ part, explain }: Extract<CheckedProperty, { kind: "broken" }>): Failure["why"] {
  return { text: part.clause().text, value: false, bindings: part.bindings, parts: [], failing: explain?.() };
}

/** Names the case of a `forall`: `for i = 2`, or `for P(2)` if the formula asks where `P(i)` is. */
function describeCase({ bindings, clause }: Conjunct): string {
  const named = bindings.filter(({ name }) => name !== "");
  if (named.length === 0) return "";
  const processes = [...clause().text.matchAll(/([\p{L}\d_]+)\(([^()]+)\) at /gu)];
  const cases = named.map((binding) => {
    const process = processes.find(([, , argument]) => argument === binding.name)?.[1];
    return process ? process + formatArguments([binding.value]) : formatBindings([binding]);
  });
  return ` for ${sanitize(cases.join(", "))}`;
}

/** The condition of a fair group only matters to a player whose loop has some step of that group's actors. */
function describeOwed(name: string, turns: readonly LoopTurn[]): string {
  if (name.startsWith(FLUSH)) return `a write from the buffer of ${name.slice(FLUSH.length)}`;
  const [actors = name] = name.split(/ when | outside /);
  const owed = turns.some(({ move }) => move && actors.includes(processOf(move) ?? move.actor)) ? name : actors;
  return turns.some(({ enabled }) => enabled.some((step) => processOf(step) === actors)) ? `a step of ${owed}` : owed;
}

function processOf({ step }: StepperStep): string | undefined {
  const { kind, name, arguments: values } = asLabelStep(step);
  return kind === "label" ? name + formatArguments(values) : undefined;
}

/** In TLA+, a step is a pair of states. So a move is also a step of each other action with the same effect. */
function describeTwin(turns: readonly LoopTurn[], since: number): string {
  for (const [at, { move, enabled }] of turns.entries()) {
    const twins = enabled.filter(({ state }) => move && isSameDatum(state?.values, move.state?.values));
    const others = twins.map(({ step }) => formatStep(step)).filter((name) => name !== formatStep(present(move).step));
    const names = [...new Set(others)].slice(0, MAX_NAMED);
    if (names.length > 0) return ` Move ${since + at + 1} also counts as ${joinWords(names)}, with the same effect.`;
  }
  return "";
}

function summarise(
  model: Outline,
  { goals, beyond }: GameClaims,
  all: readonly CheckedProperty[],
  isStopped: boolean,
): Result {
  const claimsWith = (kind: CheckedProperty["kind"]) => all.flatMap((each) => (each.kind === kind ? each.claim : []));
  // Several claims can share a name, as parts of one formula. It holds only if all of them do.
  const unchecked = [...namesOf([...beyond, ...claimsWith("unchecked")], model), ...(model.tla?.postconditions ?? [])];
  const without = (claims: readonly number[], names: readonly string[]): readonly string[] =>
    namesOf(claims, model).filter((name) => !names.includes(name));
  const open = without(claimsWith("open"), unchecked);
  const looping = isStopped ? [] : without(claimsWith("holds"), [...unchecked, ...open]);
  const undecided = [...unchecked, ...open, ...looping];
  const held = without(goals, undecided);
  const sentences = [
    isStopped ? say(held, "held", "held") : say(held, "holds so far", "hold so far"),
    say(looping, "survives this loop", "survive this loop"),
    say(open, `is ${UNDECIDED}`, `are ${UNDECIDED}`),
    say([...new Set(unchecked)], "needs a check", "need a check"),
  ];
  return { text: sentences.filter(Boolean).join(" "), tone: held.length > 0 && undecided.length === 0 ? "good" : "" };
}

function evaluateAlong(model: Outline, walk: Walk): readonly Evaluated[] {
  const engine = engineOf(model);
  const { system, invariants, stepInvariants } = engine;
  return statesAlong(engine, walk).map((state, at, path) => {
    const truths = new Map<number, Truth>(invariants.map((claim, index) => [claim, system.invariant(index, state)]));
    for (const [index, claim] of at === 0 ? [] : stepInvariants.entries())
      truths.set(claim, system.stepInvariant(index, path[at - 1], state));
    const left = model.constraints.find((_, index) => system.constraint(index, state) === false);
    return { truths, outside: left?.bound ?? left?.name };
  });
}

/** Describes the first violation of a safety goal. It counts for the rest of the game, even if the claim recovers. */
function findViolation(
  stepper: Stepper,
  goals: readonly number[],
  evaluated: readonly Evaluated[],
  { start, steps, end }: Walk,
): Result | undefined {
  const { model } = stepper;
  let beyond = "";
  const won = (text: string, kind: Win["kind"], claims: readonly string[], at: number): Result => ({
    text: `✗ ${text}.`,
    tone: "bad",
    win: { kind, claims, at, isBeyondConstraint: beyond !== "" },
  });
  for (const [at, { truths, outside }] of evaluated.entries()) {
    const broken = namesOf(
      goals.filter((claim) => truths.get(claim) === false),
      model,
    );
    const names = joinWords(broken);
    if (names) {
      const text = at === 0 ? `The first state breaks ${names}` : `You broke ${names} with move ${at}${beyond}`;
      return won(text, "broken", broken, at);
    }
    const failing = namesOf(
      goals.filter((claim) => typeof truths.get(claim) === "object"),
      model,
    );
    if (failing.length > 0)
      return won(`An error leaves ${joinWords(failing)} without a value in state ${at}${beyond}`, "error", failing, at);
    if (outside !== undefined) beyond ||= `, beyond the constraint ${outside}`;
    // Only a crash leads out of a deadlock.
    const mayBeStuck = steps[at]?.step.isCrash || at === steps.length;
    const ending = mayBeStuck ? stepper.ending(steps[at - 1]?.state ?? start) : undefined;
    const where = `in state ${at}${beyond}`;
    if (ending === "deadlock") {
      const result = won(`Deadlock: the run is stuck ${where}, and may not stop there`, "broken", ["deadlock"], at);
      return at === steps.length ? { ...result, failure: { violated: ending } } : result;
    }
    if (typeof ending === "object" && "fault" in ending)
      return won(describeFault(ending.fault, where, model), "error", ["deadlock"], at);
  }
  if (typeof end !== "object") return undefined;
  const when = `with move ${steps.length + 1}, ${formatStep(end.step)}${beyond}`;
  const [fault, { step }] = [present(end.fault), end];
  const error = formatFaultTitle({ fault, step, during: describeStart(step, model.language.name) });
  return { ...won(describeFault(fault, when, model), "error", [], steps.length), failure: { error, failing: step } };
}

function describeFault({ kind, message, span }: Fault, when: string, { source }: Outline): string {
  const place = source.locate(span);
  const file = source.fileAt(source.origin(span).start);
  const line = file.source.text.slice(0, place.span.start).split("\n").length;
  const where = `in line ${line}${file.start === 0 ? "" : ` of ${file.source.name}`} ${when}`;
  const what = kind === "assert" ? "broke the assertion" : "caused an error";
  return sanitize(`You ${what} ${where}: ${formatOneLine(message)}`);
}

function say(names: readonly string[], singular: string, plural: string): string {
  if (names.length === 0) return "";
  const subject = names.length > MAX_NAMED ? pluralize(names.length, "claim") : joinWords(names);
  return `${subject} ${names.length === 1 ? singular : plural}.`;
}
