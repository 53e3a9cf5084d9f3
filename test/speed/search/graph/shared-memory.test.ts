import { expect, onTestFinished, test, vi } from "vitest";
import { check } from "../../../../src/features/assembly/check.js";
import { Shelf } from "../../../support/shelf.js";
import { requireShortcuts } from "../../../support/shortcuts.js";
import { comparable, modelOf } from "../../../tla/packed/modules.js";

const BODY = `VARIABLE s  Init == s = <<>>  Next == s' = <<>> \\/ \\E n \\in 1..2 : s' = Append(s, n)
  Short == Len(s) < 3  Returns == []<><<s' = <<>> >>_s  Bounded == <>[](Len(s) < 4)`;

function checkWithTwoWorkers() {
  const model = modelOf(BODY, "CONSTRAINT Short PROPERTY Returns Bounded");
  const threads = { start: () => {}, end: () => {}, failure: undefined };
  return check(model, { engine: "generated", continue: true, disk: new Shelf(), workers: 2, threads });
}

test("an archive reaches the blocks of a graph after a shared memory has grown", async () => {
  const expected = comparable(await checkWithTwoWorkers());
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("EVERYSTEP_FORCE", "archive");
  requireShortcuts(["dropped values"]);
  expect(comparable(await checkWithTwoWorkers())).toEqual(expected);
});
