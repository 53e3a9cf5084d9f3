import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { Guard } from "../../../../src/tools/prove/tla/guard/guard.js";
import { attempt } from "../../../../src/tools/prove/tla/translate/scope.js";
import { translate } from "../../../../src/tools/prove/tla/translate/translate.js";
import { Untranslatable } from "../../../../src/tools/prove/tla/translate/translation.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { randomTwins } from "../../../tla/random/modules.js";
import { testSolver } from "../support.js";
import { proveBesideCheck } from "./beside-check.js";

test("prove agrees with check on random modules", async () => {
  const solver = await testSolver();
  const verdicts: string[] = [];
  for (let seed = 1; seed <= 6; seed++) verdicts.push((await proveBesideCheck(seed, solver)).verdict);
  expect(verdicts).not.toContain("wrong");
  expect(verdicts).toEqual(expect.arrayContaining(["proved", "fails"]));
});

test("the translation resolves the names of random instances and replacements as the evaluator does", () => {
  const differences = [...Array(24).keys()].flatMap((seed) => {
    const files = randomTwins(seed).model;
    const file = (name: string) => ({ name, text: present(files[name]) });
    const modules = Object.keys(files).map((name) => ({ ...file(name), module: name.replace(".tla", "") }));
    const { spec } = compileInput({ ...file("M.tla"), config: file("M.cfg"), modules, constants: {}, claims: [] });
    const translation = attempt(() => translate(spec));
    if (translation instanceof Untranslatable) return [];
    const guard = new Guard(spec, translation);
    return [guard.confirm(new Problem({ text: translation.text })).difference ?? guard.confirmParts().difference];
  });
  expect(differences.length).toBeGreaterThan(12);
  expect(differences.filter(Boolean)).toEqual([]);
});
