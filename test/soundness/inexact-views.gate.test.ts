import { describe, expect, it } from "vitest";
import { adviseOnSize } from "../../src/check/report/advice/large-search.js";
import { present } from "../../src/core/base/present.js";
import { hasRemark } from "../../src/core/contracts/remark.js";
import { lengthOf } from "../../src/core/verdict/trace.js";
import { check } from "../../src/features/assembly/check.js";
import { checkBoth, modelOf, statuses } from "../tla/packed/modules.js";
import { accepting, ENDLESS, retry, SAFE, SMALL } from "./inexact-views.js";

describe("the search without a view", () => {
  it.each(["", accepting("Safe")])("finds the violation that the view hides, and keeps the counts", async (comment) => {
    const { status, counts, claims } = await checkBoth(modelOf(retry("2"), SAFE + comment));
    expect([status, counts.states, lengthOf(present(claims[1]?.trace))]).toEqual(["fails", 3, 3]);
  });

  it("decides if it ends", async () => {
    const result = await checkBoth(modelOf(retry("1"), SAFE));
    expect(result).toMatchObject({ status: "holds", counts: { states: 3 } });
    expect([result.gaps, hasRemark(result, "view assumed")]).toEqual([undefined, false]);
  });

  it("keeps the constraints", async () => {
    const { claims } = await check(modelOf(retry(ENDLESS, "Few == tries < 2"), `${SAFE} CONSTRAINT Few`));
    expect(claims[1]).toMatchObject({ status: "holds within", within: ["Few"] });
  });

  it.each([
    ["a deadlock", "h < 3", "deadlock"],
    ["an error", "6 \\div (3 - h) > 0", "error"],
  ])("finds %s", async (_, guard, kind) => {
    const body = `VARIABLES x, h Init == x = 0 /\\ h = 0 Next == ${guard} /\\ h' = h + 1 /\\ x' = x View == x`;
    const { status, faults } = await checkBoth(modelOf(body, "VIEW View"));
    expect([status, faults.length > 0 ? "error" : "deadlock"]).toEqual(["fails", kind]);
  });

  it("drops a loop that only the view closes", async () => {
    const body = `VARIABLES x, h Init == x = 0 /\\ h = 0 View == x Ends == <>(x = 2)
      Next == x' = (IF h = 3 THEN 2 ELSE 1 - x) /\\ h' = (IF h = 3 THEN h ELSE h + 1)
      Spec == Init /\\ [][Next]_<<x, h>> /\\ WF_<<x, h>>(Next)`;
    const config = { name: "M.cfg", text: "SPECIFICATION Spec VIEW View PROPERTY Ends" };
    expect(await check(modelOf(body, "", { config }))).toMatchObject({ status: "holds", counts: { states: 2 } });
  });

  it.each([
    [3, "holds"],
    [4, "fails"],
  ])("leaves a postcondition on a diameter of %i to the first search", async (diameter, status) => {
    const post = `Post == TLCGet("stats").diameter = ${diameter}`;
    expect((await check(modelOf(retry("1", post), `${SAFE} POSTCONDITION Post`))).status).toBe(status);
  });

  it("has the registers that the assumptions set", async () => {
    const model = modelOf(retry("TLCGet(1)").replace("VARIABLES", "ASSUME TLCSet(1, 2)\nVARIABLES"), SAFE);
    const { claims, faults } = await check(model);
    expect([claims[1]?.status, faults]).toEqual(["fails", []]);
  });

  it("prints nothing", async () => {
    const lines: string[] = [];
    const body = retry("1", "Told == PrintT(a)");
    await check(modelOf(body, "VIEW View INVARIANT Told", { onPrint: (line) => lines.push(line) }));
    expect(lines).toEqual(["0", "1", "2"]);
  });
});

describe("if that search does not end", () => {
  const limited = { maxStates: 500 };
  const checkCounter = (claim: string, next: string, comment = "") => {
    const body = `VARIABLE x Init == x = 0 Next == ${next} View == x % 2 Live == ${claim}
      Spec == Init /\\ [][Next]_x /\\ WF_x(Next)`;
    const config = { name: "M.cfg", text: `SPECIFICATION Spec VIEW View PROPERTY Live${comment}` };
    return checkBoth(modelOf(body, "", { config }), limited);
  };

  it.each(["", accepting("Live")])("a loop that only the view closes decides nothing", async (comment) => {
    const { status, claims } = await checkCounter("<>(x = 5)", "x' = x + 1", comment);
    expect([status, claims[1]?.status, claims[1]?.trace]).toEqual(["incomplete", "undecided", undefined]);
  });

  it.each([
    ["a real loop", "<>(x = 5)", "x' = (IF x = 1 THEN 0 ELSE x + 1) \\/ (x > 0 /\\ x' = x + 2)"],
    ["a loop that the view hides", "<>(x < 0)", "x' = x + 1 \\/ (x = 7 /\\ x' = 4)"],
    ["the steps before the loop", "[](x = 0 => [](x = 0))", "x' = x + 1"],
  ])("%s can still violate a property", async (_, claim, next) => {
    expect((await checkCounter(claim, next)).status).toBe("fails");
  });

  it("claims are undecided, and the advice leads to the violation", async () => {
    const model = modelOf(retry(ENDLESS).replace("tries = 2", "tries = 900"), SAFE);
    const result = await checkBoth(model, limited);
    expect([result.status, statuses(result)]).toEqual(["incomplete", { deadlock: "undecided", Safe: "undecided" }]);
    expect(adviseOnSize(result, model)).toEqual([expect.stringMatching(/^Next: Add `tries` to the `VIEW` View\./)]);
    const repaired = retry(ENDLESS)
      .replace("tries = 2", "tries = 900")
      .replace("<<a, bad>>\nS", "<<a, bad, tries>>\nS");
    expect((await check(modelOf(repaired, SAFE))).status).toBe("fails");
  });

  it("a model without claims has no verdict either", async () => {
    const model = modelOf(retry(ENDLESS), "VIEW View CHECK_DEADLOCK FALSE");
    expect((await check(model, limited)).status).toBe("incomplete");
  });

  it("claims hold within an accepted view", async () => {
    const { status, claims } = await checkBoth(modelOf(retry(ENDLESS), SMALL + accepting("Small")), limited);
    expect(status).toBe("holds");
    expect(claims).toMatchObject(Array(2).fill({ status: "holds within", within: ["View"] }));
  });
});
