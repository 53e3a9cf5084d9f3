import { spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { FOR_SHORT_VISITS, findChromium, launch } from "../../explorer/test/browser.js";
import {
  chooseFromMenu,
  expectState,
  expectText,
  expectVerdict,
  poll,
  showTab,
  TIMEOUT_MS,
  visit,
} from "../../explorer/test/open-browser.js";
import { builtCommand, everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { VOTING, writeFiles } from "../support/imports.js";

needs("explorer", "manual", "page");

const chromium = findChromium();

describe.skipIf(chromium === undefined)("the explorer with imported files", () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch(chromium ?? "", FOR_SHORT_VISITS);
  });
  afterAll(() => browser?.close());

  async function open(address: string): Promise<Page> {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    page.setDefaultTimeout(TIMEOUT_MS);
    page.on("pageerror", (error) => expect.soft(error.stack).toBeUndefined());
    onTestFinished(() => page.close());
    await visit(page, address);
    return page;
  }

  async function explore(folder: string): Promise<string> {
    const args = ["explore", "--no-open", join(folder, "specs/vote.steps"), "--root", folder];
    const command = spawn(process.execPath, [builtCommand(), ...args]);
    onTestFinished(() => void command.kill("SIGINT"));
    return String((await once(command.stdout, "data"))[0]).trim();
  }

  function votingFolder(): string {
    const folder = temporaryFolder();
    writeFiles(folder, VOTING);
    return folder;
  }

  const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();

  it("follows an import of an import, and names the file of an error", async () => {
    const folder = votingFolder();
    const page = await open(await explore(folder));
    await expectState(page).toBe("State 3 of 3");
    await showTab(page, "Steps");
    await expectText(page, ".cm-line.taken >> nth=-1").toContain("voted := voted union {n}");
    expect(await page.locator(".executed").allTextContents()).not.toContain("when condition");
    expect(await page.locator(".cm-line.taken").count()).toBe(3);
    const save = (body: string) => writeFiles(folder, { "lib/base/counting.steps": `spec Counting\n\n${body}\n` });
    save("def twice(n) = 3 * n");
    await expectState(page).toBe("State 2 of 2");
    save("def twice(n) = 2 * m");
    await expectText(page, ".errors").toContain("lib/base/counting.steps, line 3 E0203");
    expect(await page.getByRole("button", { name: "Line 3" }).count()).toBe(0);
    save("def twice(n) = 2 div (1 - n)");
    await expectVerdict(page).toMatch(/^Fails/);
    await expectText(page, ".errors.fault").toContain("lib/base/counting.steps, line 3 1 - n is 0");
  });

  it("takes a file and a symbolic link to it for one file, as the command does", async () => {
    const folder = votingFolder();
    symlinkSync("lib", join(folder, "linked"));
    writeFiles(folder, {
      "specs/size.steps": 'spec Size\nimport "../linked/quorums.steps"\ndef count = N\n',
      "specs/vote.steps": `spec Vote
import "../lib/quorums.steps"
import "size.steps"
var x: bool = false
action Flip { x := not x }
invariant Same: count == N
model five with N = 5 { holds Same }
`,
    });
    const report = join(folder, "report.html");
    const { stdout } = everystep(["check", join(folder, "specs/vote.steps"), "--root", folder, "--format", "html"]);
    writeFileSync(report, stdout);
    for (const address of [await explore(folder), pathToFileURL(report).href])
      await expectVerdict(await open(address)).toMatch(/^Holds/);
  });

  it("grades a lab with its imports", async () => {
    const folder = votingFolder();
    const lab = VOTING["specs/vote.steps"].replace("invariant", "// @answer uses Q.isQuorum, voted\ninvariant");
    writeFiles(folder, { "specs/vote.steps": `${lab}done when true\n` });
    const page = await open(await explore(folder));
    await expectText(page, ".lab .verdict strong").toBe("Not started");
    await page.locator(".cm-line", { hasText: "invariant Open: true" }).click();
    await page.keyboard.press("End");
    await page.keyboard.insertText(" and not Q.isQuorum(voted)");
    await page.keyboard.press("Control+Enter");
    await poll(() => page.locator(".lab .verdict").allTextContents()).toEqual([expect.stringMatching(/^Solved/)]);
  });

  it("opens a folder whose endings have capitals", async () => {
    const folder = votingFolder();
    writeFiles(folder, {
      "M.TLA": "---- MODULE M ----\nVARIABLE n\nSpec == n = 0 /\\ [][n' = 1]_n\nZero == n = 0\n====",
      "M.CFG": "SPECIFICATION Spec INVARIANT Zero",
      "AM.cfg": "SPECIFICATION Spec",
    });
    const page = await open((await explore(folder)).replace("?live", "explorer.html"));
    await page.getByRole("button", { name: "Open another spec" }).click();
    await page.locator("[webkitdirectory]").setInputFiles(folder);
    await page.getByRole("button", { name: /\bM\.tla/ }).click();
    await expectVerdict(page).toBe("Fails: Zero.");
  });

  it("opens a folder, and passes on a link and a page that outlive its files", async () => {
    const [folder, other] = [votingFolder(), votingFolder()];
    writeFiles(folder, { "private.steps": "spec Private" });
    const site = (await explore(other)).replace("?live", "explorer.html");
    const page = await open(site);
    await page.getByRole("button", { name: "Open another spec" }).click();
    await page.locator("[webkitdirectory]").setInputFiles(folder);
    await page.getByRole("button", { name: "specs/vote.steps" }).click();
    await expectVerdict(page).toBe("Fails: Open.");
    await expectState(page).toBe("State 3 of 3");
    await chooseFromMenu(page, "Save …");
    await poll(() => page.getByLabel("Link", { exact: true }).inputValue()).toContain("#1.");
    const link = await page.getByLabel("Link", { exact: true }).inputValue();
    const [download] = await Promise.all([page.waitForEvent("download"), click(page, "Save as page")]);
    const [saved, report] = [join(other, "saved.html"), join(other, "report.html")];
    await download.saveAs(saved);
    const checked = everystep(["check", join(folder, "specs/vote.steps"), "--root", folder, "--format", "html"]);
    writeFileSync(report, checked.stdout);
    rmSync(folder, { recursive: true });
    for (const address of [link, pathToFileURL(saved).href, pathToFileURL(report).href]) {
      const opened = await open(address);
      await expectState(opened).toBe("State 3 of 3");
      expect(await opened.content()).not.toContain("spec Private");
    }
  });
});
