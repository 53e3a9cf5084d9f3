import { leastEnough } from "../../../core/base/bounds.js";
import type { Receiver } from "../../../core/contracts/lanes.js";
import { groupDigits, pluralize } from "../../../core/report/phrases.js";
import { sanitize, truncate } from "../../../core/report/printable-text.js";
import { formatStep } from "../../../core/report/step.js";
import { explainHistory } from "../history/phrases.js";
import { type Arrow, drawSpaceTime, type SpaceTimeDiagram } from "../messages/space-time-diagram.js";
import { tagsOf } from "../messages/step-tags.js";
import { describeRising } from "../rising-loop.js";
import { type LazyAccounts, lazyAccountsOf, type StepAccount } from "../steps/step-account.js";
import { rowPhrasesOf } from "../steps/step-phrases.js";
import { formatTickRow, isMerged } from "../steps/ticks.js";
import type { TitledTrace } from "../titled-traces.js";

/*
 * A trace as a sequence diagram of Mermaid. Mermaid's arrows are horizontal, so a message is drawn when it is received.
 * Its text names the step that sent it, if others came between. A lost message ends in a cross; those still in transit
 * come last, dotted. Steps have the numbers of the states to which they lead, as in the text. Names occur only as
 * escaped labels.
 */

/** Mermaid shows an error instead of a longer text (`maxTextSize`). Its `maxEdges` applies only to flowcharts. */
export const MAX_TEXT = 50_000;
/** More steps never fit. */
const MAX_STEPS = MAX_TEXT / 16;
const MAX_LABEL = 300;
const MAX_IN_TRANSIT = 50;
/** Width of a line beside one participant, and the additional width for each further participant. */
const COLUMNS = 32;
const COLUMNS_BETWEEN = 25;

/** Returns the diagram. Steps in the middle are omitted if it would be too long for Mermaid. */
export function formatMermaid(titled: TitledTrace, receivers?: readonly Receiver[]): string {
  const diagram = drawSpaceTime(titled.trace, undefined, [], receivers);
  const accountAt = lazyAccountsOf({ ...titled.trace, omitted: 0 }, diagram);
  const accounts = new Map<number, StepAccount | undefined>();
  const draw = (count: number): string =>
    drawSteps(titled, diagram, (state) => accounts.getOrInsertComputed(state, accountAt), count);
  const most = Math.min(diagram.steps.length, MAX_STEPS);
  const whole = draw(most);
  if (whole.length <= MAX_TEXT || most === 0) return whole;
  return draw(leastEnough(0, most, (count) => draw(count).length > MAX_TEXT) - 1);
}

/** A line of the diagram, or the text of a note over all participants. */
type Line = string | { readonly note: string };

/** Draws `count` steps, half of them from the start and half from the end, and their participants. */
function drawSteps(
  { title, trace, notes = [], history }: TitledTrace,
  { participants: names, steps, inTransit }: SpaceTimeDiagram,
  accountAt: LazyAccounts,
  count: number,
): string {
  const present = new Set<number>();
  const idOf = (name: string): string => {
    const at = names.indexOf(name);
    present.add(at);
    return `p${at + 1}`;
  };
  const { loop } = trace;
  const isLoop = loop?.back !== undefined;
  const from = 1 + Math.ceil(count / 2);
  const to = steps.length - Math.floor(count / 2);
  const lines: Line[] = [];
  for (const index of steps.keys()) {
    if (index === from && from < to)
      lines.push({ note: `states ${groupDigits(from)} to ${groupDigits(to - 1)} are left out of this diagram` });
    const account = index < from || index >= to ? accountAt(index) : undefined;
    if (account?.step.isTick) lines.push(...(isMerged(trace, index) ? [] : [{ note: formatTickRow(trace, index) }]));
    else if (account) lines.push(...formatStepLines(account, index, index < trace.states.length, idOf));
    if (index < from || index >= to) lines.push(...(trace.states[index]?.refused ?? []).map((note) => ({ note })));
    if (isLoop && index === loop.start) lines.push("loop infinitely often");
  }
  if (isLoop) lines.push("end");
  else lines.push(...formatInTransitLines(inTransit, idOf));
  if (loop !== undefined && !isLoop) lines.push({ note: `stays in state ${trace.states.length - 1} for ever` });
  lines.push(...[...describeRising(trace), title, ...notes].map((note) => ({ note })));
  if (history !== undefined) lines.push({ note: explainHistory(history, "the calls") });
  if (present.size === 0) present.add(0);
  const ids = [...present].sort((left, right) => left - right);
  const participants = ids.map((at) => `participant p${at + 1} as${formatLabel(names[at] ?? "")}`);
  const ends = [...new Set([ids[0] ?? 0, ids.at(-1) ?? 0])].map((at) => `p${at + 1}`).join(",");
  const columns = COLUMNS + COLUMNS_BETWEEN * Math.min(2, Math.max(0, ids.length - 2));
  const body = lines.map((line) =>
    typeof line === "string" ? line : `Note over ${ends}:${formatLabel(line.note, "", columns)}`,
  );
  return `sequenceDiagram\n${[...participants, ...body].map((line) => `    ${line}\n`).join("")}`;
}

function formatStepLines(account: StepAccount, state: number, hasNumber: boolean, idOf: (name: string) => string) {
  const { step, participant: actor, messages: arrows } = account;
  const received = arrows.flatMap(({ kind, from, to, message, sent }) => {
    if (kind === "send") return [];
    const late = sent !== undefined && sent < state ? `, sent at ${sent - 1}` : "";
    return [`${idOf(from)}${kind === "receive" ? "->>" : "-x"}${idOf(to)}:${formatLabel(message, late)}`];
  });
  if (actor === undefined) return received;
  const number = hasNumber ? `${state}. ` : "";
  const labels = step.written ?? step;
  const move = step.isUnfinished ? `in ${labels.from}` : `${labels.from} → ${labels.to}`;
  const name = step.kind === "label" ? move : formatStep(step);
  const texts = rowPhrasesOf(account)
    .filter(({ kind, isInVariable }) => isInVariable || !["send", "receive", "lose"].includes(kind))
    .map(({ text }) => text);
  const tags = tagsOf(step).join(", ");
  const caption = (step.says ?? name) + (texts.length === 0 ? "" : ` — ${texts.join(", ")}`);
  return [...received, `Note over ${idOf(actor)}:${formatLabel(number + caption, tags && ` ← ${tags}`)}`];
}

function formatInTransitLines(inTransit: readonly Arrow[], idOf: (name: string) => string): Line[] {
  const arrows = inTransit.slice(0, MAX_IN_TRANSIT).map(({ from, to, message, sent }) => {
    const since = sent === undefined ? "there from the start" : `sent at ${sent - 1}, still in transit`;
    return `${idOf(from)}--)${idOf(to)}:${formatLabel(message, `, ${since}`)}`;
  });
  const more = inTransit.length - arrows.length;
  return more === 0 ? arrows : [...arrows, { note: `${pluralize(more, "more message")} in transit` }];
}

/**
 * Breaks a text into lines that fit beside a participant. A long text is truncated before its `end`. Signs of Mermaid,
 * HTML and formulas become entity codes; Mermaid's own `wrap:` would break lines within these.
 */
function formatLabel(text: string, end = "", columns = COLUMNS): string {
  const short = truncate(sanitize(text), MAX_LABEL);
  const line = new RegExp(`\\S.{0,${columns - 1}}(?=\\s|$)|\\S{1,${columns}}`, "gu");
  const lines = (short + end).match(line) ?? [""];
  return ` ${lines.map(escapeMarkup).join("<br/>")}`;
}

/** Replaces signs of Mermaid, HTML and formulas by entity codes. */
function escapeMarkup(text: string): string {
  // Mermaid drops a semicolon after `style` and `classDef`, and a line with `direction TB`. HTML joins spaces.
  const signs = /[#;<>%&"`\\$@ﬂ¶]|(?<=wrap):|(?<=st)y(?=le)|(?<=class)D(?=ef)|(?<=directio)n(?=\s)|(?<=\S +) /g;
  return text.replace(signs, (sign) => `#${sign === " " ? 160 : sign.charCodeAt(0)};`);
}

/**
 * Like `escapeMarkup`, for a flowchart. That decodes the entities before it looks for line breaks, formulas, icons and
 * its own form of entities, so an empty element divides these.
 */
export function escapeForFlowchart(text: string): string {
  return text
    .split(/(?<=\\)(?=n)|(?<=\$)(?=\$)|(?<=:)(?=fa-)|(?<=ﬂ)(?=°)|(?<=¶)(?=ß)/)
    .map(escapeMarkup)
    .join("<span></span>");
}
