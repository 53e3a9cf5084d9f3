// Draws the SVG pictures of the given pages, or of all, with the built command. test/project/commands.gate.test.ts notices
// a stale one.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { filesOf, picturesOf } from "./blocks.mjs";

const root = fileURLToPath(new URL("../../", import.meta.url));
const manual = readdirSync(join(root, "docs"), { recursive: true }).map((name) => join(root, "docs", name));
const all = [join(root, "README.md"), ...manual];
const pages = process.argv.length > 2 ? process.argv.slice(2) : all.filter((path) => path.endsWith(".md"));
const env = { ...process.env, EVERYSTEP: join(root, "dist/cli/main.js") };

const cwd = mkdtempSync(join(tmpdir(), "everystep-pictures-"));
try {
  for (const folder of ["specs", "examples", "docs/teaching/labs"]) {
    cpSync(join(root, folder), join(cwd, folder), { recursive: true });
  }
  for (const page of pages) draw(page);
} finally {
  rmSync(cwd, { recursive: true });
}

function draw(page) {
  const text = readFileSync(page, "utf8");
  for (const file of filesOf(text)) writeFileSync(join(cwd, file.name), file.text);
  for (const { path, command } of picturesOf(text)) {
    const script = `everystep() { node "$EVERYSTEP" "$@"; }\n${command}`;
    const { stdout, stderr } = spawnSync("bash", ["-c", script], { cwd, env, encoding: "utf8" });
    if (!stdout.startsWith("<svg")) throw new Error(`${page}: \`${command}\` drew nothing\n${stdout}${stderr}`);
    const target = resolve(dirname(page), path);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, stdout);
  }
}
