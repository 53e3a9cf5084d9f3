import { drawSpaceTime } from "../../../check/report/messages/space-time-diagram.js";
import { findCrashes, tagsOf } from "../../../check/report/messages/step-tags.js";
import { findWitnesses } from "../../../check/report/messages/witnesses.js";
import { risesOf } from "../../../check/report/rising-loop.js";
import { isMerged } from "../../../check/report/steps/ticks.js";
import { present } from "../../../core/base/present.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Rise, Trace } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { inLanguage } from "../../../core/report/values.js";
import { findBands, findStarvedBand, findWaitingBands } from "../../stepping/causality/bands.js";
import { type CausalityOptions, orderSteps } from "../../stepping/causality/causality.js";
import { findCauses } from "../../stepping/causality/claim-causes.js";
import { findClaimChanges } from "../../stepping/causality/claim-changes.js";
import { formatErrorReason, formatReason } from "../../stepping/causality/claim-reason.js";
import { listWaiting } from "../../stepping/causality/waits.js";
import { type Failure, formatFailure } from "../../stepping/failure.js";
import { formatStorySvg } from "../svg-file.js";
import { arrowsOf, factsOf } from "./facts.js";
import type { Story } from "./layout.js";
import { withMemoryLane } from "./memory-lane.js";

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
  const name = model.chosen?.name ? `${model.name} (${model.chosen.name})` : model.name;
  const title = options.title ?? (story.failure === undefined ? name : `${name}: ${story.failure}`);
  return formatStorySvg(story, title, options.captions ?? commentsOf(model, options.violated), options.history);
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
  const waiting = loop || options.violated === "deadlock" ? listWaiting(trace, model, options) : undefined;
  const active = why && drawSpaceTime(trace, options.failing, [], model.allReceivers);
  const witnesses = why && active ? findWitnesses(trace, active, why, model.source.allText) : [];
  const { causality: found, findColumn, diagram, accounts } = orderSteps(trace, model, options, waiting, witnesses);
  const starved = why && findStarvedBand({ trace, causality: found, findColumn }, why, waiting);
  const changes = why && findClaimChanges(trace, model, why, causes);
  const crashes = findCrashes(diagram.steps);
  const ofEvents = found.events.map(({ state }) => present(accounts[state]));
  const told = found.events.map((event) => factsOf(event, present(accounts[event.state]), changes?.[event.state]));
  const nearest = waiting?.find(({ isNearest }) => isNearest);
  const story: Story = {
    causality: {
      ...found,
      events: found.events.map((event) => ({ ...event, state: first + event.state })),
      arrows: arrowsOf(found, accounts),
    },
    nearest: nearest && found.columns[findColumn(nearest.participant) ?? -1],
    start: first > 0 ? "" : trace.arbitrary ? "Arbitrary state" : "Initial state",
    facts: told.map(({ facts }) => facts),
    sentences: found.events.map(({ state, label, text }) => accounts[state]?.sentence ?? label ?? text),
    refused: trace.states.map(({ refused }) => refused?.map(sanitize)),
    merged: trace.states.map((_, at) => isMerged(trace, at)),
    first,
    loop: loop?.back && first + loop.start,
    rises: risesOf(trace)?.map((rise) => withMailboxesNamed(rise, trace)),
    stays: loop !== undefined && loop.back === undefined,
    failure: trace.arbitrary && options.violated ? `${options.violated} is not inductive` : formatFailure(options),
    reason: options.failing ? formatErrorReason(trace, model, options.failing) : why && formatReason(why, trace, model),
    bands: [
      ...findBands({ trace, causality: found, findColumn, changes }, causes, starved, loop ? [] : witnesses),
      ...(options.violated === "deadlock" ? findWaitingBands({ trace, causality: found, findColumn }, model) : []),
    ],
    marks: ofEvents.map(({ step }) => tagsOf(step).join(", ") || undefined),
    crashes: found.events.map(({ state }) => crashes[state]),
    changes: told.map(({ parts }) => parts),
  };
  return withMemoryLane(story, { trace, accounts: ofEvents, findColumn });
}

function commentsOf({ chosen, claims }: Outline, violated: string | undefined): readonly string[] {
  const claim = claims.find(({ name }) => name === violated)?.doc;
  const comments = [chosen?.doc, claim && `${violated}: ${claim}`];
  return comments.flatMap((comment) => (comment ? [comment.replace(/\s+/g, " ")] : []));
}

/** A mailbox that is "raised by 1" would seem to get longer. */
export function withMailboxesNamed(rise: Rise, { variables }: Trace): Rise {
  const isChannel = (name: string) => variables.some((each) => each.name === name && each.role === "channel");
  return { ...rise, variables: rise.variables.map((name) => (isChannel(name) ? `numbers in ${name}` : name)) };
}
