import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import * as library from "../../../../src/index.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { type Checker, compare, draw, type Outcome } from "./compare.js";
import { type Sample, THEMES, themeOf } from "./generator.js";
import { printModule } from "./print.js";
import { times } from "./random-expressions.js";

useSmallBatches();

/* `SEED` is the first seed, and `SPECS` their number. `PACKAGE` is the folder of another built package to test. */
const { SEED = "0", SPECS = "225", PACKAGE } = process.env;

const load = (name: string) =>
  import(pathToFileURL(createRequire(resolve(PACKAGE ?? "", "package.json")).resolve(name)).href);
const checker: Checker = PACKAGE
  ? { ...(await load("everystep")), ...(await load("everystep/tla")) }
  : { ...library, compileTla };

const seeds = times(Number(SPECS), (at) => Number(SEED) + at);
const results: (Outcome & { seed: number; sample: Sample })[] = [];

beforeAll(async () => {
  for (const seed of seeds) {
    const { graph, ...sample } = draw(seed);
    results.push({ seed, sample, ...(await compare(checker, { graph, ...sample })) });
  }
}, 0);

/** True if the error names the awkward name, and the manual reserves it (section 3.8 and appendix A). */
function isNameRefused({ kind, detail, sample: { awkward, algorithm } }: (typeof results)[number]): boolean {
  if (kind !== "refused" || awkward === undefined || awkward.role === "macro parameter") return false;
  const { name, role } = awkward;
  if (name === "Lbl_1" || (["stack", "Head", "Tail"].includes(name) && algorithm.procedures.length === 0)) return false;
  if ((name === "Done" || name === "Error") && role !== "label") return false;
  return /^E(0903|1403|1405)/.test(detail) && detail.includes(`\`${name}\``);
}

test.each(THEMES)("random algorithms behave as in the interpreter: %s", (theme) => {
  const all = results.filter(({ seed }) => themeOf(seed) === theme);
  const wrong = all.filter((result) =>
    theme === "equal identifiers"
      ? !result.detail.startsWith("E1409")
      : result.kind !== "same" && !isNameRefused(result),
  );
  const counts: Record<string, number> = {};
  for (const { kind } of wrong) counts[kind] = (counts[kind] ?? 0) + 1;
  const [first] = wrong;
  const example =
    first && `SEED=${first.seed} SPECS=1\n${first.detail}\n${printModule(first.sample.algorithm, first.sample.syntax)}`;
  expect(counts, `${wrong.length} of ${all.length} differ, such as ${example}\n`).toEqual({});
});

test.runIf(seeds.length >= 200)("few algorithms are refused for a name, and each verdict is common", () => {
  expect(results.filter(isNameRefused).length).toBeLessThan(0.04 * seeds.length);
  for (const verdict of ["holds", "an assertion fails", "deadlock fails", "Termination fails"])
    expect(results.filter(({ detail }) => detail === verdict).length, verdict).toBeGreaterThan(0.05 * seeds.length);
});
