import { SYSTEM } from "../../../check/report/messages/space-time-diagram.js";
import { formatRises, unrolled } from "../../../check/report/rising-loop.js";
import { firstOfRow, formatNumbers } from "../../../check/report/steps/ticks.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Trace } from "../../../core/contracts/result.js";
import { orderSteps } from "../../stepping/causality/causality.js";
import type { Failure } from "../../stepping/failure.js";
import { withMessageSlots } from "../../stepping/survey.js";
import type { Story } from "../space-time/layout.js";
import { storyOf } from "../space-time/space-time-svg.js";
import { type Cast, castOf } from "./cast.js";
import { findCulprits, findStarved } from "./culprits.js";
import { type Cut, type Faults, faultsOf, forgeriesIn } from "./faults.js";
import { accessesIn, type Letter, messagesOf } from "./letters.js";
import { mentions, type Row, rowsOf } from "./rows.js";

/* The content of a scene: one frame for each state of a trace. Nothing here knows a size or a colour. */

export interface Card {
  readonly name: string;
  /** The name, with the words that never change: `Michael · traitor`. */
  readonly title: string;
  /** True if it breaks the claim in the last frame. */
  readonly isFault: boolean;
  /** Index of its colour, which it has in the diagram too. */
  readonly colour: number;
}

export interface Frame extends Faults {
  readonly number: string;
  /** Index into the texts of the rows. */
  readonly state: number;
  /** The state before the step, or before all the ticks that the caption counts. */
  readonly previous: number;
  readonly caption: string;
  /** The `refused` lines of a run in this state; empty if there are none. */
  readonly refused: string;
  readonly isMarked: boolean;
  /** True for a step that fails. It leads to no state, so its frame has the one before. */
  readonly isFailing: boolean;
  /** Who took the last step. */
  readonly actor: string | undefined;
  /** The actors that have crashed, and have taken no step since. */
  readonly down: readonly string[];
}

/** The texts below the last frame. Any may be empty. */
export interface Ending {
  readonly verdict: string;
  /** The first sentence of the comment of the claim. */
  readonly claim: string;
  readonly reason: string;
  /** What one state cannot show: the steps of the loop, or else the marked ones. */
  readonly steps: string;
  /** Ever shorter forms of `steps`. */
  readonly briefs?: readonly string[];
}

export interface Scene {
  readonly title: string;
  readonly cards: readonly Card[];
  readonly rows: readonly Row[];
  readonly letters: readonly Letter[];
  /** The word whose messages and cells are black. */
  readonly dark?: string | undefined;
  /** The roads that the spec can cut. */
  readonly links?: readonly Cut[];
  readonly frames: readonly Frame[];
  readonly ending: Ending;
  /** The first frame with the ending. A walk stops before the step that closes its loop, so both have it. */
  readonly endsAt: number;
}

const [MAX_REASON, MAX_CLAIM] = [90, 110];

/** Without `processes` for its cards, it is undefined if the spec has no messages, and few steps are tellings. */
export function composeScene(whole: Trace, model: Outline, failure: Failure, processes?: string[]): Scene | undefined {
  // The end of a longer trace can have the step that leads to its first state.
  const states = whole.states.map((each, at) => (at === 0 ? { ...each, step: undefined } : each));
  const trace = withMessageSlots({ ...whole, states }, model);
  // A message that is still in its variable can be taken by a later step, so it stays on its road.
  const options = { order: "messages", failing: failure.failing, hasAllUnreceived: true } as const;
  const { causality, diagram, accounts } = orderSteps(trace, model, options);
  const cast = castOf(unrolled(trace), model, diagram);
  const messages = messagesOf(causality, accounts, diagram, trace);
  const accesses = accounts.flatMap((account, state) => accessesIn(trace, cast, state, account));
  // Processes that write each other's variables share memory. Their story is an order of steps, which a state hides.
  const hasProcesses = accounts.some((account) => account?.step.kind === "label" || account?.step.process);
  const tellings = new Set(accesses.flatMap(({ kind, start }) => (kind === "telling" ? start : [])));
  const isTold = !hasProcesses && 2 * tellings.size >= accounts.length - 1 && tellings.size > 0;
  if (!cast.hasMessages && !isTold && processes === undefined) return undefined;

  const story = storyOf(trace, model, failure);
  const real = [...messages, ...accesses];
  const { faults, links, drawn } = faultsOf(unrolled(trace), model, cast, real);
  const { rows, roles } = rowsOf(unrolled(trace), cast, drawn);
  const letters = [...real, ...accounts.flatMap((each, at) => forgeriesIn(each, at, faults[at], real))];
  const culprits = (story.bands ?? []).flatMap(({ column, isFault }) =>
    isFault ? story.causality.columns[column] : [],
  );
  culprits.push(...findCulprits(trace, model, diagram, failure.violated));
  if (failure.failing) culprits.push(accounts.at(-1)?.participant);
  if (culprits.length === 0) culprits.push(...findStarved(trace, model, diagram, failure));
  const { columns } = story.causality;
  const given = processes?.map((name) => diagram.aliases.get(name) ?? name);
  const colours = [...(given ?? []), ...columns, ...cast.actors];
  // An actor without data and messages, such as a process that cuts a road, gets no card.
  const hasPart = (name: string): boolean =>
    cast.talkers.includes(name) ||
    [...rows, ...roles].some(({ owner, isLabel }) => owner === name && !isLabel) ||
    letters.some(({ from, to }) => [from, to].includes(name)) ||
    faults.some(({ traitors }) => traitors.some((each) => each.name === name));
  const cards = (given ?? cast.actors.filter(hasPart)).map((name) => {
    const words = roles.flatMap(({ owner, texts }) => (owner === name ? texts.slice(0, 1) : []));
    const title = [nameLike(name, diagram.aliases), ...words].join(" · ");
    return {
      name,
      title,
      isFault: story.failure !== undefined && name !== SYSTEM && culprits.includes(name),
      colour: [...new Set(colours)].indexOf(name),
    };
  });

  const { first = 0 } = story;
  let down: readonly string[] = [];
  const frames = accounts.map((account, at): Frame => {
    const [actor, mark] = [account?.participant, story.marks?.[at - 1]];
    const lost = account && actor === undefined && messages.find(({ end }) => end === at);
    const loss = lost
      ? (account.sentence ?? `The message from ${lost.from} to ${lost.to || "anyone"} is lost`)
      : undefined;
    const sentence = loss ?? story.sentences[at - 1] ?? story.start ?? "";
    const back = at === trace.states.length && trace.loop?.back ? trace.loop.start : undefined;
    down = down.filter((name) => name !== actor);
    if (actor !== undefined && story.crashes?.[at - 1] === "stops") down = [...down, actor];
    const state = trace.loop?.rising ? at : (back ?? Math.min(at, trace.states.length - 1));
    return {
      traitors: faults[state]?.traitors ?? [],
      cuts: faults[state]?.cuts.filter((cut) => cut.every(hasPart)) ?? [],
      closed: faults[state]?.closed ?? [],
      number: back === undefined ? formatNumbers(first + firstOfRow(trace, at), first + at) : `↺ ${first + back}`,
      state,
      previous: Math.max(0, firstOfRow(trace, at) - 1),
      caption: mark === undefined || sentence.toLowerCase().includes(mark) ? sentence : `${sentence} (${mark})`,
      refused: (story.refused?.[at] ?? []).map((text) => `⊘ ${text}`).join("; "),
      isMarked: mark !== undefined || loss !== undefined,
      isFailing: failure.failing !== undefined && at === trace.states.length,
      actor,
      down,
    };
  });
  const name = model.chosen?.name ? `${model.name} (${model.chosen.name})` : model.name;
  const claim = model.claims.find((each) => each.name === failure.violated)?.doc ?? "";
  const endsAt = frames.length - (trace.loop?.back ? 2 : 1);
  return {
    title: name,
    cards,
    rows: rows.filter((row) => !isInTitles(row, cards, cast)),
    letters,
    dark: faults.some(({ traitors }) => traitors.length > 0) ? darkWordOf(rows, letters) : undefined,
    links: links.filter((ends) => ends.every(hasPart)),
    frames,
    ending: endingOf(story, frames, claim),
    endsAt,
  };
}

/** If a traitor has only two words to choose from, the later in the alphabet is black, so that a split stands out. */
function darkWordOf(rows: readonly Row[], letters: readonly Letter[]): string | undefined {
  const texts = [...rows.flatMap(({ strip }) => strip?.cells.flat() ?? []), ...letters.map(({ label }) => label)];
  const words = [...new Set(texts)].filter((text) => /^\p{L}+$/u.test(text));
  return words.length === 2 ? words.sort()[1] : undefined;
}

/** True for a shared row like `source 1`, if exactly the cards that it names have `source` in their titles. */
function isInTitles({ owner, name, texts }: Row, cards: readonly Card[], { actorOf }: Cast): boolean {
  const titled = cards.filter(({ title }) => mentions(title, name.replace(/s$/, "")));
  const keys = texts[0]?.match(/[^\s{},]+/g) ?? [];
  const named = keys.map((key) => actorOf(name, /^\d+$/.test(key) ? Number(key) : { variant: key }));
  const isSame = named.length === titled.length && titled.every((card) => named.includes(card.name));
  return owner === undefined && new Set(texts).size === 1 && titled.length > 0 && isSame;
}

/** Returns the title of a card in a frame, with the spec's word for a traitor. */
export function titleIn({ name, title }: Card, { traitors }: Frame): string {
  const word = traitors.find((each) => each.name === name)?.word;
  return word === undefined ? title : `${title} · ${word}`;
}

function endingOf(story: Story, frames: readonly Frame[], comment: string): Ending {
  const { failure, causality, loop, rises, first = 0 } = story;
  const [words = ""] = comment.replace(/\s+/g, " ").split(/(?<=\.) /);
  const claim = words !== "" && words.length <= MAX_CLAIM ? `It claims: “${words}”` : "";
  const waits = causality.columns.flatMap((name, at) => causality.waits?.[at]?.map((text) => `${name} ${text}`) ?? []);
  const why = story.reason ?? waits.join("; ");
  const verdict = failure === undefined ? "" : `✗ ${failure}${claim && "."}`;
  const reason = failure === undefined || (claim !== "" && why.length > MAX_REASON) ? "" : why;
  if (loop !== undefined) {
    const captions = frames.flatMap(({ caption }, at) => (at <= loop - first || story.merged?.[at] ? [] : caption));
    const forever = `forever${rises ? `, and ${formatRises({ rises })}` : ""}`;
    const briefs = [`The steps after state ${loop} repeat ${forever}.`];
    return { verdict, claim, reason, steps: `Repeats ${forever}: ${captions.join("; ")}`, briefs };
  }
  const marked = frames
    .slice(0, -1)
    .flatMap(({ number, caption, isMarked }) => (isMarked ? `Step ${number}: ${caption}.` : []));
  const refused = frames.slice(0, -1).flatMap((each) => (each.refused ? `State ${each.number}: ${each.refused}.` : []));
  const steps = [...(story.stays ? ["It stays in this state forever."] : []), ...(failure ? marked : []), ...refused];
  const briefs = [4, 3, 2, 1].map((count) => {
    const rest = steps.slice(count).map((text) => text.replace(/:.*/s, "").toLowerCase());
    const more = rest.length > 8 ? `And ${rest.length} more` : `Also ${rest.join(", ")}`;
    return `${steps.slice(0, count).join(" ")} ${more}.`;
  });
  return { verdict, claim, reason, steps: steps.join(" "), briefs };
}

/** If `by` calls 1 “P(1)”, then 3 is “P(3)”, although it takes no step. */
function nameLike(name: string, aliases: ReadonlyMap<string, string>): string {
  const [key, alias] = [...aliases].find(([each, text]) => /^\d+$/.test(each) && text.includes(each)) ?? [];
  return /^\d+$/.test(name) && key !== undefined && alias !== undefined ? alias.replace(key, name) : name;
}
