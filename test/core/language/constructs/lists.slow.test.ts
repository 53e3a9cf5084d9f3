import { afterAll, describe, expect, test } from "vitest";
import { limits } from "../../../../src/core/base/limits.js";
import { needs } from "../../../support/command.js";

/* Programs write specs with long lists. Each of these has thousands of elements, and a verdict that is known. */

needs("library");

// Some of them overflow the compiler's stack. Vite's re-exports can swallow that error, so this uses the built package.
const built = new URL("../../../../dist/index.js", import.meta.url).href;
const { check, compile }: typeof import("../../../../src/index.js") = await import(built);

const MANY = 5000;

function lines(count: number, line: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => line(index)).join("\n");
}

const COUNTER = "spec Counter\nvar x: 0..3 = 0\naction Up { when x < 3  x := x + 1 }\ndone when x == 3\n";

const LISTS: Readonly<Record<string, string>> = {
  variables: `${COUNTER}${lines(MANY, (index) => `var v${index}: 0..3 = ${index % 4}`)}\ninvariant I: v1 + x < 4\n`,
  definitions: `${COUNTER}${lines(MANY, (index) => `def d${index} = x + ${index}`)}\ninvariant I: d1 < 4\n`,
  "a chain of definitions": `${COUNTER}def d0 = x\n${lines(100, (index) => `def d${index + 1} = d${index} + 1`)}
invariant I: d100 < 103\n`,
  conjuncts: `${COUNTER}invariant I: ${"x <= 3 and ".repeat(MANY)}x < 3\n`,
  disjuncts: `${COUNTER}invariant I: ${"x > 3 or ".repeat(MANY)}x < 3\n`,
  "terms of a sum": `${COUNTER}invariant I: ${"x + ".repeat(MANY)}x < 3 * ${MANY + 1}\n`,
  "`if`s in one step": `${COUNTER.replace("x := x + 1", `${"if x == 3 { x := 0 }\n".repeat(MANY)}  x := x + 1`)}
invariant I: x < 3\n`,
  "parts of a sequence": `${COUNTER}invariant I: len(${"[x] ++ ".repeat(MANY)}[]) == ${MANY} and x < 3\n`,
};

const compilations = new Map<string, ReturnType<typeof compile>>();
afterAll(() => compilations.clear());

/** Both engines check the same model. */
const compileOnce = (text: string) => compilations.getOrInsertComputed(text, () => compile(text));

/* Without a choice, the interpreter takes what is too large for one function of WebAssembly. */
describe.each(["reference", undefined] as const)("with the engine %s, a check takes thousands of", (engine) => {
  test.each(Object.entries(LISTS))("%s", async (_, text) => {
    const { model, diagnostics } = compileOnce(text);
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    if (model === undefined) return;
    const { counts, claims } = await check(model, { engine });
    expect(counts.states).toBe(4);
    expect(claims.find(({ name }) => name === "I")?.status).toBe("fails");
  });
});

/** Each choice has one way on, so that a step stays one step. */
const CHOICES: Readonly<Record<string, string>> = {
  "`either`s": COUNTER.replace("x := x + 1", `${"either { when x < 3 } or { when x > 3 }\n".repeat(2000)}  x := x + 1`),
  "`pick`s": COUNTER.replace("x := x + 1", `${"pick y in {x} { assert y == x }\n".repeat(2000)}  x := x + 1`),
  "`receive`s": COUNTER.replace("done", "channel c of 0..3\ndone").replace(
    "x := x + 1",
    `${"send 1 to c\nreceive 1 from c\n".repeat(2000)}  x := x + 1`,
  ),
  "`if`s without their choice": COUNTER.replace(
    "x := x + 1",
    `${"if x > 3 { pick y in 0..3 { x := y } }\n".repeat(2000)}  x := x + 1`,
  ),
  "rounds of a `for` with a choice": COUNTER.replace(
    "x := x + 1",
    "for y in 1..20000 { either { when x < 3 } or { when y < 0 } }  x := x + 1",
  ),
  "initial values with `in`": `${COUNTER}${lines(2000, (index) => `var v${index}: 0..3 in {${index % 4}}`)}\n`,
  "initial values with `any`": `${COUNTER}${lines(2000, (index) => `var v${index}: 2..2 = any`)}\n`,
};

describe.each(["reference", undefined] as const)("with the engine %s, a step takes thousands of", (engine) => {
  test.each(Object.entries(CHOICES))("%s", async (_, text) => {
    const { model, diagnostics } = compileOnce(`${text}invariant I: x < 3\n`);
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    if (model === undefined) return;
    const { counts, claims } = await check(model, { engine });
    expect(counts.states).toBe(4);
    const outcome = claims.find(({ name }) => name === "I");
    expect(outcome?.status).toBe("fails");
    expect(outcome?.trace?.states).toHaveLength(4);
  });
});

describe("a chain of definitions", () => {
  const chain = (length: number): string =>
    `${COUNTER}def d1 = 1\n${lines(length - 1, (index) => `def d${index + 2} = d${index + 1}`)}\ninvariant I: x < 4\n`;
  const codes = (text: string): readonly string[] => compile(text).diagnostics.map(({ code }) => code);

  test("past the limit is refused where it begins", () => {
    expect(codes(chain(limits.definitions.value))).not.toContain("E0223");
    expect(codes(chain(limits.definitions.value + 1))).toEqual(["E0223"]);
    expect(codes(chain(20_000))).toEqual(["E0223"]);
  });
});
