// Explains a failed build by what is missing on the machine.
import { createRequire } from "node:module";

/** Returns a sentence, or undefined if the build has all that it needs. */
export function unmetNeed() {
  const { node } = process.versions;
  const [major, minor] = node.split(".").map(Number);
  // These are the `engines` of Vite and Rolldown. The built package also runs on the releases between them.
  if (!((major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22))
    return `building Everystep needs Node 20 from 20.19 on, or 22.12 or newer, and this is Node ${node}`;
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
