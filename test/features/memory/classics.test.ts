import { describe, expect, it } from "vitest";
import { compileSpec, specsIn } from "../../support/models.js";
import { expectModels, FOLDER, TRAPS } from "./expect-models.js";

describe("a trap of splitting has its verdict", () => {
  it.each(TRAPS)("%s", (file) => expectModels(file, "reference"));
});

describe("a spec that would get a wrong verdict is refused", () => {
  it.each(specsIn(`${FOLDER}/traps/refused`))("%s", (file) => {
    const { model, diagnostics } = compileSpec(file, "machine");
    expect(model).toBeUndefined();
    expect(diagnostics.find(({ severity }) => severity === "error")?.code).toMatch(/^E05[34]/);
  });
});
