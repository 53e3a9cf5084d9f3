import { groupDigits } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { now } from "./time-limit.js";
import type { Tour } from "./tour.js";

/** The time to the next line: this long, or this share of the test so far. */
const PAUSE = { milliseconds: 2000, share: 0.25 };

/** Returns a function that prints a line of progress if one is due. `begin` is a time of `now`. */
export function progressOf(tour: Tour, begin: number): () => void {
  let due = isOnTerminal() ? begin + PAUSE.milliseconds : Infinity;
  return () => {
    if (now() < due) return;
    const spent = now() - begin;
    due = now() + Math.max(PAUSE.milliseconds, PAUSE.share * spent);
    const { engine, steps } = tour.graph;
    const all = `${groupDigits(steps)} steps of ${sanitize(engine.model.name)}`;
    const covered = `${groupDigits(tour.countCovered())} of ${all}`;
    process.stderr.write(`everystep: ${covered} are covered after ${Math.round(spent / 1000)} s\n`);
  };
}

/** Test runners pipe the output of a test. On a terminal, Vitest sets `FORCE_TTY`, and `node --test` `FORCE_COLOR`. */
function isOnTerminal(): boolean {
  const { FORCE_TTY, FORCE_COLOR, NODE_TEST_CONTEXT } = process.env;
  return process.stderr.isTTY || FORCE_TTY === "true" || (NODE_TEST_CONTEXT !== undefined && FORCE_COLOR === "1");
}
