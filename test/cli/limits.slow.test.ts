import { describe, expect, it } from "vitest";
import { limits } from "../../src/core/base/limits.js";
import { createLanguageService } from "../../src/index.js";
import { everystep } from "../support/command.js";
import { folderWith } from "./specs.js";

/*
 * Both sides of each limit of the language: a check that ends with its verdict, and one more of what is counted. Tests of
 * the other limits are in files.slow.test.ts (sizes of files), memory.slow.test.ts (threads) and speed/search/packed/search.slow.test.ts
 * (states).
 */

type OfLanguage = Exclude<
  keyof typeof limits,
  | "fileSize"
  | "runSize"
  | "dataSize"
  | "workers"
  | "partitions"
  | "states"
  | "tlaDefinitions"
  | "testedSteps"
  | "writtenSteps"
  | "runLines"
  | "runStates"
  | "runSteps"
  | "logLine"
  | "itfSize"
  | "orders"
>;

interface Sides {
  /** Text with `size` of what the limit counts. */
  readonly text: (size: number) => string;
  readonly beyond: string;
}

const repeated = (count: number, text: (at: number) => string, between = ""): string =>
  Array.from({ length: count }, (_, at) => text(at)).join(between);

const sides: Readonly<Record<OfLanguage, Sides>> = {
  nesting: {
    text: (size) => `invariant I: ${"(".repeat(size)}x < 4${")".repeat(size)}`,
    beyond: "E0105",
  },
  levels: {
    // The spec, the claim and its comparison are levels, too.
    text: (size) => `invariant I: x < 4 ${"- 0 ".repeat(size - 4)}`,
    beyond: "E0105",
  },
  names: {
    text: (size) => `invariant I: exists ${repeated(size, (at) => `a${at}`, ", ")} in 1..1: x < 3 + a0`,
    beyond: "E0105",
  },
  definitions: {
    text: (size) =>
      `def d1 = 4\n${repeated(size - 1, (at) => `def d${at + 2} = d${at + 1}\n`)}invariant I: x < d${size}`,
    beyond: "E0223",
  },
  recursion: {
    text: (size) => `def down(n) = if n == 0 then x else down(n - 1)\ninvariant I: down(${size}) < 4`,
    beyond: "more than 1000 calls deep",
  },
  expansions: {
    text: (size) => `def Skip { skip }\naction A { when x > 3\n${"Skip\n".repeat(size)}}\ninvariant I: x < 4`,
    beyond: "E0225",
  },
  callDepth: {
    text: (size) => {
      const callers = Array.from({ length: size - 1 }, (_, at) => `procedure f${at + 2}() { f${at + 1}() }\n`);
      return `procedure f1() { b: skip }\n${callers.join("")}process P { a: when x > 3  f${size}() }\ninvariant I: x < 4`;
    },
    beyond: "E0523",
  },
  copiedLabels: {
    text: (size) =>
      `procedure f() { b: skip }\nprocess P { a: when x > 3\n${"f()\n".repeat(size)}}\ninvariant I: x < 4`,
    beyond: "E0523",
  },
  copiedStatements: {
    // A call has 500 statements: itself at the entry and at the return, the label, and what follows the label.
    text: (size) => {
      const [calls, rest] = [Math.floor((size - 1) / 500), (size - 1) % 500];
      const process = `process P { a: when x > 3\n${"f()\n".repeat(calls)}${"skip\n".repeat(rest)}}`;
      return `procedure f() { b: ${"skip\n".repeat(497)}}\n${process}\ninvariant I: x < 4`;
    },
    beyond: "E0523",
  },
  number: { text: (size) => `invariant I: x < ${BigInt(size)}`, beyond: "E0121" },
  storedNumber: { text: (size) => `var y: int = ${size}\ninvariant I: x < y`, beyond: "2147483648" },
  setSize: { text: (size) => `invariant I: size({y + x for y in 1..${size}}) > x`, beyond: "more than 1000000 values" },
};

const head = "spec S\nvar x: 0..3 = 0\naction Up { when x < 3  x := x + 1 }\ndone when x == 3\n";

describe.each(Object.entries(sides))("the limit of %s", (key, { text, beyond }) => {
  it("holds on both sides", () => {
    const max = limits[key as OfLanguage].value;
    const cwd = folderWith({ "limit.steps": `${head}${text(max)}\n`, "more.steps": `${head}${text(max + 1)}\n` });
    const within = everystep(["check", "limit.steps"], { cwd });
    expect([within.status, within.stdout]).toEqual([0, expect.stringContaining("4 states, 3 transitions")]);
    const { status, stdout, stderr } = everystep(["check", "more.steps"], { cwd });
    expect(status).toBeOneOf([1, 2]);
    expect(stdout + stderr).toContain(beyond);
  });
});

/** Each has about the largest size that 0.1.0 checked, and the limit that ends it. */
const shapes: readonly (readonly [string, number, OfLanguage, Sides["text"]])[] = [
  ["`else if`", 375, "levels", (size) => `invariant I: (${repeated(size, (at) => `if x == ${at} then 1 else `)}0) < 2`],
  ["`let`", 375, "levels", (size) => `invariant I: ${repeated(size, (at) => `let a${at} = x: `)}a0 < 4`],
  ["`forall`", 318, "nesting", (size) => `invariant I: ${repeated(size, (at) => `forall a${at} in 0..0: `)}x < 4`],
  ["names", 1125, "names", sides.names.text],
  ["definitions", 713, "definitions", sides.definitions.text],
];

describe.each(shapes)("a spec with many %s", (_, old, limit, text) => {
  const max = limits[limit].value;

  it("is checked and formatted at the size that 0.1.0 checked, and near the limit at least checked", () => {
    const cwd = folderWith({ "old.steps": head + text(old), "near.steps": head + text(max - 10) });
    expect(everystep(["fmt", "old.steps"], { cwd })).toMatchObject({ status: 0, stderr: "" });
    for (const file of ["old.steps", "near.steps"]) expect(everystep(["check", file], { cwd }).status).toBe(0);
  });

  it.each([max - 10, max + 1])("gets answers from the language service at size %i", (size) => {
    const service = createLanguageService();
    service.open("a", head + text(size));
    const at = { line: 1, character: 4 };
    const errors = service.diagnostics("a").filter(({ severity }) => severity === 1);
    for (const { code } of errors) expect(code).toBeOneOf(["E0105", "E0223"]);
    if (size > max) expect(errors).not.toEqual([]);
    for (const ask of ["hover", "definition", "references", "highlights", "completion", "signatureHelp"] as const) {
      service[ask]("a", at);
    }
    for (const ask of ["symbols", "semanticTokens", "foldingRanges", "formatting"] as const) service[ask]("a");
    service.rename("a", at, "y");
    service.codeActions("a", { start: at, end: at });
  });
});
