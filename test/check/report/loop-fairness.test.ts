import { expect, test } from "vitest";
import { formatFairnessLines } from "../../../src/check/report/loop-fairness.js";
import type { LoopFairness } from "../../../src/core/contracts/result.js";
import { plain } from "../../../src/core/report/style.js";
import { step } from "../../support/results.js";

const group = (name: string, treatment: LoopFairness["treatment"], state?: number): LoopFairness => ({
  strength: "weak",
  name,
  treatment,
  state,
});

/** Omits the first line, which names the step of the loop. */
const formatLoop = (...fairness: readonly LoopFairness[]): string[] =>
  formatFairnessLines({ states: [], variables: [], loop: { start: 3, back: step("Go", []), fairness } }, plain)
    .slice(1)
    .map((line) => line.trim());

const DISABLED = "can take no step that changes anything throughout the loop";

test("a few groups are reported by name, by reason", () => {
  const fairness = [
    group("P(1)", "taken"),
    group("P(2)", "never possible"),
    group("P(3)", "taken"),
    group("P(4)", "impossible", 4),
  ];
  expect(formatLoop(...fairness)).toEqual([
    `P(2) ${DISABLED}`,
    "P(4) is never continuously enabled (in state 4 it can take no step that changes anything), so weak fairness does not force it",
  ]);
});

test("many groups of one action are reported together", () => {
  const pairs = [1, 2, 3].flatMap((p) => [1, 2, 3].filter((q) => q !== p).map((q) => `Tell(${p}, ${q})`));
  const all = pairs.map((name) => group(name, "never possible"));
  expect(
    formatFairnessLines({ states: [], variables: [], loop: { start: 3, back: undefined, fairness: all } }, plain),
  ).toEqual(["Fair: Tell(1, 2), Tell(1, 3) and 4 more of Tell can take no step that changes anything in state 3"]);
  expect(formatLoop(group("Stop", "never possible"), group("Tell(4, {1, (2, 3)})", "never possible"), ...all)).toEqual([
    `Stop, Tell(1, 2), Tell(1, 3) and 5 more of Tell ${DISABLED}`,
  ]);
});

test("a loop of an earlier release names those that take steps, and those without fairness", () => {
  const loop = { start: 0, back: step("Go", []), fairness: [group("Go", "taken")], idleWithoutFairness: ["Serve"] };
  expect(formatFairnessLines({ states: [], variables: [], loop }, plain)).toEqual([
    "Fair: Go takes steps in the loop",
    "      Serve has no fairness of its own",
  ]);
});

test("several that are interrupted are reported with the states in which they are", () => {
  expect(
    formatLoop(group("P(1)", "impossible", 6), group("P(2)", "impossible", 4), group("P(3)", "impossible", 6)),
  ).toEqual([
    "P(2) is never continuously enabled (in state 4 it can take no step that changes anything), so weak fairness does not force it",
    "P(1) and P(3) are never continuously enabled (in state 6 they can take no step that changes anything), so weak fairness does not force them",
  ]);
  expect(formatLoop(group("P(1)", "impossible", 6), group("P(2)", "impossible", 6))).toEqual([
    "P(1) and P(2) are never continuously enabled (in state 6 they can take no step that changes anything), so weak fairness does not force them",
  ]);
});

test("declared groups are not counted among those of an action", () => {
  const fairness = [1, 2, 3, 4, 5].map((n) => group(`Send(${n}, _) or Retry(${n})`, "never possible"));
  expect(formatLoop(...fairness)[0]).toContain("Send(1, _) or Retry(1), Send(2, _) or Retry(2)");
  expect(formatLoop(group("Send(1, _)", "never possible"))).toEqual([`Send(1, _) ${DISABLED}`]);
});

test("only a few of many states with a disabled group are listed", () => {
  const fairness = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => group(`P(${n})`, "impossible", 2 + n));
  expect(formatLoop(...fairness)).toEqual([
    "P(1) is never continuously enabled (in state 3 it can take no step that changes anything), so weak fairness does not force it",
    "P(2) is never continuously enabled (in state 4 it can take no step that changes anything), so weak fairness does not force it",
    "P(3) is never continuously enabled (in state 5 it can take no step that changes anything), so weak fairness does not force it",
    "the same holds for P(4), P(5) and 3 more of P, in other states",
  ]);
});

test("only a few of many names are listed", () => {
  const fairness = Array.from({ length: 20 }, (_, n) => group(`A${n}`, "never possible"));
  expect(formatLoop(...fairness)).toEqual([`A0, A1, A2, A3, A4, A5, A6, A7, A8, A9, A10 and 9 more ${DISABLED}`]);
});
