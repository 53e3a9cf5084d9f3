import { expect, it } from "vitest";
import { SlowdownLines } from "../../../src/cli/progress.js";
import { NO_PLACE, noteOn } from "../../../src/core/contracts/note.js";
import { subjectOf } from "../../../src/core/contracts/remark.js";
import { modelOf } from "../../support/spec.js";

it("names each cause once, when the search has become slow", () => {
  const model = modelOf("spec S  action A { skip }");
  const written: string[] = [];
  const lines = new SlowdownLines((note) => written.push(subjectOf(note)));
  const add = (name: string) => lines.add(noteOn("search slowed", { name, message: "", span: NO_PLACE }), model);
  add("printing");
  add("workers");
  lines.advanceTo(1);
  expect(written).toEqual(["workers"]);
  lines.advanceTo(2);
  add("disk");
  lines.advanceTo(3);
  expect(written).toEqual(["workers", "printing", "disk"]);
});
