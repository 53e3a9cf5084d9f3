import { describe, expect, it } from "vitest";
import { dial, inFolder, test } from "./program-reports.js";
import { reportOn } from "./support.js";

describe("a late bug is found and shortened", () => {
  it("in a pool, to 39 leaks and two more calls, or one more of each", async () => {
    const { failure, report } = await test("pool");
    expect([80, 81]).toContain(failure?.replay.length);
    expect(report).toContain("IndexError: pop from empty list");
  });

  it("in a position that wraps around, to little more than 257 items that come and go", async () => {
    const { replay = [] } = (await test("ring")).failure ?? {};
    expect(replay.length).toBeGreaterThan(500);
    expect(replay.length).toBeLessThan(520);
    expect((await test("ring", { replay })).status).toBe("fails");
  });
});

it.each([
  [
    "another crash in the same step",
    'if "Down" in line and os.path.exists("lock"): raise OSError("a lock")',
    "another way",
  ],
  ["a violation of the protocol", 'if os.path.exists("lock"): print("a lock", flush=True)', "could not start"],
])("a crash is not replaced by %s", async (_, sequel, note) => {
  const script = `import json, os, sys
for line in sys.stdin:
    r = json.loads(line)
    ${sequel}
    if "Down" in line and n == 2: open("lock", "w"); raise IndexError("the real bug")
    n = 0 if "start" in r else n + (1 if r["action"] == "Up" else -1)
    print(json.dumps({"id": r["id"], "state": {"n": n}}), flush=True)`;
  const report = await reportOn(dial, [], { command: inFolder("python3", "-c", script) });
  expect(report).toMatch(new RegExp(`^fails\n.*after 3 steps.*${note}.*\\| IndexError: the real bug\n`, "s"));
});
