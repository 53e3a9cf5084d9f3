import { unlessRefused } from "../encode/system.js";
import type { Size } from "../problem.js";
import { type Effort, type Failure, goalsOf, type Induction, type Screen } from "./induction.js";
import type { Goal } from "./obligations.js";
import type { SmallSizes } from "./small-sizes.js";

/* A query with counts that has a solution tends to use up its budget. At a fixed size, a count is a plain sum. */

const GOAL_SECONDS = 4;

export function screenOf({ confirming, least }: SmallSizes, at: (size: Size) => Induction, effort: Effort): Screen {
  const brokenAt = (size: Size, goals: readonly Goal[], claims: readonly number[], limit: Effort) =>
    unlessRefused(() => {
      const [goal, failure] = (limit.deadline.isOver ? undefined : at(size).firstFailure(goals, claims, limit)) ?? [];
      // Its confirmation has no limit, and would hold up the verdicts on all claims.
      const isHard = failure?.kind === "unknown" && failure.obligation.isOfPremise && confirming.includes(size);
      if (goal !== undefined && isHard && effort.premiseSeconds && !limit.deadline.isOver)
        return [goal, failure] as const;
      return goal !== undefined && failure?.kind === "broken" && failure.isReal
        ? ([goal, { ...failure, size }] as const)
        : undefined;
    });
  const search = (sizes: readonly Size[], goals: readonly Goal[], claims: readonly number[], seconds: number) => {
    const deadline = effort.deadline.share(0.5, seconds);
    let found: readonly [Goal, Failure] | undefined;
    for (const [index, size] of sizes.entries())
      found ??= brokenAt(size, goals, claims, {
        ...effort,
        deadline: deadline.share(Math.min(1, 2 / (sizes.length - index))),
      });
    return found;
  };
  const others = least.filter((size) => !confirming.includes(size));
  const answers = new Map<string, readonly [Goal?, Failure?]>();
  return {
    atFirstSizes: (claims) => search(confirming, goalsOf(claims), claims, Number.POSITIVE_INFINITY),
    atOtherSizes: (goal, claims) =>
      answers.getOrInsertComputed(
        `${goal} ${claims}`,
        () => search(others, [goal], claims, GOAL_SECONDS) ?? ([] as const),
      )[1],
  };
}
