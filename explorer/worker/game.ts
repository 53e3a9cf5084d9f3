import type { StepperState, StepperStep } from "everystep";
import { drawSpaceTime } from "../../src/check/report/messages/space-time-diagram.js";
import { lazyAccountsOf } from "../../src/check/report/steps/step-account.js";
import { phrasesOf } from "../../src/check/report/steps/step-phrases.js";
import { formatTicks } from "../../src/check/report/steps/ticks.js";
import { isInternal, shownName } from "../../src/core/contracts/scopes.js";
import { groupBy, isSameDatum } from "../../src/core/report/plain-data.js";
import { sanitize } from "../../src/core/report/printable-text.js";
import { formatChoices, formatStep } from "../../src/core/report/step.js";
import { formatDatum, inLanguage } from "../../src/core/report/values.js";
import { postOf, withMessageSlots } from "../../src/tools/pictures/scene/scene.js";
import type { Stepper } from "../../src/tools/stepping/stepper.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";
import { goalBrokenBy, isTerminated, stepsFrom } from "./game/goals.js";
import { describeStandstill } from "./game/pass-time.js";
import { type Switched, switchesOf } from "./game/switches.js";

/* What a player of the scene can do after a walk. */

/** The earlier steps that are read for all moves together, to learn who takes each and which messages it takes. */
const MAX_EARLIER_STEPS = 3000;
const MAX_STARTS = 1000;
const MAX_FORCED = 100;
const AHEAD = { steps: 16, branches: 300 };

/** An enabled step. */
export interface Move {
  readonly step: StepperStep;
  /** The sentence of the spec, or else the name of the step. */
  readonly text: string;
  /** What it does beyond that, as far as this tells it from other moves. */
  readonly detail: string;
  /** The name of its card; undefined for a loss. */
  readonly actor: string | undefined;
  /** The `postOf` of the messages that it receives, and of those that it loses. */
  readonly receives: readonly string[];
  readonly loses: readonly string[];
  /** Undefined unless switches select it. */
  readonly switched: Switched | undefined;
}

/** A variable that differs among the initial states. */
export interface StartChoice {
  readonly name: string;
  readonly value: string;
  /** For each value, the initial state with it that is most like the present one. */
  readonly options: readonly { readonly text: string; readonly start: StepperState }[];
}

export interface Turn {
  readonly moves: readonly Move[];
  /** Empty after the first move. */
  readonly starts: readonly StartChoice[];
  /** False if there are more initial states than those. */
  readonly hasAllStarts: boolean;
  /** True if no move is left, and a new game can have another start. */
  readonly hasOtherStarts: boolean;
  /** Why no tick can pass. It is empty if one can, if no move is left, or if the spec has no time. */
  readonly standstill: string;
}

interface GameRequest {
  readonly spec: SpecInput;
  readonly walk: Walk;
}

export async function turnAfter({ spec, walk }: GameRequest): Promise<Turn> {
  const stepper = await stepperOf(spec);
  const initial = walk.steps.length === 0 ? stepper.initialStates(MAX_STARTS + 1) : [];
  return inLanguage(stepper.about.language, () => {
    const moves = listMoves(stepper, walk);
    const isStill = moves.length > 0 && !moves.some(({ step }) => step.step.isTick);
    return {
      moves,
      standstill: isStill ? describeStandstill(lastStateOf(walk), stepper) : "",
      starts: listStarts(stepper, walk.start, initial),
      hasAllStarts: initial.length <= MAX_STARTS,
      hasOtherStarts: moves.length === 0 && stepper.initialStates(2).length > 1,
    };
  });
}

/** Returns the steps up to the next choice, the end of the run, or a broken goal. */
export async function forcedSteps({ spec, walk }: GameRequest): Promise<readonly StepperStep[]> {
  const stepper = await stepperOf(spec);
  const steps: StepperStep[] = [];
  while (steps.length < MAX_FORCED && goalBrokenBy(steps.at(-1), stepper.model, spec) === undefined) {
    const [only, other] = movesFrom(steps.at(-1)?.state ?? lastStateOf(walk), stepper);
    if (only?.state === undefined || other !== undefined) break;
    steps.push(only);
  }
  return steps;
}

/**
 * Returns one way to go on, which takes each kind of step early. A scene learns its cards and rows from a trace, so
 * without these steps they would change with each move.
 */
export function lookAhead(stepper: Stepper, walk: Walk): readonly StepperStep[] {
  const steps = [...walk.steps];
  const kindOf = ({ step }: StepperStep): string => formatStep(step);
  const taken = steps.map(kindOf);
  const lastUseOf = (next: StepperStep): number => taken.lastIndexOf(kindOf(next));
  for (let branches = 0; branches < AHEAD.branches && steps.length < walk.steps.length + AHEAD.steps;) {
    const enabled = stepper.steps(lastStateOf({ ...walk, steps }));
    const plain = enabled.filter(({ state, step }) => state && step.kind !== "lose" && !step.isCrash);
    if (plain.length === 0) break;
    const rarest = plain.reduce((best, next) => (lastUseOf(next) < lastUseOf(best) ? next : best));
    steps.push(rarest);
    taken.push(kindOf(rarest));
    branches += enabled.length;
  }
  return steps.slice(walk.steps.length);
}

function lastStateOf({ start, steps }: Walk): StepperState {
  return steps.at(-1)?.state ?? start;
}

function movesFrom(state: StepperState, stepper: Stepper): readonly StepperStep[] {
  return isTerminated(state, stepper) ? [] : stepsFrom(state, stepper);
}

function listMoves(stepper: Stepper, walk: Walk): readonly Move[] {
  const enabled = movesFrom(lastStateOf(walk), stepper);
  const first = Math.max(0, walk.steps.length - Math.floor(MAX_EARLIER_STEPS / enabled.length));
  const [start, earlier] = [walk.steps[first - 1]?.state ?? walk.start, walk.steps.slice(first)];
  const described = enabled.map((step) => {
    const trace = withMessageSlots(stepper.trace(start, [...earlier, step]), stepper.model);
    const diagram = drawSpaceTime(trace, step.state ? undefined : step.step, [], stepper.model.allReceivers);
    const account = lazyAccountsOf(trace, diagram)(earlier.length + 1);
    const messages = account?.messages.map((message) => ({ ...message, sent: undefined })) ?? [];
    const phrases = account ? phrasesOf({ ...account, messages, races: [], missed: [] }) : [];
    const posts = (kind: string) => messages.filter((message) => message.kind === kind).map(postOf);
    return {
      step,
      account,
      text: step.step.isTick ? formatTicks(1) : (account?.sentence ?? formatStep(step.step)),
      phrases: phrases.filter(({ kind }) => kind !== "read").map(({ text }) => text),
      actor: account?.participant,
      receives: posts("receive"),
      loses: posts("lose"),
    };
  });
  // On a duplicating channel, a step has a twin that leaves the message there.
  const keepsCopy = ({ account }: (typeof described)[number]) => account?.messages.some(({ hasCopy }) => hasCopy);
  const consuming = new Set(described.filter((move) => !keepsCopy(move)).map(({ text }) => text));
  const moves = described.map((move) =>
    keepsCopy(move) && consuming.has(move.text) ? { ...move, text: `${move.text}, and a copy stays` } : move,
  );
  const namesakes = groupBy(moves, ({ text }) => text);
  const switches = switchesOf(moves.map(({ account }) => account));
  return moves.map(({ phrases, account, ...move }, at) => {
    const alike = namesakes.get(move.text) ?? [];
    const own = phrases.filter((phrase) => !alike.every((other) => other.phrases.includes(phrase)));
    const telling = move.step.step.says ? own : phrases;
    const isUnclear = alike.length > 1 && own.length === 0;
    const detail = isUnclear ? formatChoices(move.step.step).trim() : telling.join("; ");
    return { ...move, detail, switched: switches.get(at) };
  });
}

function listStarts({ variables }: Stepper, present: StepperState, initial: readonly StepperState[]): StartChoice[] {
  const distanceOf = ({ values }: StepperState): number =>
    values.filter((value, slot) => !isSameDatum(value, present.values[slot])).length;
  const nearest = (one: StepperState, other: StepperState) => (distanceOf(other) < distanceOf(one) ? other : one);
  return variables.flatMap((variable, slot) => {
    const textOf = ({ values }: StepperState): string => formatDatum(values[slot] ?? null);
    const byValue = groupBy(initial, textOf);
    if (byValue.size < 2 || isInternal(variable)) return [];
    const options = [...byValue].map(([text, states]) => ({ text, start: states.reduce(nearest) }));
    return { name: sanitize(shownName(variable)), value: textOf(present), options };
  });
}
