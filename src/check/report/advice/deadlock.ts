import type { Source } from "../../../core/base/source.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { type Ending, isWaitingForWork } from "../../../core/contracts/ending.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Trace, Wait } from "../../../core/contracts/result.js";
import { DONE, formatProcess, positionsIn } from "../../../core/report/algorithm-state.js";
import { joinWords } from "../../../core/report/phrases.js";
import { groupBy, hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatArguments, formatBrief } from "../../../core/report/values.js";
import { languageOf } from "../../../speed/language.js";
import { formatWaitingLabel } from "../blocked-steps.js";
import { formatOneLine, quote } from "../explain-violation.js";
import { adviseOnWaits } from "./repairs.js";
import type { Suggestion } from "./suggestion.js";

/* Tells a finished run from a stuck one. A stuck one gets no repair that would only silence the check. */

const MAX_NAMED = 3;
/** About the most characters of a message. */
const MAX_MESSAGE = 80;
const UNBLOCK = "Let another step make the condition true.";
const ALL_IDLE = "Every process is done or waits for new work.";
const MISSING_STEP = "If work remains, that is a bug: a step is missing, or its condition is too strong.";
const NO_MAIL = "Each process that is not done waits at an empty mailbox.";
const MISSING_MAIL = "If one of them still needs a message, that is a bug.";
const MAKE_ROOM =
  "Receive from the mailbox. Raise its `max` only if the real system guarantees room for more messages.";
const IF_END_IS_RIGHT = "Only if the real system may end like this";
const IF_STUCK_IS_RIGHT = "Only if the real system may wait like this for ever";

/** @param isOnlyFault true if all other claims hold */
export function adviseOnStepsDeadlock(
  trace: Trace,
  waits: readonly Wait[],
  model: Outline,
  isOnlyFault: boolean,
  isPage = false,
): readonly Suggestion[] {
  const ofLabels = adviseOnWaits(waits, model);
  const ending = findEnding(trace, waits, model);
  const { cause } = ending;
  const others =
    cause && "channels" in cause
      ? adviseOnMax(cause.channels, waits, trace, isOnlyFault, isPage)
      : [...adviseOnEnding(trace, waits, ending, isOnlyFault), ...(cause ? [describeBound(cause.guard, isPage)] : [])];
  return ofLabels.length === 0 ? others : [...ofLabels, { text: "If the deadlock remains after that:" }, ...others];
}

/** A `done when` would hide the runs that the `max` cuts off, so there is no offer. */
function adviseOnMax(
  channels: readonly { readonly name: string; readonly max: number }[],
  waits: readonly Wait[],
  { states }: Trace,
  isOnlyFault: boolean,
  isPage: boolean,
): readonly Suggestion[] {
  const bounds = joinWords(channels.map(({ name, max }) => `the \`max ${max}\` of ${quote(name)}`));
  const cause = `This deadlock is caused by ${bounds}: with more room, a step would be enabled.`;
  const full = waits.filter(({ reason }) => reason === "full");
  const last = JSON.stringify(states.at(-1)?.values);
  const mailboxes = full.flatMap(({ ways }) => ways.flatMap(({ parts }) => parts.slice(0, 1)));
  const isFilledByStep = mailboxes.some(({ value }) => !last.includes(JSON.stringify(value)));
  const within = isFilledByStep ? " The mailbox is full only after an earlier `send` of the same step." : "";
  const ofBound = `If the \`max\` only bounds the search, remove it and ${formatLadder(isPage)}.`;
  const ofDesign = `If real senders wait there too, the deadlock is real. ${MAKE_ROOM}`;
  const rest = isOnlyFault || isPage ? "" : " `check --no-deadlock` checks the other claims.";
  const others: Suggestion = { text: "The other claims are not decided yet.", followUp: { kind: "no deadlock" } };
  return [
    { text: `${cause} ${describeWaits(full)}${within}` },
    { text: `${ofBound} ${ofDesign}${rest}`, followUp: { kind: "bounds" } },
    ...(isPage && !isOnlyFault ? [others] : []),
  ];
}

function formatLadder(isPage: boolean): string {
  return `use ${isPage ? "a check within bounds" : "`check --bounded`"}, whose bounds cause no deadlock`;
}

function describeBound(guard: string, isPage: boolean): Suggestion {
  const cause = `The condition ${quote(guard)} ends this run, and no step can make it true again.`;
  const ofDesign = "If the real system waits there too, keep it.";
  const text = `${cause} ${ofDesign} If it only bounds the search, remove it and ${formatLadder(isPage)}.`;
  return { text, followUp: { kind: "bounds" } };
}

function adviseOnEnding(
  trace: Trace,
  waits: readonly Wait[],
  ending: Ending,
  isOnlyFault: boolean,
): readonly Suggestion[] {
  const { stuck, goal, hasClient, allowance, violated } = ending;
  const mishap = describeMishap(trace);
  const mayHaveEnded = isOnlyFault && allowance !== undefined && violated === undefined && mishap === "";
  if (stuck.length > 0 && !mayHaveEnded) {
    const declaration = goal === undefined ? "a `done when`" : quote(`done when ${goal}`);
    const instead = violated === undefined ? "" : ", in place of the present one";
    const mayAllow = violated === undefined || goal !== undefined;
    const allow = mayAllow ? ` ${IF_STUCK_IS_RIGHT}, allow that with ${declaration}${instead}.` : "";
    return [{ text: describeWaits(stuck) + mishap }, { text: proposeCure(stuck, waits) + allow }];
  }
  if (violated !== undefined) {
    const cause = "Look for a step that is missing, or for one that gives a wrong result.";
    const failure = { text: `No step is left, but ${quote(violated)} is false.${mishap} ${cause}` };
    if (allowance === undefined) return [failure];
    const text = `${IF_END_IS_RIGHT}, replace it by \`${sanitize(allowance.text)}\`.${describeTrial(ending)}`;
    // Otherwise the run has missed a stated goal, which one click should not excuse.
    return [failure, { text, repair: ending.cause && { label: "Extend this line", ...allowance } }];
  }
  if (allowance === undefined) return [{ text: "If a step should be enabled here, correct its condition." }];
  const state = hasClient && mishap === "" ? ALL_IDLE : `No step is left.${mishap}`;
  const cause = stuck.length > 0 ? `${NO_MAIL} ${MISSING_MAIL}` : `${state} ${MISSING_STEP}`;
  const allow = `${IF_END_IS_RIGHT}, add \`${sanitize(formatOneLine(allowance.text))}\`.`;
  const repair = { label: "Add this line", span: allowance.span, text: `\n\n${allowance.text}` };
  return [{ text: `${cause} ${allow} ${describeRisk(ending)}${describeTrial(ending)}`, repair }];
}

function proposeCure(stuck: readonly Wait[], waits: readonly Wait[]): string {
  if (stuck.some(({ reason }) => reason === "full")) return MAKE_ROOM;
  const receives = stuck.filter(({ reason }) => reason === "no message");
  if (receives.length === 0) return UNBLOCK;
  const [mismatch = ""] = receives.flatMap(describeMismatch);
  const guard = waits.find((wait) => wait.reason !== "no message" && receives.some((each) => isSameStep(each, wait)));
  const giveUp =
    guard === undefined
      ? "add a timeout: `either { receive … } or timeout { … }`"
      : `enable the branch that ${quote(guard.text)} blocks`;
  return `${mismatch}Send the message that is missing. Only if the real system may go on without it, ${giveUp}.`;
}

/** True if both block branches of one member or instance. */
function isSameStep(one: Wait, other: Wait): boolean {
  if (one.name !== other.name || one.from !== other.from) return false;
  return one.ways.some((way) => other.ways.some((each) => isSameDatum(each.arguments, way.arguments)));
}

/** Names the first message of each mailbox at which a `receive` waits, before a blank. */
function describeMismatch({ ways }: Wait): readonly string[] {
  return ways.flatMap(({ parts: [mailbox] }) => {
    if (mailbox === undefined || !hasForm(mailbox.value, "seq")) return [];
    const [first] = mailbox.value.seq;
    if (first === undefined) return [];
    return `The message ${formatBrief(first, MAX_MESSAGE)} in ${quote(mailbox.text)} does not match. `;
  });
}

/** Begins with a blank. */
function describeTrial({ leavesDeadlock }: Ending): string {
  return leavesDeadlock ? " With that line, the check finds another deadlock, which looks less like an end." : "";
}

/** Says what an allowance hides. */
function describeRisk({ allowsAll, stoppable = [] }: Ending): string {
  const crash = stoppable.length === 0 ? "" : `, even after a crash of ${joinWords(stoppable, "or")}`;
  const hidden = allowsAll ? "of this spec" : `in which it is true${crash}`;
  return sanitize(
    `That allows every deadlock ${hidden}. Add to the condition what a correct final state must satisfy.`,
  );
}

function findEnding(trace: Trace, waits: readonly Wait[], model: Outline): Ending {
  // The states of a run that an earlier release has saved may not be those of the model.
  return unlessThrown([RangeError], () => languageOf(model).advising?.ending(model, trace, waits)) ?? { stuck: waits };
}

export function adviseOnTlaDeadlock(
  trace: Trace,
  waits: readonly Wait[],
  source?: Source,
  isPage = false,
): readonly Suggestion[] {
  const positions = positionsIn(trace, trace.states.at(-1)?.values ?? []);
  const lost = positions.flatMap(({ process, label, calls: [call] }) =>
    label === "Error" && call
      ? `${formatProcess(process)} has reached the end of ${call.procedure}: add \`return\`.`
      : [],
  );
  const contradictions = waits.flatMap(({ name, contradicted }) =>
    contradicted
      ? `${name} both assigns \`${contradicted}\` and has it under \`UNCHANGED\`: remove it from \`UNCHANGED\`.`
      : [],
  );
  const mistakes = [...new Set([...lost, ...contradictions])];
  if (mistakes.length > 0) return mistakes.map((text) => ({ text: sanitize(text) }));
  const heads = positions.some(({ label }) => label === DONE) ? loopHeadsIn(trace, source) : [];
  const stuck = waits.filter(
    (wait) => wait.process && !(heads.includes(wait.process.from) && isWaitingForWork(wait, trace)),
  );
  const entry = "CHECK_DEADLOCK FALSE";
  const risk = "That allows every other deadlock too.";
  const add = `add \`${entry}\` to the configuration${isPage ? "" : ", or use `check --no-deadlock`"}. ${risk}`;
  if (stuck.length > 0) return [{ text: describeWaits(stuck) }, { text: `${UNBLOCK} ${IF_STUCK_IS_RIGHT}, ${add}` }];
  return [
    { text: positions.length > 0 ? `${ALL_IDLE} ${MISSING_STEP}` : MISSING_STEP },
    { text: `${IF_END_IS_RIGHT}, ${add}`, repair: { label: "Allow all deadlocks", text: entry } },
  ];
}

const ENDLESS_LOOP = /\b(\w+)\s*:[-+\s]*while[\s(]*TRUE[\s)]*(?:do|\{)\s*(?:(\w+)\s*:(?!=))?/g;

/** Returns the labels at the head of a `while TRUE` of PlusCal, and the first labels to which a `goto` returns. */
function loopHeadsIn(trace: Trace, table: Source | undefined): readonly string[] {
  const text = [table, ...(table?.others ?? []).map(({ source }) => source)].map((each) => each?.text).join("\n");
  const targets = [...text.matchAll(/\bgoto\s+(\w+)/g)].map(([, label]) => label);
  return [
    ...[...text.replace(/\\\*.*/g, "").matchAll(ENDLESS_LOOP)].flatMap((match) => match.slice(1)),
    ...positionsIn(trace, trace.states[0]?.values ?? []).flatMap(({ label }) => (targets.includes(label) ? label : [])),
  ];
}

/** `P(1) and P(2) are stuck at second, waiting for …` */
function describeWaits(stuck: readonly Wait[]): string {
  const groups = groupBy(stuck, ({ name, from }) => `${name} ${from}`);
  const sentences = [...groups.values()].map((group) => {
    const actors = group.flatMap(({ process, name, kind, ways }) =>
      process
        ? formatProcess(process)
        : sanitize(name) + formatArguments((kind === "label" && ways[0]?.arguments) || []),
    );
    const names = [...new Set(actors)];
    const listed = names.length > MAX_NAMED + 1 ? [...names.slice(0, MAX_NAMED), "others"] : names;
    const label = group[0].process?.from ?? group[0].from;
    const conditions = joinWords([...new Set(group.map(({ text }) => quote(text)))], "or");
    const place = label === undefined ? "" : ` at ${formatWaitingLabel(label)}`;
    return `${joinWords(listed)} ${names.length === 1 ? "is" : "are"} stuck${place}, waiting for ${conditions}.`;
  });
  return sentences.slice(0, MAX_NAMED).join(" ");
}

/** Names the last loss or crash of a trace, after a blank. */
function describeMishap({ states }: Trace): string {
  const at = states.findLastIndex(({ step }) => step?.kind === "lose" || step?.isCrash);
  const step = states[at]?.step;
  if (step === undefined) return "";
  const name = sanitize(step.name);
  const what = step.isCrash ? `${name}${formatArguments(step.arguments)} crashed` : `\`${name}\` lost a message`;
  return ` In step ${at}, ${what}.`;
}
