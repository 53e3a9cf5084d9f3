import { expect, it } from "vitest";
import { present } from "../../../../../src/core/base/present.js";
import { compileSpec, specsIn } from "../../../../support/models.js";
import { checkUpTo, FOLDER, seekHang } from "./support.js";

/* Right specs. Each has a loop that raises numbers and seems to violate a property, but ends after many rounds. */

const traps = specsIn(`${FOLDER}/traps`).flatMap((file) => {
  const { models } = compileSpec(file);
  return (models.length > 0 ? models : [undefined]).map((name) => [file.slice(FOLDER.length), name, file] as const);
});

it.each(traps)("%s %s has no hang in its runs, or in the lassos of its variants", async (_, name, file) => {
  const model = present(compileSpec(file, name).model);
  expect(await seekHang(model, 1_000_000)).toBeUndefined();
  expect((await checkUpTo(model, 40_000)).status).not.toEqual("fails");
});
