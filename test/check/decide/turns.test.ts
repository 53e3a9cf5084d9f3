import { expect, it } from "vitest";
import { recall } from "../../../src/check/decide/recall.js";
import { chooseTurn, type Outcome, type Policy, type Row } from "../../../src/check/decide/turns.js";

/** How a combination ends, and after how many seconds of one turn. */
type Need = readonly [status: Outcome["status"], seconds: number];

const ENDLESS: Need = ["holds", Infinity];

/** Returns each turn as `row:limit`, with a clock that only the turns advance. */
function listTurns(needs: readonly Need[], policy: Policy): string {
  const rows = needs.map((): Row<Outcome> => ({ values: {}, turns: 0, limit: 0, seconds: 0 }));
  const turns: string[] = [];
  for (let next = chooseTurn(rows, policy); next && turns.length < 50; next = chooseTurn(rows, policy)) {
    const { at, ...changes } = next;
    const [row, [status, seconds]] = [rows[at] as Row<Outcome>, needs[at] as Need];
    const outcome: Outcome = recall(seconds <= next.limit ? { status } : { status: "incomplete", isOutOfTime: true });
    const spent = row.seconds + Math.min(seconds, next.limit);
    rows[at] = { ...row, ...changes, outcome, turns: row.turns + 1, seconds: spent };
    turns.push(`${at}:${next.limit}`);
  }
  return turns.join(" ");
}

it("without a limit, a check takes one combination after the other, up to the first failure or error", () => {
  const needs = (second: Outcome["status"]): Need[] => [
    ["skipped", 0],
    [second, 9],
    ["holds", 9],
  ];
  expect(listTurns(needs("fails"), {})).toBe("0:Infinity 1:Infinity");
  expect(listTurns(needs("error"), {})).toBe("0:Infinity 1:Infinity");
  expect(listTurns(needs("incomplete"), {})).toBe("0:Infinity 1:Infinity 2:Infinity");
  expect(listTurns(needs("fails"), { mayContinue: true })).toBe("0:Infinity 1:Infinity 2:Infinity");
});

it("an endless combination leaves the others their share", () => {
  expect(listTurns([ENDLESS, ENDLESS, ["fails", 15]], { seconds: 60 })).toBe("0:20 1:20 2:20");
});

it("the time that one does not need goes to the later ones, and then to those that were cut off", () => {
  expect(listTurns([["holds", 0], ENDLESS, ENDLESS], { seconds: 60 })).toBe("0:20 1:30 2:30");
  expect(
    listTurns(
      [
        ["holds", 35],
        ["skipped", 0],
        ["skipped", 0],
      ],
      { seconds: 60 },
    ),
  ).toBe("0:20 1:20 2:40 0:40");
});

it("the turns of a hunt double, and after a find each smaller combination has one more", () => {
  const needs: Need[] = [["incomplete", 0], ENDLESS, ENDLESS, ["fails", 2], ENDLESS];
  expect(listTurns(needs, { isHunt: true })).toBe("0:1 1:1 2:1 3:1 4:1 1:2 2:2 3:2 1:3 2:3");
});

it("with `continue`, a hunt gives further turns to a combination that has failed", () => {
  const rows = [
    { values: {}, turns: 1, limit: 1, seconds: 1, outcome: recall({ status: "fails", isOutOfTime: true } as const) },
  ];
  expect(chooseTurn(rows, { isHunt: true, mayContinue: true })).toEqual({ at: 0, limit: 2 });
});

it("a find in a smaller combination ends these tries", () => {
  expect(listTurns([["fails", 3], ENDLESS, ["fails", 2]], { isHunt: true })).toBe("0:1 1:1 2:1 0:2 1:2 2:2 0:3");
});

it("a hunt shares its whole limit evenly", () => {
  expect(listTurns([ENDLESS, ENDLESS], { isHunt: true, seconds: 20 })).toBe("0:1 1:1 0:2 1:2 0:7 1:7");
});
