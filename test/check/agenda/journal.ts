import { vi } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { formatBounds } from "../../../src/core/base/bounds.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";

/** The clock of a journal counts the steps of searches. Under a time limit, it also counts its own readings. */
const STEPS_PER_SECOND = 1_000_000;
const STEPS_PER_READING = 500;

/** Returns a line for each search and each report of a check. It is interrupted in the first pause after `states`. */
export async function journalOf(model: Outline, states: number, options: InternalOptions = {}): Promise<string[]> {
  const lines: string[] = [];
  const interrupt = new AbortController();
  const steps = { first: 0, further: 0 };
  const clock = vi.spyOn(performance, "now");
  clock.mockImplementation(() => {
    if (options.seconds !== undefined) steps.further += STEPS_PER_READING;
    return (1000 * (steps.first + steps.further)) / STEPS_PER_SECOND;
  });
  const onPause: InternalOptions["onPause"] = ({ counts }) => {
    steps.first = counts.steps;
    if (counts.states >= states) interrupt.abort();
  };
  const note = (kind: string, result: CheckResult) => lines.push(`${kind}: ${summarise(result)}`);
  const listeners: InternalOptions = {
    onPause,
    onProvisional: (result) => note("provisional", result),
    onInterim: (result) => note("interim", result),
    onGoingOn: (result) => note("going on", result),
    onSearchEnd: (own, found) => {
      steps.further += found.counts.steps;
      note(`search of at most ${own.maxStates ?? "all"} states`, found);
    },
  };
  const given = { maySeekBugs: true, signal: interrupt.signal, ...listeners, ...options };
  note("result", await check(model, given).finally(() => clock.mockRestore()));
  return lines;
}

function summarise({ status, counts, cut, claims, walks, bounded, renumbering, renumberingAttempt }: CheckResult) {
  const traces = claims.flatMap(({ name, trace }) => (trace ? `${name} after ${trace.states.length - 1}` : []));
  const rungs = [bounded?.rung, bounded?.renumbered].flatMap((rung) =>
    rung ? `rung ${formatBounds(rung.bounds)}` : [],
  );
  const facts = [
    `${status} with ${counts.states} states`,
    cut && `cut ${cut.kind}`,
    ...traces,
    walks && `${walks.steps} random steps`,
    ...rungs,
    renumbering && `by ${renumbering.variant}`,
    renumberingAttempt && `renumbering ${renumberingAttempt.outcome}`,
  ];
  return facts.filter(Boolean).join(", ");
}
