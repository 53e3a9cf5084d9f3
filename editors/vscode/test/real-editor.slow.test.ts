import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../../test/support/files.js";
import { writeFiles } from "../../../test/support/imports.js";
import { RACE, raceConfig } from "../../../test/support/race-module.js";
import { openVsCode } from "./code-server.js";

/* Drives real VS Code. test/README.md says how to run it. */

const { CODE_SERVER = "", SCREENSHOTS } = process.env;
const PETERSON = "peterson-with-a-name-that-is-much-too-long-for-the-header.steps";
const IMPORTER = 'spec A\nimport "limit.steps"\nvar x: 0..9 = 0\naction Up { x := 3 }\ninvariant Low: x < Limit\n';
const files = {
  [PETERSON]: readFileSync("examples/04-peterson.steps", "utf8").replace("\ninvariant", `${"\n".repeat(80)}invariant`),
  "importer.steps": IMPORTER,
  "count.steps": "spec Count\nconst N = 3\nvar x: int = 0\naction Up { x := min(x + 1, N) }\ninvariant Low: x <= N\n",
  "Race.tla": RACE,
  "Race.cfg": raceConfig(2),
  "MC.tla": "---- MODULE MC ----\nEXTENDS Race\n====\n",
  "MC.cfg": raceConfig(2),
  "Typo.tla": RACE.replace("MODULE Race", "MODULE Typo").replace("got + 1", "gott + 1"),
  "setup.cfg": "[metadata]\n",
};

let page: Page;
const poll = <Value>(value: () => Value) => expect.poll(value, { timeout: 45_000, interval: 500 });
const explorer = () => page.frameLocator("iframe.webview").frameLocator("#active-frame");
/** A lens from the cache of VS Code is no link yet. */
const choose = (hasText: string) => page.locator(".codelens-decoration:visible a", { hasText }).last().click();
const lens = (hasText: string | RegExp) => page.locator(".codelens-decoration:visible > *", { hasText }).last();
const verdict = (hasText: string) => explorer().locator(".verdict strong", { hasText }).waitFor();
const openFile = (name: string) => page.locator(".explorer-folders-view").getByText(name, { exact: true }).dblclick();

async function runCommand(name: string): Promise<void> {
  await page.locator(".command-center-center").click();
  await page.locator(".quick-input-box input").fill(`>${name}`);
  await page.locator(".quick-input-list").getByText(name, { exact: true }).first().click();
}

/** Returns each marker that is in sight, with the label of its line. */
function markers(): Promise<string[]> {
  return page.locator(".view-line span[class*=ced-]").evaluateAll((spans) =>
    spans.flatMap((span) => {
      const { content } = getComputedStyle(span, "::before");
      const edge = span.closest(".monaco-editor")?.getBoundingClientRect().right ?? 0;
      const label = span.closest(".view-line")?.textContent?.split(":")[0]?.trim();
      return content === "none" || span.getBoundingClientRect().right > edge
        ? []
        : [`${content.slice(1, -1)} ${label}`];
    }),
  );
}

describe.skipIf(CODE_SERVER === "")("real VS Code", () => {
  const stops: (() => Promise<unknown>)[] = [];
  let specs = "";
  beforeAll(async () => {
    const home = temporaryFolder((remove) => stops.push(async () => remove()));
    specs = join(home, "specs");
    writeFiles(specs, files);
    page = await openVsCode(CODE_SERVER, home, stops);
  });
  afterEach(async ({ task }) => {
    if (SCREENSHOTS) await page.screenshot({ path: join(SCREENSHOTS, `${task.name.replace(/\W+/g, "-")}.png`) });
    await page.keyboard.press("Escape");
    await runCommand("View: Close All Editors");
  });
  afterAll(async () => {
    for (const stop of stops) await stop();
  });

  it("finds symbols before a spec is open", async () => {
    await page.locator(".command-center-center").click();
    let attempts = 0;
    await poll(async () => {
      const found = await page.locator(".quick-input-list").textContent();
      if (attempts++ % 4 === 0)
        await page.locator(".quick-input-box input").fill(attempts % 8 === 1 ? "#mutex" : "#mut");
      return found;
    }).toContain("MutualExclusion");
  });

  it("shows one result and its markers", async () => {
    await openFile(PETERSON);
    await page.locator(".view-line", { hasText: "fair" }).click();
    await page.keyboard.press("Control+End");
    await choose("Check");
    await lens(/98\sstates/).waitFor();
    await choose("Explore");
    await verdict("Fails: MutualExclusion");
    await poll(markers).toEqual(["P(0), P(1) ▶ cs"]);
    await poll(() => explorer().locator("main").textContent()).toContain("98 states");
    expect((await explorer().locator("header").first().boundingBox())?.height).toBeLessThan(60);
  });

  it("proves for every N, once the workspace has Z3", async () => {
    const terminal = () => page.locator(".xterm-rows:visible").textContent();
    const confirm = () => page.locator(".quick-input-widget").getByRole("button", { name: "OK" }).click();
    await openFile("count.steps");
    await choose("Prove");
    await page.locator(".quick-input-list").getByText("for every N").click();
    await confirm();
    await poll(terminal).toMatch(/npm\sinstall.*z3-solver.*exit\scode/);
    mkdirSync(join(specs, "node_modules"));
    symlinkSync(resolve("node_modules/z3-solver"), join(specs, "node_modules/z3-solver"));
    await choose("Prove");
    await confirm();
    await poll(terminal).toMatch(/Proved\sfor\severy\sN/);
    await page.keyboard.press("Control+j");
  });

  it("checks and explores PlusCal", async () => {
    await openFile("Race.tla");
    await choose("Check");
    await lens(/Fails:\sCounted/).waitFor();
    await choose("Explore");
    await verdict("Fails: Counted");
    await explorer().locator("#state-title", { hasText: "of" }).click();
    await page.keyboard.press("Home");
    await poll(markers).toEqual(["P(1), P(2) ▶ read"]);
    await runCommand("View: Toggle Problems");
    await poll(() => page.locator(".markers-panel").innerText()).toContain("P(1): read → write");
  });

  it("underlines an error in an algorithm", async () => {
    await openFile("Typo.tla");
    await page.locator(".squiggly-error").waitFor();
    await page.keyboard.press("F8");
    await poll(() => page.locator(".marker-widget").innerText()).toContain("gott");
  });

  it("explores a configuration", async () => {
    await openFile("setup.cfg");
    await page.locator(".statusbar").getByText("Properties").waitFor();
    await openFile("MC.cfg");
    await choose("Explore");
    await verdict("Fails: Counted");
    await explorer().locator("#state-title", { hasText: "of" }).click();
    await page.keyboard.press("Home");
    await poll(markers).toEqual(["P(1), P(2) ▶ read"]);
  });

  it("notices a new file", async () => {
    await openFile("importer.steps");
    await choose("Check");
    await lens(/Not\schecked/).waitFor();
    await choose("Explore");
    await explorer().locator(".errors").first().waitFor();
    writeFiles(specs, { "limit.steps": "spec L\nconst Limit = 2\n" });
    await verdict("Fails: Low");
    await lens(/Not\schecked/).waitFor({ state: "hidden" });
  });

  it("names a wrong setting", async () => {
    await openFile(PETERSON);
    writeFiles(specs, { ".vscode/settings.json": '{ "everystep.path": "nowhere" }' });
    await poll(() => page.locator(".notification-list-item-message").allTextContents()).toEqual([
      expect.stringContaining(`everystep.path is ignored: ${join(specs, "nowhere")}`),
    ]);
  });

  it("leaves no empty group after a reload", async () => {
    await openFile("importer.steps");
    await choose("Explore");
    await explorer().locator("header").first().waitFor();
    await Promise.all([page.waitForEvent("load"), runCommand("Developer: Reload Window")]);
    await lens("Explore").waitFor();
    await poll(() => page.locator(".editor-group-container").count()).toBe(1);
  });
});
