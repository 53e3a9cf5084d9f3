import type { Engine } from "../../engine/engine.js";
import { nearestFirst } from "../../engine/nearest-first.js";
import type { RunLine } from "../../engine/runs/run.js";
import { formatProcess } from "../../report/algorithm-state.js";
import { formatOneLine } from "../../report/explain-violation.js";
import { describeWaits } from "../causality/waits.js";
import { waitsOf } from "../engine-of.js";

export type StepLine<S> = Extract<RunLine<S>, { readonly kind: "step" | "refused" }>;

/** Says why a state lacks the step of a `refused` line: `P(2) cannot go on: it needs turn == 2, but turn = 1`. */
export function describeRefusal<S>(line: StepLine<S>, state: S, engine: Engine<S>): string {
  const written = formatOneLine(line.text.replace(/^refused\s+/, ""));
  const wanted = line.stepIn(state);
  if ("message" in wanted) return `${written} is not enabled`;
  const waits = nearestFirst(waitsOf(engine, state, wanted.mayFit));
  const [first] = waits;
  if (first === undefined) return `${written} is not enabled`;
  const process = formatProcess({ name: first.name, arguments: first.ways[0]?.arguments ?? [] });
  const isWholeProcess = first.kind === "label" && written === process;
  return `${written} ${isWholeProcess ? "cannot go on" : "is not enabled"}: it ${describeWaits(waits)}`;
}
