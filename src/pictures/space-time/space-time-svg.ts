import type { Outline } from "../../engine/outline.js";
import type { Trace } from "../../engine/result.js";
import { changesOf, findBands, findStarvedBand, findWaitingBands, isLabel } from "../../explore/causality/bands.js";
import { type CausalArrow, type CausalityOptions, orderSteps } from "../../explore/causality/causality.js";
import { findCauses } from "../../explore/causality/claim-causes.js";
import { formatErrorReason, formatReason } from "../../explore/causality/claim-reason.js";
import { listIdle } from "../../explore/causality/deadlock-waits.js";
import { findStarvation } from "../../explore/causality/starvation.js";
import { type Failure, formatFailure } from "../../explore/failure.js";
import type { DiagramStep } from "../../report/messages/space-time-diagram.js";
import { describeArrow } from "../../report/messages/step-description.js";
import { groupBy } from "../../report/plain-data.js";
import { inLanguage } from "../../report/values.js";
import { formatStorySvg } from "../svg-file.js";
import type { Story } from "./layout.js";

export interface SpaceTimeSvgOptions extends CausalityOptions, Failure {
  /** Default: the names of the spec and the model, and the violation. */
  readonly title?: string | undefined;
  /** Paragraphs below the title. Default: the comments of the model and of the violated claim. */
  readonly captions?: readonly string[] | undefined;
}

/**
 * Returns the space-time diagram of a trace as an SVG document, with the sentence of each step. It has no script, style
 * sheet or link.
 *
 * @throws RangeError if the trace does not belong to this model
 */
export function formatSpaceTimeSvg(trace: Trace, model: Outline, options: SpaceTimeSvgOptions = {}): string {
  const story = storyOf(trace, model, options);
  const name = model.chosen === undefined ? model.name : `${model.name} (${model.chosen.name})`;
  const title = options.title ?? (story.failure === undefined ? name : `${name}: ${story.failure}`);
  return formatStorySvg(story, title, options.captions ?? commentsOf(model, options.violated));
}

/** Returns the content of a trace's diagram. */
export function storyOf(trace: Trace, model: Outline, options: CausalityOptions & Failure): Story {
  // The end of a longer trace can have the step that leads to its first state. That step has no row.
  const states = trace.states.map((state, at) => (at === 0 ? { ...state, step: undefined } : state));
  return inLanguage(trace.language, () => composeStory({ ...trace, states }, model, options));
}

function composeStory(trace: Trace, model: Outline, options: CausalityOptions & Failure): Story {
  const { loop, omitted: first = 0 } = trace;
  const { why = options.why, causes = [] } = (options.violated && findCauses(trace, model, options.violated)) || {};
  const starvation = why && findStarvation(trace, model, why);
  const idle = options.violated === "deadlock" ? listIdle(trace, model) : [starvation?.participant ?? []].flat();
  const { causality: found, findColumn, steps } = orderSteps(trace, model, options, idle);
  const starved = why && starvation && findStarvedBand(findColumn, starvation, why);
  const lastSteps = (found.waits ?? []).flatMap((lines, column) =>
    lines.length === 0 ? [] : (found.events.findLast((event) => event.column === column && !event.isLoss)?.state ?? []),
  );
  return {
    causality: {
      ...found,
      ...(starved && { waits: found.columns.map((_, column) => (column === starved.column ? starvation.wait : [])) }),
      events: found.events.map((event) => ({
        ...event,
        state: first + event.state,
        effects: withMessages(event.effects, steps[event.state]),
      })),
      arrows: found.arrows.map((arrow) => withNames(arrow, found.columns)),
    },
    isArbitrary: trace.arbitrary,
    sentences: found.events.map(({ state, label, text }) => steps[state]?.step.says ?? label ?? text),
    first,
    loop: loop?.back && first + loop.start,
    stays: loop !== undefined && loop.back === undefined,
    failure: formatFailure(options),
    reason: options.failing ? formatErrorReason(trace, model, options.failing) : why && formatReason(why, trace, model),
    bands: [
      ...findBands({ trace, causality: found, findColumn }, causes, starved),
      ...(options.violated === "deadlock" ? findWaitingBands({ trace, causality: found, findColumn }, model) : []),
    ],
    decisive: [
      ...causes.filter((cause) => !isLabel(cause)).flatMap(changesOf),
      ...findRareActions(steps),
      ...(options.violated === "deadlock" ? lastSteps : []),
    ],
    marks: found.events.map(({ state }) => steps[state]?.step.mark),
  };
}

/** Returns the states after the actions that occur only once, such as a crash. */
function findRareActions(steps: readonly (DiagramStep | undefined)[]): readonly number[] {
  const actions = [...steps.keys()].filter((state) => steps[state]?.step.kind === "action");
  return [...groupBy(actions, (state) => steps[state]?.step.name ?? "").values()]
    .filter(({ length }) => length === 1)
    .flat();
}

/** A row leaves a longer description of its messages to their arrows. */
const MAX_MESSAGES_LENGTH = 60;

/** Adds what a step without a sentence receives. If its row would be empty, adds what it sends. */
function withMessages(effects: readonly string[] | undefined, taken: DiagramStep | undefined) {
  if (taken === undefined || taken.step.says !== undefined) return effects;
  const received = taken.arrows.filter(({ kind }) => kind === "receive");
  const texts = (effects || received.length > 0 ? received : taken.arrows).map(describeArrow);
  return texts.join().length > MAX_MESSAGES_LENGTH ? effects : [...texts, ...(effects ?? [])];
}

/** Names the reader and the writer in the label of a shared variable. */
function withNames(arrow: CausalArrow, columns: readonly string[]): CausalArrow {
  const { access, label = arrow.text, fromColumn, toColumn } = arrow;
  const [earlier, later] = [columns[fromColumn], columns[toColumn]];
  if (access === undefined) return arrow;
  if (access !== "read-write") return { ...arrow, label: `${later} ${label} from\u00a0${earlier}` };
  return { ...arrow, label: `${earlier} ${label.replace(/this write$/, "")}${later} writes` };
}

function commentsOf({ chosen, claims }: Outline, violated: string | undefined): readonly string[] {
  const claim = claims.find(({ name }) => name === violated)?.doc;
  const comments = [chosen?.doc, claim && `${violated}: ${claim}`];
  return comments.flatMap((comment) => (comment ? [comment.replace(/\s+/g, " ")] : []));
}
