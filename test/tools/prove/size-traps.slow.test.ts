import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { sizesOf } from "../../../src/tools/prove/check/every.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { type SizeTrap, sizeTraps } from "./size-traps.js";
import { testSolver } from "./support.js";

function specOf(text: string): string {
  return `spec S\nconst N = 3\nassume N >= 2\ndone when true\n${text}`;
}

function compileAt(size: number, { text, other }: SizeTrap) {
  return compile(specOf(text), { read: () => `spec A\n${other}`, constants: { N: `${size}` } });
}

async function isRightAt(size: number, trap: SizeTrap): Promise<boolean> {
  const { model } = compileAt(size, trap);
  return model !== undefined && (await check(model, { engine: "reference" })).status === "holds";
}

/** Runs only the induction for every N >= 2, so that no search for violations can hide a wrong proof. */
async function isInductive(trap: SizeTrap): Promise<boolean> {
  const { files } = present(compileAt(3, trap).model).tree;
  const least = [{ N: 2 }, { N: 3 }];
  const sizes = { range: { name: "N", from: 2, conditions: [] }, least, growing: least, confirming: least };
  const checker = new Checker(new Problem({ text: specOf(trap.text), files }), await testSolver(), { sizes });
  return checker.attempt([0], { deadline: new Deadline(600), querySeconds: 600 }).failures.size === 0;
}

test("a proof states the sizes at which no range is empty", async () => {
  const { range } = sizesOf(
    new Problem({ text: specOf("var x: N..6 = any") }),
    "N",
    await testSolver(),
    new Deadline(600),
  );
  expect(range).toEqual({ name: "N", from: 2, conditions: ["N <= 6"] });
});

describe.each(sizeTraps)("$title", (trap) => {
  test("is right only for small sizes", async () => {
    expect(compileAt(3, trap).diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    for (const size of [2, 3, 4, 7]) expect(await isRightAt(size, trap), `N = ${size}`).toBe(size < 7);
  });

  test("is not proved for every N, unlike its twin", async () => {
    if (trap.isRefused) await expect(isInductive(trap)).rejects.toThrow(/cannot (encode|use)/);
    else expect(await isInductive(trap)).toBe(false);
    if (trap.twin) expect(await isInductive({ ...trap, text: trap.text.replace(...trap.twin) })).toBe(true);
  });
});
