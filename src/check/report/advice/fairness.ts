import { datumText } from "../../../core/contracts/datum-text.js";
import { withoutUnfair } from "../../../core/contracts/nearest-first.js";
import type { Loop, Trace } from "../../../core/contracts/result.js";
import type { MessageEvent } from "../../../core/contracts/trace-step.js";
import { joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { lacksOnlyFairness, listUnfair, processesOf, unfairBranchesOf } from "../loop-fairness.js";
import { withReplacedSet } from "./replaced-sets.js";
import type { Suggestion } from "./suggestion.js";

/* Names the fairness that would exclude a lasso. That removes behaviours, so each sentence says what it assumes. */

const ONLY_IF = "only if the real system guarantees";

export function adviseOnFairness(trace: Trace, loop: Loop): readonly Suggestion[] {
  const sentences = [
    ...adviseOnSteps(trace, loop),
    ...adviseOnBranches(loop),
    ...adviseOnLoss(trace, loop),
    ...adviseOnStrength(trace, loop),
  ];
  const cause = lacksOnlyFairness(loop)
    ? "Without fairness, no step has to happen."
    : "This may be a bug of the design.";
  const advice = sentences.length === 0 ? [] : [{ text: `${cause} ${sentences.join(" ")}` }];
  const idle = withoutUnfair(loop.idle);
  const bounded = idle.flatMap(({ waits }) => waits.filter(({ replaced }) => replaced));
  if (bounded.length === 0 || lacksOnlyFairness(loop)) return advice;
  // The actor for which the property is false comes first.
  const [first] = idle;
  const isExplained = first?.cause === "blocked" || first?.waits.some(({ replaced }) => replaced);
  return withReplacedSet(bounded, isExplained ? [] : advice);
}

function adviseOnSteps(trace: Trace, loop: Loop): string[] {
  if (loop.fairness.length > 0 && listUnfair(trace, loop).length === 0) return [];
  return [
    `${describeWeakFairness(trace)} ${ONLY_IF} to run it while it stays enabled.`,
    "Users and faults get no fairness.",
  ];
}

function describeWeakFairness(trace: Trace): string {
  if (trace.language !== "tla") return "Write `fair` before a `process` or `action`";
  const [first, ...others] = processesOf(trace);
  if (first === undefined) return "Add `WF_vars(A)` for an action `A`";
  return first.self === undefined && others.length === 0 ? "Write `--fair algorithm`" : "Write `fair process`";
}

function adviseOnBranches(loop: Loop): string[] {
  const declarations = unfairBranchesOf(loop).map(({ declaration }) => `\`${sanitize(declaration)}\``);
  if (declarations.length === 0) return [];
  return [`Add ${joinWords(declarations, "or")} ${ONLY_IF} that this branch is eventually taken.`];
}

function adviseOnLoss({ states }: Trace, { start, back }: Loop): string[] {
  const events = [...states.slice(start + 1).map(({ step }) => step), back].flatMap((step) => step?.messages ?? []);
  const keyOf = ({ channel, key, message }: MessageEvent) =>
    [channel, key === undefined ? "" : datumText(key), datumText(message)].join(" ");
  const received = new Set(events.filter(({ kind }) => kind === "receive").map(keyOf));
  const lost = events.filter((event) => event.kind === "lose" && !received.has(keyOf(event)));
  if (lost.length === 0) return [];
  const channels = joinWords([...new Set(lost.map(({ channel }) => sanitize(channel)))]);
  return [`Make ${channels} \`fair lossy\` ${ONLY_IF} that a message that it keeps losing is eventually received.`];
}

function adviseOnStrength(trace: Trace, { fairness, idle = [] }: Loop): string[] {
  if (!fairness.some(({ treatment }) => treatment === "impossible")) return [];
  if (processesOf(trace).length > 1)
    return [
      `Write \`fair+ process\`, or \`:+\` after a label, ${ONLY_IF} that other processes cannot always get ahead.`,
    ];
  const [name] = idle.flatMap(({ cause, step, groups = [] }) =>
    cause === "interrupted" && !step.isTick ? groups : [],
  );
  if (name === undefined) return [];
  const strong = trace.language === "tla" ? "`SF_` in place of `WF_`" : "`strongly fair` or `fairness strong`";
  return [`Write ${strong} for ${sanitize(name)} ${ONLY_IF} that other steps cannot always get ahead.`];
}
