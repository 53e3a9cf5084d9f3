import { describe, expect, it } from "vitest";
import { layOutHistory } from "../../../src/check/report/history/layout.js";
import { explainHistory } from "../../../src/check/report/history/phrases.js";
import { formatHistoryLines } from "../../../src/check/report/history/text.js";
import { formatUnexpectedHistories } from "../../../src/check/report/test-results.js";
import { present } from "../../../src/core/base/present.js";
import type { History, HistoryCall } from "../../../src/core/contracts/history.js";
import { widthOf } from "../../../src/core/report/printable-text.js";
import { coloured, plain, withoutStyle } from "../../../src/core/report/style.js";
import { check, compile, formatReport, simulate } from "../../../src/index.js";
import { drawHistory } from "../../../src/tools/pictures/history.js";
import { formatShape, PALETTE } from "../../../src/tools/pictures/svg-file.js";

function call(
  member: number,
  steps: number[],
  status: HistoryCall["status"],
  rest?: Partial<HistoryCall>,
): HistoryCall {
  return { process: "C", member, procedure: "read", arguments: [], steps, status, ...rest };
}

const STALE: History = {
  calls: [
    call(1, [2, 3], "crashed", { procedure: "write", arguments: [1] }),
    call(2, [4, 7], "returned", { result: 1 }),
    call(1, [6], "open"),
    call(2, [9, 10], "unexplained", { result: 0 }),
  ],
  possibleResults: [1],
};

/** Three clients take turns. A call can start in the last step of the one before it. */
function longHistory(): History {
  const calls = [1, 2, 3].flatMap((member) => {
    let turn = 0;
    return Array.from({ length: 12 }, (_, at) => {
      const start = turn + ((at * member) % 3);
      turn = start + ((at + member) % 4);
      const steps = [start, turn].map((each) => 3 * each + member);
      const result = { string: "長い".repeat((at * at) % 23) };
      return call(member, steps, at === 3 * member ? "pending" : "returned", { result });
    });
  });
  return { calls: calls.sort((one, other) => Number(one.steps[0]) - Number(other.steps[0])), possibleResults: [] };
}

describe("the bars of a history", () => {
  it("gives an abandoned call its own row, also in colour", () => {
    const lines = formatHistoryLines(STALE, plain);
    expect(`\n${lines.join("\n")}`).toMatchInlineSnapshot(`
      "
        step  2           3  4  6         7  9            10
        C(1)  ├ write(1) ─○ crashed ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌▷
        C(1)                    ├ read() ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌▷
        C(2)                 ├ read(): 1 ─┤  ├ read(): 0 ─✗

      No order of these calls explains read(): 0. Possible results: 1.
      A call starts with its own first step. A dashed call can take effect at any later time, or never."
    `);
    expect(formatHistoryLines(STALE, coloured).map(withoutStyle)).toEqual(lines);
  });

  it("continues below if the width ends", () => {
    expect(`\n${formatHistoryLines(STALE, plain, 47).join("\n")}`).toMatchInlineSnapshot(`
      "
        step  2           3  4  6         7
        C(1)  ├ write(1) ─○ crashed ╌╌╌╌╌╌╌╌…
        C(1)                    ├ read() ╌╌╌…
        C(2)                 ├ read(): 1 ─┤

        step    9            10
        C(1)  … write(1) ╌╌╌╌╌╌▷
        C(1)  … read() ╌╌╌╌╌╌╌╌▷
        C(2)    ├ read(): 0 ─✗

      No order of these calls explains read(): 0.
      Possible results: 1.
      A call starts with its own first step. A dashed
      call can take effect at any later time, or
      never."
    `);
  });

  it.each([47, 100])("fits %i columns, and draws a call before another exactly if it precedes it", (width) => {
    const history = longHistory();
    expect(Math.max(...formatHistoryLines(history, plain, width).map(widthOf))).toBeLessThanOrEqual(width);
    const ends = layOutHistory(history, width).flatMap(({ rows }, at) =>
      rows.flatMap(({ bars }) => bars.map(({ call, left, right }) => ({ call, xs: [left, right], at }))),
    );
    const columns = history.calls.map((own) =>
      ends.flatMap(({ call, xs, at }) => (call === own ? xs.map((x) => at * width + x) : [])),
    );
    const drawn = columns.map((one) => columns.map((other) => Math.max(...one) < Math.min(...other)));
    const real = history.calls.map(({ status, steps }, one) =>
      history.calls.map(
        ({ steps: [start] }, other) => one < other && status === "returned" && Number(steps.at(-1)) <= Number(start),
      ),
    );
    expect(drawn).toEqual(real);
  });

  it.each([
    [undefined, 0, "allows read() to return."],
    [null, 0, "explains read(): none. No other result is possible either."],
    [-1, 10, "explains read(): -1. Possible results: 0, 1, 2, 3, 4, 5, 6, 7 and 2 more."],
  ])("explains the result %s with %i possible ones", (result, count, text) => {
    const history = { calls: [call(1, [1], "unexplained", { result })], possibleResults: [...Array(count).keys()] };
    expect(explainHistory(history)).toBe(`No order of these calls ${text}`);
  });

  it("treats values as data", () => {
    const result = { string: "<b>\u001b\u202e" };
    const history = { calls: [call(1, [1], "unexplained", { result, member: result })], possibleResults: [result] };
    expect(formatHistoryLines(history, plain).join("")).not.toMatch(/[\p{Cc}\u202e]/u);
    const { shapes } = drawHistory(history, { width: 800, palette: PALETTE, colourOf: () => "blue" });
    expect(
      shapes
        .map(formatShape)
        .join("")
        .match(/<b>|&#60;b/g),
    ).toEqual(["&#60;b", "&#60;b"]);
  });
});

function modelWith(recovery: string) {
  const text = `spec Cache
var cache: 0..1 = 0
procedure write() {
  put: cache := 1
  reply: return
}
procedure read(): 0..1 { load: return cache }
process C {
  next: either { write() } or { let _ = read() }
        goto next
  on crash { ${recovery}  goto next }
}
linearizable Register from r: 0..1 = 0 pending max 1 { write() becomes 1, read() returns r }`;
  return present(compile(text).model);
}

describe("the report of a linearizable claim", () => {
  it("has the history before the trace", async () => {
    const model = modelWith("cache := 0");
    const result = await check(model, { engine: "reference" });
    const order = /write\(\).*explains read\(\): 0.*nitial state/s;
    for (const format of ["text", "markdown", "svg"] as const)
      expect(formatReport(result, { model, format })).toMatch(order);
    expect(formatUnexpectedHistories(result, model).join()).toContain("├ read(): 0 ─✗");
    const simulated = await simulate(model, { engine: "reference", runs: 5 });
    expect(formatReport(simulated)).toMatch(order);
    expect(simulated.checked).toEqual([{ kind: "invariant", name: "Register", linearizable: { maxPending: 1 } }]);
  });

  it("names the bound on abandoned calls, and how to raise it", async () => {
    const report = formatReport(await check(modelWith(""), { engine: "reference" }));
    expect(report).toContain("Holds within pending (at most 1 abandoned call):");
    expect(report).toContain("write `pending max 3` before the brace");
  });
});
