import { expect, it } from "vitest";
import { usedFiles } from "../../page/session/used-files.js";
import type { SpecInput } from "../../types.js";

function unusedOf(file: string, text: string, files: Record<string, string>, more?: Partial<SpecInput>): string[] {
  const used = usedFiles({ file, text, files, model: undefined, constants: {}, ...more });
  return Object.keys(files).filter((name) => !used.has(name));
}

const part = (body = "") => `part of "../m.steps"\n${body}`;

it.each([
  ['include "p/a.steps"', []],
  ['include "p/b.steps"', ["d/p/a.steps"]],
  ['include "link/b.steps"', ["d/p/a.steps"]],
  ['// include "p/a.steps"', ["d/p/a.steps", "d/p/b.steps"]],
])("a spec with `%s` leaves out %j", (line, unused) => {
  const files = { "d/p/a.steps": part('include "b.steps"'), "d/p/b.steps": part() };
  const sameFiles = { "d/link/b.steps": "d/p/b.steps" };
  expect(unusedOf("d/m.steps", `spec M\n${line}`, files, { sameFiles })).toEqual(unused);
});

const module = (name: string, body = "") => `---- MODULE ${name} ----\n${body}\n====\n`;

it.each([
  ["EXTENDS Naturals, (* why *)\n  A", []],
  ["I == INSTANCE B WITH x <- 1", ["A.tla"]],
  ["EXTENDS B\nA == 1", ["A.tla"]],
  ['\\* EXTENDS A\n(* INSTANCE A *) S == "INSTANCE B"', ["A.tla", "B.tla"]],
  ["====\nEXTENDS A", ["A.tla", "B.tla"]],
  ["EXTENDS C\n====\n---- MODULE C ----\nEXTENDS B", ["A.tla"]],
])("a module with %j leaves out %j", (body, unused) => {
  const files = { "A.tla": module("A", "EXTENDS B"), "B.tla": module("B"), "M.cfg": "" };
  expect(unusedOf("M.tla", module("M", body), files)).toEqual(unused);
});
