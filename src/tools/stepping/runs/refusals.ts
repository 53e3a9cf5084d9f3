import { formatOneLine } from "../../../check/report/explain-violation.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Engine } from "../../../core/contracts/engine.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Wait } from "../../../core/contracts/result.js";
import type { RunLine, WantedStep } from "../../../core/contracts/runs/run.js";
import type { Part } from "../../../core/contracts/transition-system.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { isCompound } from "../../../core/report/untyped-values.js";
import { formatBrief, formatDatum } from "../../../core/report/values.js";
import { fillWait } from "../causality/waits.js";

export type StepLine<S> = Extract<RunLine<S>, { readonly kind: "step" | "refused" }>;

const [MAX_FACTS, MAX_VALUE] = [4, 40];

/** Says why a state lacks the step of a `refused` line: `P(2) waits because turn is 1`. */
export function describeRefusal<S>(line: StepLine<S>, state: S, engine: Engine<S>): string {
  const written = formatOneLine(line.text.replace(/^refused\s+/, ""));
  const wanted = line.stepIn(state);
  const waits = "message" in wanted ? [] : findWaits(wanted, state, engine);
  if (waits.length === 0) return `${written} cannot be taken here`;
  return `${written} ${describeWaiting(waits, engine.model)}`;
}

/** Lists the values that block a step, without their conditions: `waits because turn is 1, inbox[2] is empty`. */
export function describeWaiting(waits: readonly Wait[], model: Outline): string {
  const facts = [...new Set(waits.flatMap((wait) => listFacts(wait, model)))];
  const listed = facts.length > MAX_FACTS ? [...facts.slice(0, MAX_FACTS), "and more"] : facts;
  return facts.length === 0 ? "waits" : `waits because ${listed.join(", ")}`;
}

/** Returns one wait for each condition. Those that only arguments make false come last. */
function findWaits<S>(wanted: WantedStep, state: S, engine: Engine<S>): readonly Wait[] {
  const found = new Map<string, { readonly wait: Wait; readonly isImpossible: boolean }>();
  engine.code?.eachBlocked(state, ({ step, point, isImpossible, describe }) => {
    if (!found.has(point) && wanted.mayFit(step)) found.set(point, { wait: describe(true), isImpossible });
  });
  const all = [...found.values()].sort((one, other) => Number(one.isImpossible) - Number(other.isImpossible));
  return all.map(({ wait }) => wait);
}

function listFacts(wait: Wait, { constants }: Outline): readonly string[] {
  const { named } = fillWait(withNamedKeys(wait));
  if (wait.reason === "full") return [`${named[0]?.text} is full`];
  const isConstant = ({ text }: Part): boolean => constants.some(({ name }) => name === text.split(/[[.]/)[0]);
  const isCall = ({ text }: Part): boolean => text.endsWith(")");
  const isRange = ({ value }: Part): boolean => hasForm(value, "set") && !isEmpty(value);
  // Of a formula, only the names, look-ups and calls remain. The variables say most, and the constants least.
  const terms = named.filter(
    ({ text, value }) => /^[\p{L}_]\S*$/u.test(text.replace(/\[.*\]|, /g, "")) && text !== formatDatum(value),
  );
  const changing = terms.filter((part) => !isConstant(part));
  const choices = [changing.filter((part) => !isCall(part)), changing.filter((part) => !isRange(part)), terms];
  const facts = choices.find(({ length }) => length > 0) ?? [];
  return facts.map(({ text, value }) => `${text} is ${isEmpty(value) ? "empty" : formatBrief(value, MAX_VALUE)}`);
}

function isEmpty(value: Datum): boolean {
  return isSameDatum(value, { set: [] }) || isSameDatum(value, { seq: [] });
}

/** Makes bindings of the parts that are keys or arguments, so that `choosing[j]` becomes `choosing[1]`. */
function withNamedKeys(wait: Wait): Wait {
  const [way] = wait.ways;
  if (way === undefined) return wait;
  const { parts } = way;
  const inBrackets = [wait, ...parts].flatMap(({ text }) => text.match(/(?<=\w[[(])[\w, ]+(?=[\])])/g) ?? []);
  const keys = new Set(inBrackets.flatMap((list) => list.split(/, ?/)));
  const isKey = ({ text, value }: Part): boolean =>
    keys.has(text) && !isCompound(value) && parts.every((each) => each.text !== text || isSameDatum(each.value, value));
  const named = parts.filter(isKey).map(({ text, value }) => ({ name: text, value }));
  return { ...wait, ways: [{ ...way, bindings: [...named, ...way.bindings] }] };
}
