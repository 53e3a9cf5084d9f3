import type { Datum } from "../../../core/contracts/datum.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Explanation, Trace } from "../../../core/contracts/result.js";
import { isShort } from "../../../core/report/differences.js";
import { isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { isCompound } from "../../../core/report/untyped-values.js";
import { engineOf } from "../engine-of.js";
import type { Cause } from "./claim-causes.js";
import { formatPart, listFailings, selectParts } from "./claim-reason.js";

/*
 * Follows the parts of a false claim back through its trace. Each part is evaluated as a query, with the witnesses of
 * its quantifiers in place of their names. If no part can be followed, the variables that cause the failure stand in.
 */

const [MAX_PARTS, MAX_VALUE] = [5, 60];
/** Only this many of the last states are evaluated, and only the last changes of each part are kept. */
const [MAX_STATES, MAX_CHANGES] = [101, 4];

interface Course {
  readonly text: string;
  /** By state; undefined if it has no value there, as `log[2]` in a shorter log. Empty if it is no query. */
  readonly history: readonly (Datum | undefined)[];
}

export interface ClaimChange {
  /** `chosen(red)`, `charges` */
  readonly part: string;
  /** `chosen(red) is true`, `charges = 2`. Undefined for a long value, as a cut text could hide the change. */
  readonly text: string | undefined;
}

/** Returns for each state the parts that have a new value in it. */
export function findClaimChanges(
  trace: Trace,
  model: Outline,
  why: Explanation,
  causes: readonly Cause[],
): readonly (readonly ClaimChange[])[] {
  const first = Math.max(0, trace.states.length - MAX_STATES);
  const changesOf = ({ history }: Course): readonly number[] =>
    [...history.keys()]
      .filter((at) => at > first && history[at] !== undefined && !isSameDatum(history[at], history[at - 1]))
      .slice(-MAX_CHANGES);
  const followed = followParts(trace, model, why, first);
  const parts = followed.filter((part) => changesOf(part).length > 0);
  const isFollowed = followed.length > 0 && followed.every(({ history }) => history.length > 0);
  const cells = causes
    .filter(({ variable }) => variable.role === "variable" && !isFollowed)
    .map(({ variable, selectors, history }) => ({ text: sanitize(variable.name) + selectors.join(""), history }));
  // `log` adds nothing to `log[1]`.
  const isOperand = ({ text, history }: Course): boolean =>
    isCompound(history.at(-1) ?? null) && parts.some((other) => other.text !== text && other.text.includes(text));
  const changes = trace.states.map((): ClaimChange[] => []);
  for (const course of parts.length > 0 ? parts.filter((part) => !isOperand(part)) : cells.slice(0, MAX_PARTS))
    for (const at of changesOf(course)) {
      const [part, value] = [course.text, course.history[at] ?? null];
      changes[at]?.push({ part, text: isShort(value) ? formatPart(part, value, MAX_VALUE) : undefined });
    }
  return changes;
}

function followParts(trace: Trace, model: Outline, why: Explanation, first: number): readonly Course[] {
  const engine = engineOf(model);
  const temporal = listFailings(why).flatMap((each) =>
    "left" in each ? [each.left, each.right] : "text" in each ? [each.text] : [],
  );
  const leaves = temporal.length > 0 ? [] : selectParts(why, trace, model).leaves;
  const known = trace.states.map(({ values }, at) => (at < first ? undefined : engine.stateOf(values)));
  return [...new Set([...temporal, ...leaves.map(({ text }) => text)])].slice(-MAX_PARTS).map((text) => {
    const query = engine.query(text, "value");
    if ("diagnostics" in query) return { text, history: [] };
    const history = known.map((state) => {
      const result = state === undefined ? undefined : query.valueIn(state);
      return result && "value" in result ? result.value : undefined;
    });
    // Outside its definition or its module, the same text can mean something else.
    const isOther = leaves.some((leaf) => leaf.text === text && !isSameDatum(leaf.value, history.at(-1)));
    return { text, history: isOther ? [] : history };
  });
}
