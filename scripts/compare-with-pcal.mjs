// Compares the PlusCal translator with `pcal.trans` on copies of a folder's modules. Needs a JDK and a built dist/.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findMarkers, storedChecksum } from "../dist/tla/pluscal/markers.js";
import { translate } from "../dist/tla/pluscal/translate.js";

const USAGE = `Usage: node scripts/compare-with-pcal.mjs tla2tools.jar FOLDER

Exit status: 0 no algorithm differs, 1 an algorithm differs, 2 the command is wrong`;

/** Translates all files of a folder in one JVM. The class `pcal.trans` is not public. */
const DRIVER = `class Driver {
  public static void main(String[] folder) throws Exception {
    var run = Class.forName("pcal.trans").getMethod("runMe", String[].class);
    run.setAccessible(true);
    util.ToolIO.setMode(util.ToolIO.TOOL);
    for (var file : new java.io.File(folder[0]).listFiles((parent, name) -> name.endsWith(".tla"))) {
      util.ToolIO.reset();
      try { run.invoke(null, (Object) new String[] { "-nocfg", "-unixEOL", file.getPath() }); }
      catch (java.lang.reflect.InvocationTargetException crash) { System.err.println(crash.getCause()); }
    }
  }
}`;

/** Returns each text as `pcal.trans` rewrites it, or undefined if it refuses. */
function translateWithJava(jar, texts) {
  const folder = mkdtempSync(join(tmpdir(), "everystep-pcal-"));
  const path = (name) => join(folder, name);
  try {
    for (const [index, text] of texts.entries()) writeFileSync(path(`M${index}.tla`), text);
    writeFileSync(path("Driver.java"), DRIVER);
    const flags = ["-Dfile.encoding=UTF-8", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", jar];
    const { status, error, stderr } = spawnSync("java", [...flags, path("Driver.java"), folder]);
    if (status !== 0) throw new Error(`Java failed: ${error?.message ?? stderr}`);
    return texts.map((_, at) =>
      existsSync(path(`M${at}.old`)) ? readFileSync(path(`M${at}.tla`), "utf8") : undefined,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function differenceOf(text, theirs) {
  const { translation, diagnostics } = translate(text, 0);
  if (translation === undefined) return theirs && `only Everystep refuses it: ${diagnostics[0]?.message}`;
  if (theirs === undefined) return "only pcal.trans refuses it";
  const markers = findMarkers(theirs);
  const expected = theirs.slice(markers.body.start, markers.body.end).split("\n");
  const found = [...translation.lines, ""];
  const at = (found.length > expected.length ? found : expected).findIndex((_, line) => found[line] !== expected[line]);
  if (at >= 0) return `line ${at + 1} of the translation\n  pcal.trans: ${expected[at]}\n  Everystep:  ${found[at]}`;
  const sums = Object.entries(translation.checksums);
  return sums.some(([of, sum]) => (storedChecksum(theirs, markers, of) ?? sum) !== sum) ? "a checksum" : undefined;
}

function compare(jar, folder) {
  if (folder === undefined || !existsSync(jar)) throw new Error("name the jar and a folder");
  const modules = readdirSync(folder, { recursive: true })
    .filter((name) => name.endsWith(".tla") && statSync(join(folder, name)).isFile())
    .map((name) => ({ name, text: readFileSync(join(folder, name), "utf8") }))
    .filter(({ text }) => /--(fair\s+)?algorithm/.test(text));
  if (modules.length === 0) throw new Error(`${folder} has no PlusCal algorithm`);
  const theirs = translateWithJava(
    jar,
    modules.map(({ text }) => text),
  );
  const results = modules.map(({ name, text }, index) => ({ name, difference: differenceOf(text, theirs[index]) }));
  const differing = results.filter(({ difference }) => difference !== undefined);
  for (const { name, difference } of differing) console.log(`${name}: ${difference}`);
  console.log(
    `${modules.length} algorithms, ${theirs.filter(Boolean).length} accepted by pcal.trans, ${differing.length} different`,
  );
  return differing.length > 0 ? 1 : 0;
}

try {
  process.exitCode = compare(...process.argv.slice(2));
} catch (error) {
  console.error(`error: ${error.message}\n\n${USAGE}`);
  process.exitCode = 2;
}
