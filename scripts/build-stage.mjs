// Runs one stage of scripts/build.mjs: `node build-stage.mjs STAGE WORKSHOP`. Each stage needs only the source and the
// parser, writes to its own place in the folder WORKSHOP, and loads only its own tools.
import { spawnSync } from "node:child_process";
import { chmodSync, copyFileSync, cpSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const [stage, workshop] = process.argv.slice(2);

const stages = {
  code: buildCode,
  explorer: () => buildPages("explorer", "site"),
  manual: () => buildPages("website/manual", "manual"),
  async page() {
    const { oneFile } = await import("./one-file.mjs");
    writeFileSync(join(workshop, "site.html"), await oneFile(join(workshop, "one-file")));
  },
};
await stages[stage]();

/** Builds the library and the command. */
async function buildCode() {
  const [{ bundleCommand }, { trimLibrary }] = await Promise.all([import("./bundle.mjs"), import("./trim.mjs")]);
  const dist = join(workshop, "dist");
  const tsc = join(dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin/tsc");
  const command = [tsc, "-p", "tsconfig.build.json", "--noCheck", "--outDir", dist];
  // The compiler says what is wrong, on standard output.
  if (spawnSync(process.execPath, command, { cwd: root, stdio: "inherit" }).status !== 0) process.exit(1);
  cpSync(join(root, "src/steps/syntax/generated"), join(dist, "steps/syntax/generated"), { recursive: true });
  copyFileSync(join(root, "package.json"), join(workshop, "package.json"));
  await bundleCommand(join(dist, "cli"), workshop);
  trimLibrary(dist);
  chmodSync(join(dist, "cli/main.js"), 0o755);
}

async function buildPages(source, target) {
  const { build } = await import("vite");
  const configFile = join(root, source, "vite.config.ts");
  await build({ configFile, logLevel: "error", build: { outDir: join(workshop, target) } });
}
