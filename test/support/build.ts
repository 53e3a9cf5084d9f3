import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  export interface ProvidedContext {
    /** What the compiler reported if it could not build the package; empty if it could. */
    buildFailure: string;
  }
}

/** The result of the build, which projects that run together share. */
const BUILT = "EVERYSTEP_BUILD_FAILURE";

/** Builds the package before the tests that need it. If that fails, only those that run the command fail: see command.ts. */
export default function buildOnce({ provide }: TestProject): void {
  process.env[BUILT] ??= isUpToDate() ? "" : build();
  provide("buildFailure", process.env[BUILT]);
}

/** True if the package is newer than every file of the project, except the tests. */
function isUpToDate(): boolean {
  const root = fileURLToPath(new URL("../../", import.meta.url));
  const timeOf = (path: string) => statSync(root + path, { throwIfNoEntry: false })?.ctimeMs ?? Number.NaN;
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", ":!test"];
  const { status, stdout } = spawnSync("git", list, { cwd: root, encoding: "utf8" });
  const built = timeOf("dist/index.js");
  return status === 0 && stdout !== "" && stdout.split("\0").every((path) => path === "" || timeOf(path) < built);
}

function build(): string {
  const script = fileURLToPath(new URL("../../scripts/build.mjs", import.meta.url));
  const { status, stdout, stderr } = spawnSync(process.execPath, [script], { encoding: "utf8" });
  return status === 0 ? "" : `the build failed:\n${stdout}${stderr}`;
}
