import { expect, it } from "vitest";
import { adviseOnSize } from "../../../src/check/report/advice/large-search.js";
import { present } from "../../../src/core/base/present.js";
import { check as checkModel } from "../../../src/features/assembly/check.js";
import { check, compile } from "../../../src/index.js";

const modelOf = (text: string) => present(compile(`spec S  ${text}`).model);
const COUNTER = "var x: 0.. = 0  action Up { x := x + 1 }";

it("a hunt finds a violation, and only of a selected claim", async () => {
  const model = modelOf(`${COUNTER}  invariant Tiny: x < 3  invariant Low: x < 12`);
  const { status, claims, isHunt } = await check(model, { hunt: true, claims: ["Low"] });
  expect({ status, isHunt }).toEqual({ status: "fails", isHunt: true });
  expect(claims.map((claim) => claim.status)).toEqual(["undecided", "not selected", "fails"]);
  expect(claims[2]?.trace?.states).toHaveLength(13);
});

it("a hunt decides nothing about a right spec", async () => {
  const model = modelOf("var x: bool = false  action Flip { x := not x }  reachable Set: x  invariant Any: x or not x");
  const result = await check(model, { hunt: true });
  expect(result).toMatchObject({ status: "incomplete", exact: false, cut: undefined, counts: { states: 0 } });
  expect(result.claims.map(({ status }) => status)).toEqual(Array(3).fill("undecided"));
});

it("a hunt reports its progress, and ends at its signal", async () => {
  const controller = new AbortController();
  const activities: unknown[] = [];
  const { status, cut } = await check(modelOf(COUNTER), {
    hunt: true,
    signal: controller.signal,
    onProgress: ({ activity }) => activities.push(activity) === 2 && controller.abort(),
  });
  expect({ status, cut }).toEqual({ status: "incomplete", cut: { kind: "interrupted" } });
  expect(new Set(activities)).toEqual(new Set(["hunting for a bug"]));
});

it("a hunt refuses the options of a complete search", async () => {
  await expect(check(modelOf(COUNTER), { hunt: true, maxStates: 5 })).rejects.toThrow("does not support `maxStates`");
});

it("the advice after a long search names the hunt, after symmetry", async () => {
  const model = modelOf("type P = 1..3  var x: P -> 0..9 = [_: 0]  action Up(p in P) { x[p] := (x[p] + 1) mod 10 }");
  const short = await checkModel(model, { maxStates: 50 });
  const long = { ...short, cut: { kind: "time", seconds: 60 } } as const;
  expect(adviseOnSize(long, model).at(-1)).toMatch(/^Next: Write .* symmetric .* use `--hunt`\.$/);
  expect(adviseOnSize(short, model).join()).not.toContain("--hunt");
});
