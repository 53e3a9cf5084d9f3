import { describe, it } from "vitest";
import { specsIn } from "../../support/models.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { expectModels, FOLDER, TRAPS } from "./expect-models.js";

useSmallBatches();

describe("a classic lock holds under `memory`, and its broken twin only without", () => {
  it.each(specsIn(`${FOLDER}/locks`))("%s", (file) => expectModels(file, "generated"));
});

describe("a trap of splitting has its verdict", () => {
  it.each(TRAPS)("%s, compiled", (file) => expectModels(file, "generated"));
});
