import { fileURLToPath, pathToFileURL } from "node:url";
import { rolldown } from "rolldown";

const dist = process.env.DIST ? pathToFileURL(`${process.env.DIST}/`) : new URL("../dist/", import.meta.url);

/** Imports a file of the tests, with the built package in place of `src/`. */
export async function load(file) {
  const resolveId = (id) => (id.includes("/src/") ? { id: dist + id.split("/src/")[1], external: true } : null);
  const input = fileURLToPath(new URL(`../test/${file}`, import.meta.url));
  const bundle = await rolldown({ input, external: /^node:/, plugins: [{ name: "built", resolveId }] });
  return import(`data:text/javascript,${encodeURIComponent((await bundle.generate()).output[0].code)}`);
}
