import { spawnSync } from "node:child_process";
import { existsSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";

const path = (file: string): string => fileURLToPath(new URL(`../../${file}`, import.meta.url));

/** Generates the parser again if the grammar is newer. */
export default function generateParser(): void {
  const parser = path("src/steps/syntax/generated/everystep.ohm-bundle.js");
  if (existsSync(parser) && statSync(parser).mtimeMs >= statSync(path("grammar/everystep.ohm")).mtimeMs) return;
  const { status, stdout, stderr } = spawnSync(process.execPath, [path("scripts/build.mjs"), "--grammar-only"], {
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`the grammar is wrong:\n${stdout}${stderr}`);
}
