import { formatOneLine } from "../../check/report/explain-violation.js";
import type { Span } from "../../core/base/source.js";
import { lineAt } from "../../core/base/sources/locate.js";
import type { Datum } from "../../core/contracts/datum.js";
import { asLabelStep } from "../../core/contracts/label-step.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { MessageEvent, TraceStep } from "../../core/contracts/result.js";
import { joinWords } from "../../core/report/phrases.js";
import { groupBy, hasForm } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatLine } from "../../core/report/source-excerpt.js";
import { formatMailbox, formatSentence, formatStep, listChoices } from "../../core/report/step.js";
import { formatBindings, formatDatum } from "../../core/report/values.js";
import { engineOf } from "./engine-of.js";
import { isSameValue, type ValueDifference, valueKey } from "./state-differences.js";

/*
 * The choices of a step are its arguments, the values of its `pick`s and the messages that it takes. Values of `let`
 * follow from these. A message is identified by the step that sent it, because a repair may change its content.
 */

/** Values by the place where they are chosen, in the order of the step. */
type Choices = ReadonlyMap<string, readonly Choice[]>;

interface Choice {
  readonly value: Datum;
  /** The parameter, name or mailbox. */
  readonly name: string;
  /** The set from which it is chosen; undefined for a message, and in a language without statements. */
  readonly set: Span | undefined;
  readonly mailbox: string | undefined;
}

const MAX_OFFERED = 6;

/** Compares the choices of recorded steps with those of a model's steps. */
export class ChoiceComparison {
  /** By mailbox and recorded message: what the replay sent in its place. Elements of sets have no mailbox. */
  readonly #counterparts = new Map<string, Set<string>>();
  /** The messages that the replay sent, each after its mailbox. */
  readonly #sent = new Set<string>();

  constructor(readonly model: Outline) {}

  /** True if no choice that both steps make differs. */
  agree(recorded: TraceStep, step: TraceStep): boolean {
    return this.#pairs(recorded, step).every(([old, now]) => this.#corresponds(old, now));
  }

  /** True if a step makes a choice wherever the recorded one does. */
  covers(recorded: TraceStep, step: TraceStep): boolean {
    const now = this.#choicesOf(step, step);
    return [...this.#choicesOf(recorded, step)].every(([place, { length }]) => length <= (now.get(place)?.length ?? 0));
  }

  /** Describes the choices that agree only because the replay sent one value in place of the other. */
  describeSubstitutes(recorded: TraceStep, step: TraceStep): string[] {
    return this.#pairs(recorded, step)
      .filter(([old, now]) => !isSameValue(old.value, now.value))
      .map(
        ([old, now]) => `takes ${formatDatum(now.value)}, which the replay has in place of ${formatDatum(old.value)}`,
      );
  }

  /** Describes the first recorded choice that none of the steps makes; undefined if there is none. */
  describeUnavailable(recorded: TraceStep, steps: readonly TraceStep[]): string | undefined {
    const misses = steps.flatMap((step) => {
      const pairs = this.#pairs(recorded, step);
      const at = pairs.findIndex(([old, now]) => !this.#corresponds(old, now));
      const pair = pairs[at];
      return pair === undefined ? [] : [{ at, old: pair[0], now: pair[1] }];
    });
    const latest = misses.reduce((most, { at }) => Math.max(most, at), 0);
    const nearest = misses.filter(({ at }) => at === latest);
    const [first] = nearest;
    if (first === undefined) return undefined;
    const values = [...new Set(nearest.map(({ now }) => formatDatum(now.value)))];
    const offered = joinWords(values.length > MAX_OFFERED ? [...values.slice(0, MAX_OFFERED), "others"] : values, "or");
    const { name, set: span } = first.now;
    const wanted = formatDatum(first.old.value);
    if (first.now.mailbox !== undefined) return `${name} does not deliver ${wanted} here, only ${offered}`;
    if (span === undefined) return `${name} can be ${offered}, but not ${wanted}`;
    const { source } = this.model;
    const set = `${name} in ${formatOneLine(source.slice(span))}`;
    return `${formatLine(lineAt(source, span.start))}: ${set} — ${name} can be ${offered}, but not ${wanted}`;
  }

  /** Records that a step took the place of a recorded one. The changes are those of the two steps. */
  record(recorded: TraceStep, step: TraceStep, old: readonly ValueDifference[], now: readonly ValueDifference[]): void {
    const [before, after] = [sendsOf(recorded), sendsOf(step)];
    for (const [mailbox, sends] of before) {
      const others = after.get(mailbox);
      if (others?.length !== sends.length) continue;
      for (const [at, { message }] of sends.entries()) this.#pair(mailbox, message, others[at]?.message);
    }
    for (const change of old) {
      const [added, others] = [addedBy(change), addedBy(now.find(({ path }) => path === change.path))];
      if (added.length === 1 && others.length === 1) this.#pair(undefined, added[0], others[0]);
    }
  }

  #pair(mailbox: string | undefined, old: Datum | undefined, now: Datum | undefined): void {
    if (old === undefined || now === undefined) return;
    // A number or a name in a set is no message: it also has other meanings.
    if (mailbox === undefined && !hasForm(old, "record") && !hasForm(old, "tuple") && !hasForm(old, "arguments"))
      return;
    this.#counterparts.getOrInsert(`${mailbox} ${valueKey(old)}`, new Set()).add(valueKey(now));
    this.#sent.add(`${mailbox} ${valueKey(now)}`);
  }

  #corresponds(old: Choice, now: Choice): boolean {
    if (old.mailbox !== now.mailbox) return false;
    const [wanted, value] = [valueKey(old.value), valueKey(now.value)];
    const sent = this.#counterparts.get(`${old.mailbox} ${wanted}`);
    if (sent?.has(value)) return true;
    // An equal message may stand for another one.
    return wanted === value && !(sent !== undefined && this.#sent.has(`${now.mailbox} ${value}`));
  }

  #pairs(recorded: TraceStep, step: TraceStep): (readonly [old: Choice, now: Choice])[] {
    const old = this.#choicesOf(recorded, step);
    return [...this.#choicesOf(step, step)].flatMap(([place, choices]) =>
      choices.flatMap((now, at) => {
        const other = old.get(place)?.[at];
        return other === undefined ? [] : [[other, now] as const];
      }),
    );
  }

  /** `like`: a step of the model, whose text says which names are picked. */
  #choicesOf(step: TraceStep, like: TraceStep): Choices {
    const { parameters, picks } = engineOf(this.model).code?.choices(like) ?? {
      parameters: like.arguments.map((_, at) => ({ name: `argument ${at + 1}`, set: undefined })),
      picks: [],
    };
    const choices = [
      ...parameters.flatMap(({ set, name }, at) => {
        const value = step.arguments[at];
        return value === undefined ? [] : [{ place: "argument", name: sanitize(name), value, set, mailbox: undefined }];
      }),
      ...step.messages.flatMap(({ kind, channel, key, message: value }) => {
        const mailbox = formatMailbox(channel, key);
        return kind === "send" ? [] : [{ place: "message", name: mailbox, value, set: undefined, mailbox }];
      }),
      ...step.bindings.flatMap(({ name, value }) => {
        const set = picks.find((each) => each.name === name)?.set;
        return set === undefined
          ? []
          : [{ place: `pick ${name}`, name: sanitize(name), value, set, mailbox: undefined }];
      }),
    ];
    return groupBy(choices, ({ place }) => place);
  }
}

/**
 * True if two steps are of the same process, action or channel, and both or neither are crashes. The arguments of an
 * action are among its choices.
 */
export function isSameActor(one: TraceStep, other: TraceStep): boolean {
  if (one.kind !== other.kind || one.name !== other.name || one.isCrash !== other.isCrash) return false;
  return one.kind !== "label" || valueKey({ seq: one.arguments }) === valueKey({ seq: other.arguments });
}

function sendsOf({ messages }: TraceStep): ReadonlyMap<string, readonly MessageEvent[]> {
  const sends = messages.filter(({ kind }) => kind === "send");
  return groupBy(sends, ({ channel, key }) => formatMailbox(channel, key));
}

function addedBy(change: ValueDifference | undefined): readonly Datum[] {
  if (change === undefined || !hasForm(change.first, "set") || !hasForm(change.second, "set")) return [];
  const old = new Set(change.first.set.map(valueKey));
  return change.second.set.filter((element) => !old.has(valueKey(element)));
}

/** Ignores repeated picks of a loop. Links and scripts number the steps, so which ones are merged has to stay. */
export function identify(step: TraceStep): readonly string[] {
  return [formatStep(asLabelStep(step)), formatBindings(listChoices(step)), formatSentence(step)];
}
