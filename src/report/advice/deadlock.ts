import type { Source } from "../../base/source.js";
import { type Ending, isWaitingForWork } from "../../engine/ending.js";
import type { Outline } from "../../engine/outline.js";
import type { Trace, Wait } from "../../engine/result.js";
import { languageOf } from "../../languages.js";
import { DONE, formatProcess, positionsIn } from "../algorithm-state.js";
import { formatOneLine, quote } from "../explain-violation.js";
import { joinWords } from "../phrases.js";
import { groupBy, hasForm, isSameDatum } from "../plain-data.js";
import { sanitize } from "../printable-text.js";
import { formatArguments, formatBrief } from "../values.js";
import type { Suggestion } from "./suggestion.js";

/* Tells a finished run from a stuck one. A stuck one gets no repair that would only silence the check. */

const MAX_NAMED = 3;
/** About the most characters of a message. */
const MAX_MESSAGE = 80;
const UNBLOCK = "Let another step make the condition true, take locks in one order, or add a branch that gives up.";
const TIMEOUT = "Send the message that is missing, or add a timeout: `either { receive … } or timeout { … }`.";

export function adviseOnStepsDeadlock(trace: Trace, waits: readonly Wait[], model: Outline): readonly Suggestion[] {
  const ending = findEnding(trace, waits, model);
  const { stuck, hasClient, isOutrun, allowance, violated } = ending;
  const line = allowance && `\`${sanitize(formatOneLine(allowance.text))}\``;
  const write = `add ${line}.${describeRisk(ending)}`;
  const repair = allowance && { label: "Add this line", span: allowance.span, text: `\n\n${allowance.text}` };
  const mishap = describeMishap(trace);
  if (stuck.length === 0) {
    if (violated !== undefined) {
      const cause = "Look for a step that is missing, or for one that gives a wrong result.";
      return [{ text: `No step is left, but ${quote(violated)} is false.${mishap} ${cause}` }];
    }
    if (line === undefined) return [{ text: "If a step should be enabled here, correct its condition." }];
    const text =
      hasClient && mishap === ""
        ? `Every process is done or waits for new work. If the run may end like this, ${write}`
        : `No step is left.${mishap} If work remains, a step is missing. If the run may end here, ${write}`;
    return [{ text, repair }];
  }
  const waiting = describeWaits(stuck) + mishap;
  if (isOutrun && mishap === "" && line !== undefined) {
    return [
      { text: `${waiting} If each process must finish, that is a bug: add a reply or a timeout.` },
      { text: `If it is enough that one finishes, ${write}`, repair },
    ];
  }
  const cure = proposeCure(stuck, waits);
  return [{ text: waiting }, { text: cure + (line ? ` Only if waiting for ever is acceptable, ${write}` : "") }];
}

function proposeCure(stuck: readonly Wait[], waits: readonly Wait[]): string {
  if (stuck.some(({ reason }) => reason === "full")) return "Receive from the mailbox, or raise its `max`.";
  const receives = stuck.filter(({ reason }) => reason === "no message");
  if (receives.length === 0) return UNBLOCK;
  const [mismatch = ""] = receives.flatMap(describeMismatch);
  const guard = waits.find((wait) => wait.reason !== "no message" && receives.some((each) => isSameStep(each, wait)));
  if (guard === undefined) return mismatch + TIMEOUT;
  return `${mismatch}Send the message that is missing, or enable the branch that ${quote(guard.text)} blocks.`;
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

/** Says what an allowance hides, after a blank. */
function describeRisk({ allowsAll, stoppable = [] }: Ending): string {
  if (!allowsAll && stoppable.length === 0) return "";
  const hidden = allowsAll
    ? "every deadlock of this spec"
    : `a stop after a crash of ${joinWords(stoppable, "or")} too`;
  return sanitize(` That allows ${hidden}, so extend it with what must be true at the end.`);
}

function findEnding(trace: Trace, waits: readonly Wait[], model: Outline): Ending {
  try {
    return languageOf(model).ending?.(model, trace, waits) ?? { stuck: waits };
  } catch (error) {
    // The states of a run that an earlier release has saved may not be those of the model.
    if (error instanceof RangeError) return { stuck: waits };
    throw error;
  }
}

export function adviseOnTlaDeadlock(trace: Trace, waits: readonly Wait[], source?: Source): readonly Suggestion[] {
  const positions = positionsIn(trace, trace.states.at(-1)?.values ?? []);
  const lost = positions.flatMap(({ process, label, calls: [call] }) =>
    label === "Error" && call
      ? `${formatProcess(process)} has reached the end of ${call.procedure}: add \`return\`.`
      : [],
  );
  const contradictions = waits.flatMap(({ name, contradicted }) =>
    contradicted
      ? `${name} both assigns \`${contradicted}\` and has it under \`UNCHANGED\`: remove one of the two.`
      : [],
  );
  const mistakes = [...new Set([...lost, ...contradictions])];
  if (mistakes.length > 0) return mistakes.map((text) => ({ text: sanitize(text) }));
  const heads = positions.some(({ label }) => label === DONE) ? loopHeadsIn(trace, source) : [];
  const stuck = waits.filter(
    (wait) => wait.process && !(heads.includes(wait.process.from) && isWaitingForWork(wait, trace)),
  );
  const entry = "CHECK_DEADLOCK FALSE";
  const add = `add \`${entry}\` to the configuration, or use \`check --no-deadlock\`.`;
  if (stuck.length > 0)
    return [{ text: describeWaits(stuck) }, { text: `${UNBLOCK} Only if waiting for ever is acceptable, ${add}` }];
  const state =
    positions.length > 0
      ? "Every process is done or waits for new work."
      : "If work remains in this state, an action is missing or its condition is too strong.";
  return [
    { text: state },
    { text: `If a behaviour may end there, ${add}`, repair: { label: "Allow all deadlocks", text: entry } },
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
    const place = label === undefined ? "" : ` at ${sanitize(label)}`;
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
