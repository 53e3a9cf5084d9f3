import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { everystep } from "../support/command.js";
import { folderWith, light } from "./specs.js";

export const PART = 'part of "main.steps"\nvar n: 0..3 = 0\naction Turn { n := (n + 1) mod 4 }\n';

export const FILES = {
  "main.steps": 'spec Main\ninclude "part.inc"\ninvariant Small: n <= 3\nmodel m { }\nrun once { Turn }\n',
  "part.inc": PART,
  "other.steps": light,
  "lab.steps": "spec Lab\nvar n: 0..1 = 0\n// @answer\naction Turn { n := 1 - n }\ninvariant I: n < 2\nmodel m { }",
  "Data.tla": `---- MODULE Data ----
EXTENDS Json
VARIABLE x
Init == x = JsonDeserialize("data.json")[1]
Next == x' = 2
One == x = 1
====`,
  "Data.cfg": "\\* @everystep fails One\nINIT Init NEXT Next INVARIANT One",
  "data.json": "[1]",
};

/** For each option that writes a file, a command line that the file completes. */
export const WRITING: Readonly<Record<string, string>> = {
  "check --out": "check main.steps --out",
  "check --checkpoint": "check main.steps --anew --checkpoint",
  "test --junit": "test main.steps --junit",
  "prove --smt": "prove main.steps --smt",
  "types --out": "types main.steps --out",
  "paths --out": "paths main.steps --out",
  "grade --output": "grade lab.steps main.steps --output",
  "tlc -userFile": "tlc Data -userFile",
  "tlc -dumpTrace": "tlc Data -dumpTrace tla",
};

export function runIn(cwd: string, line: string, input = "") {
  return everystep(line.split(" "), { cwd, input });
}

export function expectRefused(line: string, file: string, cwd = folderWith(FILES), input = ""): void {
  const before = readFileSync(join(cwd, file));
  const { status, stdout, stderr } = runIn(cwd, line, input);
  expect(stdout + stderr).toMatch(/cannot be written|E0760|is not replaced/);
  expect(status).toBe(line.startsWith("tlc") ? 255 : 2);
  expect(readFileSync(join(cwd, file))).toEqual(before);
}
