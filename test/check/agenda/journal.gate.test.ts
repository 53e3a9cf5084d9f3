import { expect, it } from "vitest";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { journalOf } from "./journal.js";
import { ROUNDS } from "./journal-specs.js";

it("the page on the agenda shows a real journal", async () => {
  expect(textOf("docs/internals/agenda.md")).toContain((await journalOf(modelOf(ROUNDS), 200_000)).join("\n"));
});
