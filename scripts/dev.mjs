// Runs the command on the edited source, without bundling it: `npm run dev -- check FILE`.
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "./run-stages.mjs";
import { root } from "./stages.mjs";

const args = process.argv.slice(2);
const needsSite = args[0] === "explore";
const needsPage = needsSite || args.some((arg) => /html?$/i.test(arg));
const pages = [...(needsPage ? ["page"] : []), ...(needsSite ? ["explorer", "manual"] : [])];

if (needsPage && process.stderr.isTTY)
  console.error("Building the pages that are out of date. That can take a minute.");
await build(["modules", ...pages]);
if (needsPage) putBesideModules("site.html.br");
if (needsSite) putBesideModules("site");

// npm starts a script in the root of the project, and the arguments are relative to the user's folder.
if (process.env.npm_lifecycle_event === "dev") process.chdir(process.env.INIT_CWD ?? ".");
process.argv[1] = join(root, ".modules/cli/main.js");
await import(pathToFileURL(process.argv[1]));

function putBesideModules(name) {
  rmSync(join(root, ".modules", name), { recursive: true, force: true });
  cpSync(join(root, "dist", name), join(root, ".modules", name), { recursive: true });
}
