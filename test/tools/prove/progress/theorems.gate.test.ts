import { expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { Source } from "../../../../src/core/base/source.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { textOf } from "../../../support/models.js";

const KINDS = ["var", "init", "process", "action", "fairness", "channel"];

function stepsOf(file: string): string[] {
  const source = new Source(file, textOf(`specs/${file}.steps`));
  return present(parse(source).spec)
    .declarations.filter(({ kind }) => KINDS.includes(kind))
    .map(({ span }) => source.slice(span).replace(/(\s|\/\/.*)+/g, " "));
}

it.each([
  ["ticket", "proofs/ticket_lock"],
  ["bakery", "bakery"],
  ["dijkstra", "dijkstra"],
  ["commit", "two_phase_commit"],
])("%s_progress.steps has the steps of %s.steps, with fair processes", (name, original) => {
  const expected = stepsOf(original).map((each) => each.replace(/^process /, "fair process "));
  expect(expected.length).toBeGreaterThan(2);
  expect(stepsOf(`proofs/${name}_progress`)).toEqual(expected);
});
