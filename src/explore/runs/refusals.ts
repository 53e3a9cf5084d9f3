import type { Engine } from "../../engine/engine.js";
import type { Outline } from "../../engine/outline.js";
import type { Wait } from "../../engine/result.js";
import type { RunLine, WantedStep } from "../../engine/runs/run.js";
import type { Part } from "../../engine/transition-system.js";
import { formatProcess } from "../../report/algorithm-state.js";
import { formatOneLine } from "../../report/explain-violation.js";
import { isSameDatum } from "../../report/plain-data.js";
import { isCompound } from "../../report/untyped-values.js";
import { describeWaits } from "../causality/waits.js";

export type StepLine<S> = Extract<RunLine<S>, { readonly kind: "step" | "refused" }>;

/** Says why a state lacks the step of a `refused` line: `P(2) cannot go on: it needs turn == 2, but turn = 1`. */
export function describeRefusal<S>(line: StepLine<S>, state: S, engine: Engine<S>): string {
  const written = formatOneLine(line.text.replace(/^refused\s+/, ""));
  const wanted = line.stepIn(state);
  if ("message" in wanted) return `${written} is not enabled`;
  const waits = findWaits(wanted, state, engine);
  const [first] = waits;
  if (first === undefined) return `${written} is not enabled`;
  const process = formatProcess({ name: first.name, arguments: first.ways[0]?.arguments ?? [] });
  const brief = waits.map((wait) => withFactsOnly(wait, engine.model));
  const isWholeProcess = first.kind === "label" && written === process;
  const reason = describeWaits(brief).replace(/^needs /, "it needs ");
  return `${written} ${isWholeProcess ? "cannot go on" : "is not enabled"}: ${reason}`;
}

/** Returns one wait for each condition. Those that only arguments make false come last. */
function findWaits<S>(wanted: WantedStep, state: S, engine: Engine<S>): readonly Wait[] {
  const found = new Map<string, { readonly wait: Wait; readonly isImpossible: boolean }>();
  engine.code?.eachBlocked(state, ({ step, point, isImpossible, describe }) => {
    if (!found.has(point) && wanted.mayFit(step)) found.set(point, { wait: describe(), isImpossible });
  });
  const all = [...found.values()].sort((one, other) => Number(one.isImpossible) - Number(other.isImpossible));
  return all.map(({ wait }) => wait);
}

/** Leaves the values that the state has: `choosing[1]`, but not the key `j`, a constant, a range or a test. */
function withFactsOnly(wait: Wait, { constants }: Outline): Wait {
  const [way] = wait.ways;
  if (way === undefined) return wait;
  const { parts } = way;
  const inBrackets = [wait, ...parts].flatMap(({ text }) => text.match(/(?<=\w[[(])[\w, ]+(?=[\])])/g) ?? []);
  const keys = new Set(inBrackets.flatMap((list) => list.split(/, ?/)));
  const isKey = ({ text, value }: Part): boolean =>
    keys.has(text) && !isCompound(value) && parts.every((each) => each.text !== text || isSameDatum(each.value, value));
  const named = parts.filter(isKey).map(({ text, value }) => ({ name: text, value }));
  const isGiven = ({ text, value }: Part): boolean =>
    constants.some(({ name }) => name === text) ||
    (wait.text.includes(` in ${text}:`) && !isSameDatum(value, { set: [] }));
  const values = parts.filter((part) => !isKey(part) && !isGiven(part));
  const isTest = ({ text, value }: Part): boolean =>
    typeof value === "boolean" && /[( ]/.test(text.replace(/\[.*?\]/g, ""));
  const facts = values.filter((part) => !isTest(part));
  const inner = values.filter(({ text }) => !wait.text.includes(text));
  const bindings = [...named, ...way.bindings];
  return { ...wait, ways: [{ ...way, bindings, parts: facts.length > 0 ? facts : inner }] };
}
