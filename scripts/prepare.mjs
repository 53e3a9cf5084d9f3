// Builds the package, unless dist/ is current. Package managers run this when they install a clone or a git URL, and
// again when they pack it. `npx everystep` runs it on every call in a clone, so it imports no package.
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));

/** What the build reads. The explorer contains the specs. */
const inputs = [
  ...["src", "grammar", "scripts", "explorer", "website", "specs", "examples", "docs", "CHANGELOG.md"],
  ...["package.json", "package-lock.json", "tsconfig.json", "tsconfig.build.json", "LICENSE"],
];

/** The file that the build writes last. */
const built = statSync(join(root, "dist/site.html"), { throwIfNoEntry: false });
/** A user who edits a spec of the clone must not wait for a build at the next `npx everystep check`. */
const isNpx = process.env.npm_command === "exec";

if (built === undefined || (!isNpx && inputs.some((path) => hasChanged(join(root, path))))) await import("./build.mjs");

function hasChanged(path) {
  if (!existsSync(path)) return false;
  const stats = statSync(path);
  if (stats.ctimeMs > built.mtimeMs) return true;
  return stats.isDirectory() && readdirSync(path).some((name) => hasChanged(join(path, name)));
}
