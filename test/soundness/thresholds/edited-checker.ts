import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { type Plugin, rolldown } from "rolldown";
import { afterAll } from "vitest";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const pathOf = (file: string): string => join(root, "src", `${file}.ts`);

/**
 * Returns checker.ts with a copy of src/ in which some files are edited.
 *
 * @param files paths below src/, without their endings
 */
export async function editedChecker(
  files: readonly string[],
  edit: (text: string, file: string) => string,
): Promise<typeof import("./checker.js")> {
  const texts = new Map(files.map((file) => [pathOf(file), edit(readFileSync(pathOf(file), "utf8"), file)]));
  const filter = { id: new RegExp(`(${files.join("|")})\\.ts$`) };
  const plugin: Plugin = { name: "edit", load: { filter, handler: (path) => texts.get(path) } };
  const bundle = await rolldown({
    input: [fileURLToPath(new URL("checker.ts", import.meta.url)), pathOf("node/search-thread")],
    platform: "node",
    external: /^[@a-z][\w-]/,
    // These take nearly half of the time.
    treeshake: false,
    tsconfig: false,
    plugins: [plugin],
    logLevel: "silent",
  });
  const dir = mkdtempSync(join(root, ".modules/shrunk-"));
  // scripts/coverage.mjs reads the bundle after the tests, and then deletes it.
  const sourcemap = process.env.EVERYSTEP_COVERAGE !== undefined;
  if (!sourcemap) afterAll(() => rmSync(dir, { recursive: true, force: true }));
  await bundle.write({ dir, minify: false, sourcemap }).finally(() => bundle.close());
  return import(pathToFileURL(join(dir, "checker.js")).href);
}
