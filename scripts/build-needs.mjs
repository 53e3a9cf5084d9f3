// Explains a failed build by what is missing on the machine.
import { createRequire } from "node:module";

/** Returns a sentence, or undefined if the build has all that it needs. */
export function unmetNeed() {
  const { node } = process.versions;
  if (Number.parseInt(node, 10) < 26) return `building Everystep needs Node 26 or newer, and this is Node ${node}`;
  try {
    for (const name of ["@ohm-js/cli", "vite"]) createRequire(import.meta.url).resolve(name);
    return undefined;
  } catch {
    return (
      "building Everystep needs its devDependencies, which `--omit=dev` and NODE_ENV=production leave out. " +
      "Run `npm ci --include=dev`"
    );
  }
}
