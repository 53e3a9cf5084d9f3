import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { folderWith, light, race } from "../specs.js";
import { freshReport, startWatching } from "./watcher.js";

it("check --watch gives a saved spec the report and the status of a new process", async () => {
  const [args, cwd] = [["check", "a.steps"], folderWith({ "a.steps": light })];
  const watcher = startWatching(args, cwd);
  expect(await watcher.report()).toContain("Holds");
  writeFileSync(join(cwd, "a.steps"), race);
  expect(await watcher.report()).toBe(freshReport(args, cwd));
  expect(await watcher.interrupt()).toBe(1);
});
