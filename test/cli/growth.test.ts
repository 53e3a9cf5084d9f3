import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { builtCommand, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

/*
 * What is ten times as long takes about ten times the processor time, in all threads. Time that grows with the square
 * would be up to a hundred times as much. The start of the process would hide that, so an empty run is subtracted.
 */

const METER = `
import { writeFileSync } from "node:fs";
import { isMainThread } from "node:worker_threads";
if (isMainThread) process.on("exit", () => {
  const { user, system } = process.cpuUsage();
  writeFileSync("time", String((user + system) / 1e6));
});
`;

const lines = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join("\n");

const ring = (size: number): string => `spec Ring
var x: 0..${size} = 0
fair action Up { when x < ${size}  x := x + 1 }
fair action Back { when x == ${size}  x := 0 }
`;

interface Shape {
  readonly command: "check" | "test";
  readonly small: number;
  readonly status: number;
  readonly spec: (size: number) => string;
}

const shapes: Readonly<Record<string, Shape>> = {
  "a loop as counterexample": {
    command: "check",
    small: 3000,
    status: 1,
    spec: (size) => `${ring(size)}property P: eventually x > ${size}\n`,
  },
  "a counterexample": {
    command: "check",
    small: 3000,
    status: 1,
    spec: (size) => `${ring(size)}invariant I: x < ${size}\n`,
  },
  "many models": {
    command: "test",
    small: 30,
    status: 0,
    spec: (size) =>
      `${ring(3)}const N = 1\ninvariant I: x < 3 + N\n${lines(size, (at) => `model m${at} with N = ${1 + (at % 5)} { holds I }`)}\n`,
  },
  "many claims": {
    command: "check",
    small: 200,
    status: 0,
    spec: (size) => `${ring(3)}${lines(size, (at) => `invariant I${at}: x < ${4 + at}`)}\n`,
  },
};

/** Returns the processor time of one run, in seconds. */
function measure({ command, status, spec }: Shape, size: number): number {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, "meter.mjs"), METER);
  writeFileSync(join(cwd, "a.steps"), spec(size));
  const args = ["--import", "./meter.mjs", builtCommand(), command, "a.steps"];
  expect(run(process.execPath, args, { cwd }).status).toBe(status);
  return Number(readFileSync(join(cwd, "time"), "utf8"));
}

const EMPTY: Shape = { command: "check", small: 1, status: 0, spec: ring };
const MAX_GROWTH = 15;

/** Noise only adds time. So if the growth looks too large, all runs are repeated, and the least time of each counts. */
const MAX_ROUNDS = 3;

/** The time of a run that has nothing to do. All shapes share it. */
let empty = Number.POSITIVE_INFINITY;

test.each(Object.entries(shapes))("%s", { timeout: 300_000 }, (_, shape) => {
  let [small, large] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (let round = 0; round < MAX_ROUNDS; round++) {
    if (round > 0 || !Number.isFinite(empty)) empty = Math.min(empty, measure(EMPTY, EMPTY.small));
    small = Math.min(small, measure(shape, shape.small));
    large = Math.min(large, measure(shape, 10 * shape.small));
    if (large - empty < MAX_GROWTH * (small - empty)) break;
  }
  expect(large - empty, `${empty}, ${small} and ${large} seconds`).toBeLessThan(MAX_GROWTH * (small - empty));
});
