import { test } from "vitest";
import { compileSpec, specsIn } from "../../support/models.js";
import { expectRoundTrip } from "./round-trip.js";

const seed = Number(process.env.SEED ?? 1);

test.each([...specsIn("examples"), ...specsIn("specs")])("a printed walk of %s fits", async (file) => {
  const { models } = compileSpec(file);
  const model = models[seed % models.length];
  // A library or a part has no states of its own.
  const { length } = compileSpec(file, model).model?.variables ?? [];
  if (length > 0) await expectRoundTrip(file, model, seed, 15);
});
