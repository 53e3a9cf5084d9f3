import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { comparable } from "../tla/packed/modules.js";
import { checkWithGraph, modelOf } from "./thresholds/checker.js";
import { MODELS } from "./thresholds/models.js";

afterEach(() => void vi.unstubAllEnvs());

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

const rows = [...read("bench/README.md").matchAll(/^\| `([a-z-]+)` \|[^|]+\| `(\S+\.ts)` \|/gm)];

/** Each of these also switches off other caches, whose own switches would then go untested. */
const OUTER = ["memo", "step-tests", "last-answers"];
const inner = rows.flatMap(([, name = ""]) => (OUTER.includes(name) ? [] : name)).join();

test("the source reads each switch in the table of caches", () => {
  expect(rows.map(([, name]) => name)).toEqual(expect.arrayContaining(OUTER));
  for (const [, name, file] of rows) expect(read(`src/${file}`)).toContain(`isSwitchedOff("${name}")`);
});

test.each([
  ["mail", "", [inner]],
  ["grid", "", OUTER],
  ["values", "", [inner]],
  ["view", "", [inner]],
  ["orbits", "lowering", [inner]],
  ["dials", "", [inner, "sleep-sets"]],
  ["pool", "", [inner]],
] as const)("the model %s has the same result and graph without caches", async (name, forced, lists) => {
  const checkWithout = async (off: string) => {
    vi.stubEnv("EVERYSTEP_FORCE", forced).stubEnv("EVERYSTEP_OFF", forced ? off : `lowering,${off}`);
    const { result, graph } = await checkWithGraph(modelOf(MODELS[name]), { continue: true });
    return [comparable(result), result.engine, graph];
  };
  const expected = await checkWithout("");
  for (const off of lists) expect(await checkWithout(off)).toEqual(expected);
});
