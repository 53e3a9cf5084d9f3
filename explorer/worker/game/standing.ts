import type { StepperStep } from "everystep";
import { cached } from "../../../src/base/cached.js";
import { present } from "../../../src/base/present.js";
import { selectClaims } from "../../../src/check/select-claims.js";
import type { Engine } from "../../../src/engine/engine.js";
import type { ClaimOutline, Outline } from "../../../src/engine/outline.js";
import type { Fault, Truth } from "../../../src/engine/transition-system.js";
import { engineOf } from "../../../src/explore/engine-of.js";
import type { Stepper } from "../../../src/explore/stepper.js";
import { engineFactoryOf } from "../../../src/languages.js";
import { formatOneLine } from "../../../src/report/explain-violation.js";
import { joinWords, pluralize } from "../../../src/report/phrases.js";
import { isSameDatum } from "../../../src/report/plain-data.js";
import { sanitize } from "../../../src/report/printable-text.js";
import { formatStep } from "../../../src/report/step.js";
import { inLanguage } from "../../../src/report/values.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../compile.js";
import { GamePath, type PropertyStanding } from "./loops.js";

/* What a game has shown about the claims of its spec. */

/** Ends a game without a further state: a step with an error, or the choice to stay in the last state for ever. */
export type LastMove = StepperStep | "stop";

export interface Standing {
  /** The claims to break, with the first sentence of their comments, or else their formulas. */
  readonly goals: readonly { readonly name: string; readonly words: string }[];
  readonly text: string;
  /** `good` only if the game has checked every claim. */
  readonly tone: "good" | "bad" | "";
  /** True if a stop here would decide a property. */
  readonly mayStop: boolean;
}

interface StandingRequest {
  readonly spec: SpecInput;
  readonly walk: Walk;
  readonly last?: LastMove | undefined;
}

type Checked = PropertyStanding & { readonly name: string };

/** The names of more claims would leave no room for the hint. */
const MAX_NAMED = 3;
const MAX_FORMULA = 80;
const MAX_COMPARED_STARTS = 1000;

const temporalEngines = new WeakMap<Outline, Engine<unknown>>();

export async function standingOf({ spec, walk, last }: StandingRequest): Promise<Standing> {
  const stepper = await stepperOf(spec);
  return inLanguage(stepper.about.language, () => ({
    goals: goalsOf(stepper.model),
    mayStop: false,
    ...checkGame(stepper, walk, last),
  }));
}

function checkGame(stepper: Stepper, walk: Walk, last?: LastMove): Pick<Standing, "text" | "tone"> & Partial<Standing> {
  const { model } = stepper;
  const initial = stepper.initialStates(MAX_COMPARED_STARTS);
  if (initial.length < MAX_COMPARED_STARTS && !initial.some(({ values }) => isSameDatum(values, walk.start.values)))
    return { text: "This game does not begin in an initial state, so it decides no claim.", tone: "" };
  const violation = findViolation(stepper, walk, last);
  if (violation !== undefined) return { text: `✗ ${violation}.`, tone: "bad" };

  const states = [walk.start, ...walk.steps.flatMap(({ state }) => state ?? [])];
  const now = present(states.at(-1));
  // A run may end where a process can still crash.
  const isOver = stepper.ending(now) === "done" && stepper.steps(now).length === 0;
  const isStopped = isOver || last === "stop";
  const values = states.map((state) => state.values);
  const properties = checkProperties(model, values, isStopped);
  const namesWith = (kind: Checked["kind"]) => namesOf(properties.filter((each) => each.kind === kind));
  const describe = (since: number): string => {
    if (isStopped) return isOver ? "nothing more can happen, so this state lasts for ever" : "you stop for ever";
    const count = walk.steps.length - since;
    return `${count === 1 ? `move ${since + 1} repeats` : `moves ${since + 1} to ${walk.steps.length} repeat`} for ever`;
  };
  const broken = properties.find((each) => each.kind === "broken");
  if (broken !== undefined) {
    const loop = broken.since === undefined ? [] : states.slice(isStopped ? -1 : broken.since);
    // Fairness may demand that step.
    if (loop.some((state) => stepper.steps(state).some(({ fault }) => fault)))
      return { text: "A step has an error here, so this decides no property. Take that step.", tone: "" };
    const reason = broken.since === undefined ? "" : `: ${describe(broken.since)}`;
    return { text: `✗ You broke ${broken.name}${reason}.`, tone: "bad" };
  }
  const mayStop = !isStopped && properties.some(({ kind }) => kind !== "unchecked");
  const unfair = properties.find((each) => each.kind === "unfair");
  if (unfair !== undefined) {
    const owed = sanitize(joinWords([...new Set(unfair.owed)].slice(0, MAX_NAMED).map(formatOneLine)));
    return { text: `No win if ${describe(unfair.since)}: fairness demands ${owed}.`, tone: "", mayStop };
  }

  // Several claims can share a name, as parts of one formula. It holds only if all of them do.
  const beyond = namesOf(model.claims.filter((claim) => isStated(claim) && !isPlayable(claim)));
  const unchecked = [...new Set([...beyond, ...namesWith("unchecked"), ...(model.postconditions ?? [])])];
  const open = isStopped ? [] : namesOf(properties).filter((name) => !unchecked.includes(name));
  const held = namesOf(model.claims.filter(isStated)).filter((name) => ![...unchecked, ...open].includes(name));
  const looping = open.filter((name) => !namesWith("open").includes(name));
  const tone = held.length > 0 && unchecked.length + open.length === 0 ? "good" : "";
  const sentences = [
    isStopped ? say(held, "held", "held") : say(held, "holds so far", "hold so far"),
    say(looping, "survives this loop", "survive this loop"),
    say(namesWith("open"), "is undecided until the game stops or loops", "are undecided until the game stops or loops"),
    say(unchecked, "needs a check", "need a check"),
  ];
  return { text: [tone === "good" ? "✓" : "", ...sentences].filter(Boolean).join(" "), tone, mayStop };
}

/** Describes the first violation of a safety claim. It counts for the rest of the game, even if the claim recovers. */
function findViolation(stepper: Stepper, { start, steps }: Walk, last?: LastMove): string | undefined {
  const { model } = stepper;
  const { system, invariants, stepInvariants, stateOf } = engineOf(model);
  const states = [start, ...steps.flatMap(({ state }) => state ?? [])];
  const path = states.map(({ values }) => stateOf(values));
  let beyond = "";
  for (const [at, state] of path.entries()) {
    const truths = new Map<number, Truth>(invariants.map((claim, index) => [claim, system.invariant(index, state)]));
    for (const [index, claim] of at === 0 ? [] : stepInvariants.entries())
      truths.set(claim, system.stepInvariant(index, path[at - 1], state));
    const listWith = (isWanted: (truth: Truth | undefined) => boolean): string =>
      joinWords(namesOf(model.claims.filter((_, claim) => isWanted(truths.get(claim)))));
    const [broken, failing] = [listWith((truth) => truth === false), listWith((truth) => typeof truth === "object")];
    if (broken) return at === 0 ? `The first state breaks ${broken}` : `You broke ${broken} with move ${at}${beyond}`;
    const left = model.constraints.find((_, index) => system.constraint(index, state) === false);
    if (left !== undefined) beyond ||= `, beyond the constraint ${left.name}`;
    if (failing) return `An error leaves ${failing} without a value in state ${at}`;
    // Only a crash leads out of a deadlock.
    const ending = steps[at]?.step.isCrash || at === steps.length ? stepper.ending(present(states[at])) : undefined;
    if (ending === "deadlock") return `Deadlock: the run is stuck in state ${at}, and may not stop there`;
    if (typeof ending === "object" && "fault" in ending) return describeFault(ending.fault, `in state ${at}`, model);
  }
  if (typeof last !== "object") return undefined;
  return describeFault(present(last.fault), `with move ${steps.length + 1}, ${formatStep(last.step)}`, model);
}

function describeFault({ kind, message, span }: Fault, when: string, { source }: Outline): string {
  const place = source.locate(span);
  const file = source.fileAt(source.origin(span).start);
  const line = file.source.text.slice(0, place.span.start).split("\n").length;
  const where = `in line ${line}${file.start === 0 ? "" : ` of ${file.source.name}`} ${when}`;
  const what = kind === "assert" ? "broke the assertion" : "caused an error";
  return sanitize(`You ${what} ${where}: ${formatOneLine(message)}`);
}

function checkProperties(model: Outline, states: readonly Walk["start"]["values"][], isStopped: boolean): Checked[] {
  const claims = model.claims.flatMap((claim, at) => (isStated(claim) && claim.kind === "property" ? at : []));
  if (claims.length === 0) return [];
  const engine = cached(temporalEngines, model, () => engineFactoryOf(model)(model, claims));
  const path = new GamePath(engine, states);
  return claims.map((claim) => ({ name: present(model.claims[claim]).name, ...path.check(claim, isStopped) }));
}

/** Returns the claims of the chosen model that a game can break. */
function goalsOf(model: Outline): Standing["goals"] {
  const selected = selectClaims(model, undefined).map((claim) => present(model.claims[claim]));
  const claims = selected.filter((claim) => isStated(claim) && isPlayable(claim));
  const isExpected = (name: string): boolean =>
    model.chosen?.expectations.some((each) => each.kind === "fails" && each.claim === name) ?? false;
  const names = namesOf(claims).toSorted((one, other) => Number(isExpected(other)) - Number(isExpected(one)));
  return names.map((name) => {
    const { doc, predicate } = present(claims.find((claim) => claim.name === name));
    const formula = predicate ? formatOneLine(model.source.slice(predicate.span)) : "";
    const [sentence] = doc ? formatOneLine(doc).split(/(?<=[.!?]) (?=\p{Lu})/u) : [];
    return { name, words: sanitize(sentence ?? (formula.length > MAX_FORMULA ? "" : formula)) };
  });
}

function isStated({ isProviso, isLeftOut, refusal }: ClaimOutline): boolean {
  return !isProviso && !isLeftOut && refusal === undefined;
}

function isPlayable({ kind, linearizable }: ClaimOutline): boolean {
  return !linearizable && ["invariant", "inductive invariant", "step invariant", "property"].includes(kind);
}

function namesOf(claims: readonly { readonly name: string }[]): readonly string[] {
  return [...new Set(claims.map(({ name }) => name))];
}

function say(names: readonly string[], singular: string, plural: string): string {
  if (names.length === 0) return "";
  const subject = names.length > MAX_NAMED ? pluralize(names.length, "claim") : joinWords(names);
  return `${subject} ${names.length === 1 ? singular : plural}.`;
}
