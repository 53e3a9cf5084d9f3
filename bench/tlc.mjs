// TLC, on the TLA+ versions of the models in peers/.
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { nameOfRun } from "./ours.mjs";
import { measured } from "./processes.mjs";

/** The kinds of claims that TLC checks as a PROPERTY. It has nothing for `reachable` and `always possible`. */
const PROPERTIES = ["step invariant", "property", "refines"];

/** TLC recommends this collector. Java's default of a quarter of the memory would be a third of Everystep's. */
const JAVA_OPTIONS = ["-XX:+UseParallelGC", "-XX:MaxRAMPercentage=75"];

const MAX_SECONDS = 600;

/**
 * Returns a run for each of ours that TLC can make.
 *
 * @param {string} root the project's folder
 * @param {import("./models.mjs").Model} model
 * @param {string} jar the absolute path of tla2tools.jar
 * @returns {readonly import("./rounds.mjs").Contender[]}
 */
export function tlc(root, model, jar) {
  const [modules, module] = [join(root, "bench/peers"), basename(model.spec, ".steps")];
  if (model.long) return [];
  const claims = Object.entries(model.claims ?? {}).filter(([kind]) => PROPERTIES.includes(kind));
  const run = async (workers, property) => {
    const cwd = mkdtempSync(join(tmpdir(), "everystep-bench-"));
    try {
      cpSync(modules, cwd, { recursive: true });
      writeFileSync(join(cwd, `${module}.cfg`), configuration(model, property));
      // `-deadlock` turns the check for deadlock off: TLC has no `done when`.
      const options = ["-workers", String(workers), "-deadlock", "-checkpoint", "0"];
      const args = [...JAVA_OPTIONS, "-cp", jar, "tlc2.TLC", ...options, module];
      return readRun(await measured("java", args, { cwd, seconds: MAX_SECONDS }));
    } finally {
      rmSync(cwd, { recursive: true, force: true });
    }
  };
  return model.workers.flatMap((workers) =>
    [[], ...claims].map(([kind, claim]) => ({
      name: `TLC, ${nameOfRun(workers, kind)}`,
      run: () => run(workers, claim),
    })),
  );
}

function configuration({ constants, invariant, constraint }, property) {
  const values = Object.entries(constants).map(([name, value]) => ["CONSTANT", `${name} = ${value}`]);
  const names = { SPECIFICATION: "Spec", INVARIANT: invariant, CONSTRAINT: constraint, PROPERTY: property };
  const lines = [...values, ...Object.entries(names)].filter(([, value]) => value !== undefined);
  return lines.map((line) => `${line.join(" ")}\n`).join("");
}

/** @returns {import("./rounds.mjs").Run} */
function readRun({ stdout, stderr, status, ...used }) {
  const states = /^[\d,]+ states generated, ([\d,]+) distinct states found, 0 states left/m.exec(stdout)?.[1];
  if (status === 0 && states !== undefined) return { counts: { states: Number(states.replaceAll(",", "")) }, ...used };
  if (used.seconds >= MAX_SECONDS) return { refused: `not finished after ${MAX_SECONDS} s` };
  return { refused: /^Error: .*/m.exec(`${stdout}\n${stderr}`)?.[0] ?? `no result, exit status ${status ?? "none"}` };
}
