// Copies the front page, the manual and the explorer to site/. "Save as page" fills one-file.html with a spec and a trace.
import { execFileSync, execSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { z3Files } from "../dist/node/z3-files.js";
import { offerDownloads } from "./manual/downloads.mjs";

const path = (name) => new URL(`../${name}`, import.meta.url);

rmSync(path("site"), { recursive: true, force: true });
cpSync(path("dist/site"), path("site"), { recursive: true, filter: (file) => !file.endsWith(".br") });
cpSync(path("dist/site.html"), path("site/one-file.html"));

// Z3 has 35 MB, or 8 MB with gzip. Some static hosts refuse files over 25 MB, and not all compress them.
const z3 = z3Files(gzipSync);
if (z3.size === 0) console.error("The site runs no proofs: z3-solver is missing. `npm ci --include=optional` adds it.");
else mkdirSync(path("site/z3"));
for (const [name, read] of z3) writeFileSync(path(`site/${name}`), read());

// Only site/ has these files: the package cannot contain itself.
const { version } = JSON.parse(readFileSync(path("package.json"), "utf8"));
const inRoot = { cwd: path(""), stdio: ["ignore", "inherit", "inherit"] };
mkdirSync(path("site/downloads"));
// On Windows, only a shell can start npm.
execSync("npm pack --ignore-scripts --loglevel=error --pack-destination site/downloads", inRoot);
execFileSync(process.execPath, ["scripts/vscode.mjs", `site/downloads/everystep-${version}.vsix`], inRoot);
offerDownloads(path("site/"), version);
