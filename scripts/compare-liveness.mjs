// Compares both engines with TLC on the random modules of test/tla/random-temporal.ts. Needs Java and a built dist/.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { check } from "everystep";
import { compileTla } from "everystep/tla";
import { rolldown } from "rolldown";

const [jar = "", first = "0", count = "100"] = process.argv.slice(2);
if (!existsSync(jar) || !/^\d+$/.test(first) || !/^\d+$/.test(count)) {
  console.error("usage: node scripts/compare-liveness.mjs tla2tools.jar [first seed] [number of modules]");
  process.exit(2);
}

const generator = await rolldown({ input: fileURLToPath(new URL("../test/tla/random-temporal.ts", import.meta.url)) });
const [{ code }] = (await generator.generate()).output;
const { randomTemporalModel } = await import(`data:text/javascript,${encodeURIComponent(code)}`);

const counts = { equal: 0, different: 0, "refused by TLC": 0 };
for (let seed = Number(first); seed < Number(first) + Number(count); seed++) {
  const files = randomTemporalModel(seed);
  const expected = runTlc(files);
  if (expected === undefined) {
    counts["refused by TLC"] += 1;
    continue;
  }
  const results = [await runEverystep(files, "reference"), await runEverystep(files, "generated")];
  const isEqual = results.every(
    ({ status, states }) => status === expected.status && states === (expected.states ?? states),
  );
  counts[isEqual ? "equal" : "different"] += 1;
  if (!isEqual) console.log(`seed ${seed}`, expected, results, `\n${Object.values(files).join("\n")}`);
}
console.log(counts);
process.exitCode = counts.different === 0 ? 0 : 1;

/** Returns undefined if TLC cannot check the property. The states are missing if TLC stops early. */
function runTlc(files) {
  const cwd = mkdtempSync(join(tmpdir(), "everystep-liveness-"));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const java = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", `-Djava.io.tmpdir=${cwd}`, "-cp", resolve(jar)];
    const args = [...java, "tlc2.TLC", "-lncheck", "final", "M.tla"];
    const { status, stdout, stderr, error } = spawnSync("java", args, { cwd, encoding: "utf8" });
    if (error !== undefined) throw error;
    if (stdout.includes("cannot handle the temporal formula")) return undefined;
    if (![0, 12, 13].includes(status)) throw new Error(`TLC ended with status ${status}:\n${stdout}${stderr}`);
    const isComplete = status === 0 || (status === 13 && /Temporal propert/.test(stdout));
    const states = isComplete ? Number(/^\d+ states generated, (\d+) distinct/m.exec(stdout)?.[1]) : undefined;
    return { status: status === 0 ? "holds" : "fails", states };
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

async function runEverystep(files, engine) {
  const file = (name) => files[name] && { name, text: files[name] };
  const findModule = (name) => file(`${name}.tla`);
  const options = { name: "M.tla", config: file("M.cfg"), findModule, staysInConstraints: true };
  const { status, faults, counts } = await check(compileTla(files["M.tla"], options).model, { engine });
  return { status: faults.length > 0 ? "error" : status, states: counts.states };
}
