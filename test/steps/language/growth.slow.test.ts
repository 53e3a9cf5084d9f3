import { beforeEach, expect, test } from "vitest";
import { check, compile } from "../../../src/index.js";
import { setDefaultSizes } from "../../../src/search/packed/worker/memory-map.js";
import { stopwatch } from "../../support/processor.js";

/*
 * A list that is ten times as long takes about ten times the processor time. Time that grows with the square would be up
 * to a hundred times as much. test/cli/growth.test.ts has traces and whole commands.
 */

const SMALL = 100;

// Times are those that a user gets, with batches of the default size: see test/support/small-batches.ts.
beforeEach(() => setDefaultSizes(undefined));

const lines = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join("\n");

const counter = (statements = ""): string =>
  `spec Counter\nvar x: 0..3 = 0\naction Up { when x < 3\n${statements}\nx := x + 1 }\ndone when x == 3\ninvariant Low: x < 4\n`;

const elseIfs = (size: number): string =>
  counter(`if x == 9 { skip } ${lines(size, (at) => `else if x == ${at + 4} { x := 3 }`)}`);

const lists: Readonly<Record<string, (size: number) => string>> = {
  variables: (size) =>
    counter() + lines(size, (at) => `var v${at}: 0..3 = ${at % 4}\ninvariant I${at}: v${at} + x < 9`),
  constants: (size) => `${counter()}${lines(size, (at) => `const C${at} = ${at}`)}\ninvariant I: x < C8`,
  definitions: (size) => `${counter()}${lines(size, (at) => `def d${at} = x + ${at}`)}\ninvariant I: d1 < 9`,
  invariants: (size) => counter() + lines(size, (at) => `invariant I${at}: x != ${at + 4}`),
  conjuncts: (size) => `${counter()}invariant I: ${lines(size, () => "x <= 3 and")} x < 4`,
  actions: (size) => counter() + lines(size, (at) => `action A${at} { when x == ${at % 3}  x := x + 1 }`),
  processes: (size) => counter() + lines(size, (at) => `process P${at} { L: when x == ${at}  x := 3 }`),
  labels: (size) => `${counter()}process P {\n${lines(size, (at) => `L${at}: skip`)}\n}`,
  statements: (size) => counter(lines(size, () => "x := x + 0")),
  "`else if`s": elseIfs,
  "branches of one `either`": (size) => counter(`either { skip } ${lines(size, (at) => `or { x := ${at % 3} }`)}`),
  "cases of one `match`": (size) => `${counter()}type T = ${lines(size, (at) => `V${at} |`)} None
var t: T = None
invariant I: match t { ${lines(size, (at) => `V${at}: x < ${at},`)} None: x < 4 }`,
  "fields of a record": (size) => `${counter()}var r: {${lines(size, (at) => `f${at}: 0..3,`)} last: 0..3} =
  {${lines(size, (at) => `f${at}: ${at % 4},`)} last: 0}
invariant I: r.last == 0`,
};

async function milliseconds(text: string): Promise<number> {
  const passed = stopwatch();
  const { model, diagnostics } = compile(text);
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  if (model !== undefined) expect((await check(model)).status).toBe("holds");
  return passed();
}

test.each(Object.entries(lists))("%s", { timeout: 120_000, retry: 2 }, async (_, spec) => {
  const small = [];
  for (let run = 0; run < 3; run++) small.push(await milliseconds(spec(SMALL)));
  const large = await milliseconds(spec(10 * SMALL));
  expect(large / Math.min(...small)).toBeLessThan(15);
});

test("the longest chain of `else if`s fits the stack", async () => {
  await milliseconds(elseIfs(1990));
});
