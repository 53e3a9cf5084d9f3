// Puts each fault of a table into the translator of TLA+, and shows which comparison of the guard stops it.
//
//   node bench/translator-faults.mjs [MODULE…]
//
// The last column of the table names modules of test/tools/prove/tla/late-faults.ts. No solver runs.
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { readBugs, textWith } from "../scripts/planted-bugs.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const selected = process.argv.slice(2);

async function loadWith(bug, folder) {
  const file = join(folder, `${bug.number}.cjs`);
  const text = bug.file && textWith(bug);
  await build({
    input: join(root, "test/tools/prove/tla/late-faults.ts"),
    plugins: [{ name: "plant", load: (path) => (path === join(root, bug.file) ? text : undefined) }],
    platform: "node",
    output: { file, format: "cjs", codeSplitting: false },
  });
  return createRequire(import.meta.url)(file);
}

const folder = mkdtempSync(join(tmpdir(), "everystep-faults-"));
const rows = [];
try {
  const right = await loadWith({ number: 0, file: "" }, folder);
  for (const bug of readBugs(join(root, "test/soundness/translator-faults.tsv"))) {
    const names = bug.test.split(" ").filter((name) => selected.length === 0 || selected.includes(name));
    if (names.length === 0) continue;
    const { LATE, translatedFrom } = await loadWith(bug, folder);
    for (const name of names) {
      const alarm = right.translatedFrom(LATE[name]).guard.confirmParts().difference;
      if (alarm) throw new Error(`${name} is stopped without a fault: ${alarm}`);
      const { guard, problem } = translatedFrom(LATE[name]);
      const [whole, parts] = [guard.confirm(problem).difference, guard.confirmParts().difference];
      rows.push({ whole, parts });
      console.log([name, whole ? "stopped" : "missed", parts?.replace(/^.*?: /, "") ?? "MISSED"].join("\t"));
    }
  }
} finally {
  rmSync(folder, { recursive: true });
}
const count = (comparison) => rows.filter((row) => row[comparison]).length;
console.log(`Of ${rows.length}, whole steps and claims stop ${count("whole")}, and parts stop ${count("parts")}.`);
process.exitCode = count("parts") === rows.length ? 0 : 1;
