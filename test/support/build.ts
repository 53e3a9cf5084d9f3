import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";
import { outdatedStages, type Stage } from "../../scripts/stages.mjs";

declare module "vitest" {
  export interface ProvidedContext {
    outdatedStages: Stage[];
  }
}

/** Compiles the modules, which all tests read. A test asks for any other stage with `needs` of command.ts. */
export default function setUp(project: TestProject): void {
  const refresh = (): void => {
    const outdated = outdatedStages().map(({ name }) => name);
    if (outdated.includes("parser") || outdated.includes("modules")) build(["modules"]);
    project.provide("outdatedStages", outdated);
  };
  refresh();
  project.onTestsRerun(refresh);
}

export function build(stages: readonly Stage[]): void {
  const script = fileURLToPath(new URL("../../scripts/build.mjs", import.meta.url));
  const { status, stderr } = spawnSync(process.execPath, [script, ...stages], { encoding: "utf8" });
  if (status !== 0) throw new Error(`the build failed:\n${stderr}`);
}
