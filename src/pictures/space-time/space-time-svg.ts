import type { Outline } from "../../engine/outline.js";
import type { Trace } from "../../engine/result.js";
import { shownName } from "../../engine/scopes.js";
import { changesOf, findBands, findStarvedBand, findWaitingBands, isLabel } from "../../explore/causality/bands.js";
import {
  type CausalArrow,
  type CausalEvent,
  type CausalityOptions,
  orderSteps,
} from "../../explore/causality/causality.js";
import { findCauses } from "../../explore/causality/claim-causes.js";
import { findClaimChanges } from "../../explore/causality/claim-changes.js";
import { formatErrorReason, formatReason } from "../../explore/causality/claim-reason.js";
import { listIdle } from "../../explore/causality/deadlock-waits.js";
import { findStarvation } from "../../explore/causality/starvation.js";
import { type Failure, formatFailure } from "../../explore/failure.js";
import type { DiagramStep } from "../../report/messages/space-time-diagram.js";
import { describeArrow } from "../../report/messages/step-description.js";
import { listCrashEffects, listEffects } from "../../report/messages/step-effects.js";
import { findCrashes, tagsOf } from "../../report/messages/step-tags.js";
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
  const { causality: found, findColumn, steps, slots } = orderSteps(trace, model, { ...options, isDrawn: true }, idle);
  const starved = why && starvation && findStarvedBand(findColumn, starvation, why);
  const lastSteps = (found.waits ?? []).flatMap((lines, column) =>
    lines.length === 0 ? [] : (found.events.findLast((event) => event.column === column && !event.isLoss)?.state ?? []),
  );
  const changes = why && findClaimChanges(trace, model, why, causes);
  const crashes = findCrashes(steps);
  const effectsOf = ({ state, effects }: CausalEvent): CausalEvent["effects"] => {
    const { step, actor: owner } = steps[state] ?? {};
    return step && crashes[state] ? listCrashEffects(trace, state, { step, owner, isDrawn: true }, slots) : effects;
  };
  return {
    causality: {
      ...found,
      ...(starved && { waits: found.columns.map((_, column) => (column === starved.column ? starvation.wait : [])) }),
      events: found.events.map((event) => ({
        ...event,
        state: first + event.state,
        effects: effectsOf(event),
      })),
      arrows: found.arrows.map((arrow) => withNames(arrow, found.columns)),
    },
    isArbitrary: trace.arbitrary,
    sentences: found.events.map(({ state, label, text }) => steps[state]?.step.says ?? label ?? text),
    first,
    loop: loop?.back && first + loop.start,
    stays: loop !== undefined && loop.back === undefined,
    failure: trace.arbitrary && options.violated ? `${options.violated} is not inductive` : formatFailure(options),
    reason: options.failing ? formatErrorReason(trace, model, options.failing) : why && formatReason(why, trace, model),
    bands: [
      ...findBands({ trace, causality: found, findColumn, changes }, causes, starved),
      ...(options.violated === "deadlock" ? findWaitingBands({ trace, causality: found, findColumn }, model) : []),
    ],
    decisive: [
      ...causes.filter((cause) => !isLabel(cause)).flatMap(changesOf),
      ...findRareActions(steps),
      ...(options.violated === "deadlock" ? lastSteps : []),
    ],
    marks: found.events.map(({ state }) => (steps[state] && tagsOf(steps[state].step).join(", ")) || undefined),
    crashes: found.events.map(({ state }) => crashes[state]),
    changes: found.events.map(({ state }) => changes?.[state] ?? []),
    locals: trace.variables.flatMap((each) => (each.role === "local" ? shownName(each).replace(/^.*?\./, "") : [])),
    details: found.events.map((event) => detailsOf(trace, event, steps[event.state], slots)),
  };
}

/** Returns the states after the actions that occur only once, such as a crash. */
function findRareActions(steps: readonly (DiagramStep | undefined)[]): readonly number[] {
  const actions = [...steps.keys()].filter((state) => steps[state]?.step.kind === "action");
  return [...groupBy(actions, (state) => steps[state]?.step.name ?? "").values()]
    .filter(({ length }) => length === 1)
    .flat();
}

/** Lists all that a step did, also if it has a sentence. */
function detailsOf(trace: Trace, event: CausalEvent, taken: DiagramStep | undefined, slots: readonly number[]) {
  if (taken === undefined) return [];
  const { step, arrows } = taken;
  return [
    ...(step.says === undefined ? [] : [event.label ?? event.text]),
    ...arrows.filter(({ kind }) => kind !== "send").map(describeArrow),
    ...listEffects(trace, event.state, { step: { ...step, says: undefined }, owner: undefined }, slots),
    ...arrows.filter(({ kind }) => kind === "send").map(describeArrow),
  ];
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
