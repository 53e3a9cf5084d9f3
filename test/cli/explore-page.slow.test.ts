import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { FOR_SHORT_VISITS, findChromium, launch } from "../../explorer/test/browser.js";
import {
  chooseFromMenu,
  expectState,
  expectText,
  expectVerdict,
  focusEditor,
  poll,
  recordTexts,
  showTab,
  TIMEOUT_MS,
  visit,
  waitForVerdict,
} from "../../explorer/test/open-browser.js";
import { builtCommand, everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

needs("explorer", "manual", "page");

const race = `spec Race
var inside: 0..2 = 0
process P(i in 1..2) {
  enter: inside := inside + 1
  leave: inside := inside - 1
}
invariant Alone: inside <= 1
`;

function specFile(): string {
  const path = join(temporaryFolder(), "race.steps");
  writeFileSync(path, race);
  return path;
}

async function explore(path: string, ...options: readonly string[]) {
  const command = spawn(process.execPath, [builtCommand(), "explore", "--no-open", path, ...options]);
  const ended = once(command, "exit");
  const stop = async (): Promise<void> => {
    command.kill("SIGINT");
    await ended;
  };
  onTestFinished(stop);
  const [[address], [message]] = await Promise.all([once(command.stdout, "data"), once(command.stderr, "data")]);
  return { address: String(address).trim(), message: String(message), stop };
}

describe("the port of `everystep explore`", () => {
  it("is another one, with a warning, if the usual one is taken", async () => {
    const path = specFile();
    const first = await explore(path);
    const second = await explore(path);
    expect(second.address).not.toBe(first.address);
    expect(second.message).toContain(`Port ${new URL(first.address).port}, the usual one of this file, is taken.`);
  });
});

describe("what a page passes on", () => {
  it("has no folder of the spec", () => {
    const path = specFile();
    const { stdout } = everystep(["check", path, "--root", "/", "--format", "html"]);
    expect(stdout).toContain('"file":"race.steps"');
    expect(stdout).not.toContain("/race.steps");
  });

  it.each(["example.org", "javascript:alert(1)", "https://me:secret@example.org/"])("is never at %s", (base) => {
    const { status, stderr } = everystep(["explore", "--no-open", "a.steps", "--link-base", base]);
    expect([status, stderr]).toEqual([2, expect.stringContaining("It must be an address")]);
  });
});

const chromium = findChromium();

describe.skipIf(chromium === undefined)("the page of `everystep explore`", () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch(chromium ?? "", FOR_SHORT_VISITS);
  });
  // The pages close before their servers end, because they may still be loading scripts.
  afterEach(() => Promise.all(browser.contexts().map((profile) => profile.close())));
  afterAll(() => browser?.close());

  async function newProfile(): Promise<BrowserContext> {
    const profile = await browser.newContext({ viewport: { width: 1440, height: 900 } });
    profile.on("weberror", (error) => expect.soft(error.error().stack).toBeUndefined());
    profile.setDefaultTimeout(TIMEOUT_MS);
    return profile;
  }

  async function open(profile: BrowserContext, address: string): Promise<Page> {
    const page = await profile.newPage();
    await visit(page, address);
    await waitForVerdict(page);
    await page.locator("#state-title").waitFor();
    await showTab(page, "Steps");
    return page;
  }

  async function append(page: Page, text: string): Promise<void> {
    await focusEditor(page);
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText(text);
  }

  const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();
  const expectSource = (page: Page) => expectText(page, ".cm-content");

  async function downloaded(page: Page, button: string): Promise<string> {
    const [download] = await Promise.all([page.waitForEvent("download"), click(page, button)]);
    const path = join(temporaryFolder(), download.suggestedFilename());
    await download.saveAs(path);
    return path;
  }

  it("keeps edits over a reload and a save of the file, and loses neither text", async () => {
    const path = specFile();
    const page = await open(await newProfile(), (await explore(path)).address);
    await append(page, "// mine");
    await page.reload();
    await expectSource(page).toContain("// mine");
    await expectText(page, ".unsaved").toContain("The page never writes race.steps");

    writeFileSync(path, `${race}// theirs`);
    await expectText(page, ".notice.conflict").toContain("has changed outside this page");
    await page.reload();
    expect(readFileSync(await downloaded(page, "Download my edits"), "utf8")).toBe(`${race}// mine`);
    await click(page, "Show the file");
    await expectSource(page).toContain("// theirs");
    await click(page, "Restore");
    await expectSource(page).toContain("// mine");
    await click(page, "Keep my edits");
    expect(await page.locator(".notice").count()).toBe(0);
    expect(readFileSync(path, "utf8")).toBe(`${race}// theirs`);

    writeFileSync(path, `${race}// mine`);
    await poll(() => page.evaluate("localStorage.length")).toBe(0);
    expect(await page.locator(".unsaved, .notice").count()).toBe(0);
  });

  it("keeps the edits of a part like those of the main file", async () => {
    const folder = temporaryFolder();
    const texts = {
      "main.steps": 'spec S\nvar x: 0..9 = 0\ninclude "up.steps"\ninclude "claims.steps"\n',
      "up.steps": 'part of "main.steps"\naction Up { x += 1 }\n',
      "claims.steps": 'part of "main.steps"\ninvariant Low: x < 2\n',
    };
    const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
    for (const [name, text] of Object.entries(texts)) write(name, text);
    const page = await open(await newProfile(), (await explore(join(folder, "main.steps"))).address);
    const expectIn = async (name: string, text: string): Promise<void> => {
      await click(page, name);
      await expectSource(page).toBe(text.replaceAll("\n", ""));
    };
    const mine = `${texts["up.steps"]}// mine`;
    await expectIn("up.steps", texts["up.steps"]);
    await append(page, "// mine");
    await page.reload();
    await expectText(page, ".unsaved").toContain("The page never writes up.steps.");
    await expectIn("up.steps", mine);

    write("claims.steps", texts["claims.steps"].replace("Low", "Small"));
    await expectVerdict(page).toBe("Fails: Small.");
    await expectIn("up.steps", mine);
    expect(await page.locator(".notice").count()).toBe(0);

    await expectIn("main.steps", texts["main.steps"]);
    await append(page, "// too");
    const saved: string[] = [];
    page.on("download", async (file) => void saved.push(readFileSync(await file.path(), "utf8")));
    await click(page, "Download");
    await poll(() => saved.toSorted()).toEqual([mine, `${texts["main.steps"]}// too`]);

    await click(page, "Revert");
    await expectText(page, ".offer").toContain("unsaved edits of main.steps, up.steps");
    await expectIn("up.steps", texts["up.steps"]);
    await append(page, "// later");
    await click(page, "Restore");
    await expectSource(page).toContain("// mine");
    await expectText(page, ".offer").toContain("unsaved edits of up.steps from");
    await click(page, "Later");

    // The file is renamed, and the spec follows.
    renameSync(join(folder, "up.steps"), join(folder, "rise.steps"));
    await expectText(page, ".notice.conflict").toMatch(/^up.steps has changed outside/);
    await page.reload();
    await expectIn("up.steps", mine);
  });

  const STAIR = {
    "main.steps": 'spec S\nvar x: 0..9 = 0\ninclude "up.steps"\ninclude "claims.steps"\n',
    "up.steps": 'part of "main.steps"\naction Up { x := (x + 1) mod 10 }\n',
    "claims.steps": 'part of "main.steps"\ninvariant Low: x < 10\n',
  };
  const MODULES = {
    "Main.tla": "---- MODULE Main ----\nEXTENDS Up, Claims\n====\n",
    "Main.cfg": "INIT Init NEXT Next INVARIANT Low",
    "Up.tla": "---- MODULE Up ----\nVARIABLE x\nInit == x = 0\nNext == x' \\in {0, 1}\n====\n",
    "Claims.tla": "---- MODULE Claims ----\nEXTENDS Up\nLow == x \\in {0, 1}\n====",
  };

  async function exploreFiles(texts: Readonly<Record<string, string>>) {
    const folder = temporaryFolder();
    const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
    for (const [name, text] of Object.entries(texts)) write(name, text);
    const [main = ""] = Object.keys(texts);
    const page = await open(await newProfile(), (await explore(join(folder, main))).address);
    const show = async (name: string, text: string): Promise<void> => {
      await page.getByRole("navigation", { name: "Files" }).getByRole("button", { name, exact: true }).click();
      await expectSource(page).toBe(text.replaceAll("\n", ""));
    };
    const replace = async (name: string, text: string): Promise<void> => {
      await show(name, texts[name] ?? "");
      await focusEditor(page);
      await page.keyboard.press("Control+a");
      await page.keyboard.insertText(text);
    };
    return { folder, page, write, show, replace };
  }

  it.each([
    [STAIR, "claims.steps", "rules.steps", 'part of "main.steps"\ninvariant Low: x < 1\n'],
    [MODULES, "Claims.tla", "Rules.tla", "---- MODULE Claims ----\nEXTENDS Up\nLow == x = 0\n===="],
  ])("says that a renamed file is left out, and moves its edits: %#", async (texts, old, renamed, edited) => {
    const { folder, page, write, replace } = await exploreFiles(texts);
    await replace(old, edited);
    const stemOf = (name: string): string => name.replace(/\.\w+$/, "");
    renameSync(join(folder, old), join(folder, renamed));
    for (const [name, text] of Object.entries(texts))
      write(name === old ? renamed : name, text.replace(stemOf(old), stemOf(renamed)));
    await expectText(page, ".left-out > span").toContain(`${old} is no part of the spec`);
    expect(await page.locator(".files .conflict").allTextContents()).toEqual([old]);
    await click(page, "Keep my edits");
    await page.reload();
    await expectText(page, ".verdict.warn strong").toMatch(
      new RegExp(`^Holds.* Not checked: ${old}, which is no part`),
    );
    expect(await page.locator(".files s").allTextContents()).toEqual([old]);
    await click(page, "Move the edits");
    await expectVerdict(page).toBe("Fails: Low.");
    await expectText(page, ".unsaved").toContain(`The page never writes ${renamed}.`);
    expect(await page.locator(".notice, .files s").count()).toBe(0);
  });

  it("names a part beside each verdict once the page has dropped its `include`", async () => {
    const { page, replace } = await exploreFiles(STAIR);
    await replace("main.steps", STAIR["main.steps"].replace('include "claims.steps"', "invariant Any: x >= 0"));
    await click(page, "Check");
    await expectText(page, ".verdict.warn strong").toMatch(/^Holds.* Not checked: claims.steps/);
    await click(page, "Prove");
    await expectText(page, ".verdict.warn strong").toMatch(/^Proved.* Not checked: claims.steps/);
  });

  it("shows only the file with a conflict, and restores its edits beside later ones", async () => {
    const { page, write, show } = await exploreFiles(STAIR);
    const [up, claims] = [STAIR["up.steps"], STAIR["claims.steps"]];
    await show("up.steps", up);
    await append(page, "// mine");
    await show("claims.steps", claims);
    await append(page, "// too");
    write("claims.steps", `${claims}// theirs`);
    await click(page, "Show the file");
    await expectText(page, ".offer").toContain("unsaved edits of claims.steps from");
    await show("claims.steps", `${claims}// theirs`);
    await show("up.steps", `${up}// mine`);
    await append(page, " later");
    await click(page, "Restore");
    await expectText(page, ".notice.conflict").toMatch(/^claims.steps has changed/);
    await poll(() => page.evaluate("localStorage.length")).toBe(1);
    await page.reload();
    await show("claims.steps", `${claims}// too`);
    await show("up.steps", `${up}// mine later`);
  });

  it.each([
    ["race.steps", race, "Fails: Alone."],
    ["M.tla", "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nNext == x' = 1\nNil == x = 0\n====", "Fails: Nil."],
  ])("says so while %s has another name", async (name, text, verdict) => {
    const path = join(temporaryFolder(), name);
    writeFileSync(path, text);
    writeFileSync(path.replace(/\w+$/, "cfg"), "INIT Init NEXT Next INVARIANT Nil");
    const page = await open(await newProfile(), (await explore(path)).address);
    await expectVerdict(page).toBe(verdict);
    renameSync(path, `${path}.old`);
    await expectText(page, ".unread").toMatch(new RegExp(`out of date.*${name}`));
    await page.reload();
    await expectText(page, ".unread").toContain(name);
    renameSync(`${path}.old`, path);
    await page.locator(".unread").waitFor({ state: "detached" });
  });

  it("keeps the edits of two tabs over a restart", async () => {
    const [path, profile] = [specFile(), await newProfile()];
    const first = await explore(path);
    const one = await open(profile, first.address);
    const countDrafts = () => one.evaluate("localStorage.length");
    await append(one, "// both");
    await poll(countDrafts).toBe(1);
    const two = await open(profile, first.address);
    await click(two, "Restore");
    await expectSource(two).toContain("// both");
    // The second tab stores the draft again, together with its history entry.
    await poll(() => two.evaluate("history.state?.spec.text")).toContain("// both");
    await append(one, " one");
    // A draft has the time at which it is stored, a moment after the edit.
    await poll(() => one.evaluate("Object.values(localStorage).join()")).toContain("// both one");
    await append(two, " two");
    await poll(() => one.evaluate("Object.values(localStorage).join()")).toContain("// both two");
    await poll(countDrafts).toBe(2);
    await first.stop();
    await expectText(one, ".ended").toContain("has ended");
    await Promise.all([one.close(), two.close()]);

    const page = await open(profile, (await explore(path)).address);
    await click(page, "Restore");
    await expectSource(page).toContain("// both two");
    await page.getByRole("button", { name: "Open another spec" }).click();
    await page.getByRole("button", { name: "Edited in this browser" }).last().click();
    await expectSource(page).toContain("// both one");
  });

  it.each([
    ["full", `Storage.prototype.setItem = () => { throw new DOMException("", "QuotaExceededError") }`],
    ["forbidden", `Object.defineProperty(window, "localStorage", { get() { throw new Error("denied") } })`],
  ])("says if the storage is %s, and asks before it is closed", async (_, script) => {
    const profile = await newProfile();
    await profile.addInitScript(script);
    const page = await open(profile, (await explore(specFile())).address);
    await append(page, "// mine");
    await expectText(page, ".unstored").toContain("full or forbidden");
    const asked = page.waitForEvent("dialog").then((dialog) => dialog.accept().then(() => dialog.type()));
    await page.reload();
    expect(await asked).toBe("beforeunload");
    await expectSource(page).toContain("// mine");
  });

  it("opens its file for a cut link, and saves a page for a link that only works here", async () => {
    const page = await open(await newProfile(), `${(await explore(specFile())).address}#1.abcdef`);
    await expectText(page, ".notice").toContain("This link is damaged");
    await expectState(page).toBe("State 2 of 2");
    await page.keyboard.press("Home");
    await page.keyboard.type("2212");
    await page.keyboard.press("ArrowLeft");
    await expectState(page).toBe("State 2 of 3");
    await chooseFromMenu(page, "Copy link");
    await expectText(page, ".local").toContain("127.0.0.1");

    const offline = await newProfile();
    await offline.setOffline(true);
    const saved = await open(offline, pathToFileURL(await downloaded(page, "Save as page")).href);
    await expectState(saved).toBe("State 2 of 3");
    await expectVerdict(saved).toBe("Fails: Alone.");
    await saved.keyboard.press("Home");
    await expectState(saved).toBe("State 0 of 3");
    await chooseFromMenu(saved, "Copy link");
    await expectText(saved, ".local").toContain("a file on your disk");
    const again = await open(offline, pathToFileURL(await downloaded(saved, "Save as page")).href);
    await expectState(again).toBe("State 0 of 3");
  });

  it("points links to a hosted explorer, and starts with a hidden verdict", async () => {
    const { address } = await explore(specFile(), "--link-base", "https://example.org/a/", "--hide-verdict");
    const profile = await newProfile();
    await profile.grantPermissions(["clipboard-read", "clipboard-write"]);
    const page = await open(profile, address);
    const labels = await recordTexts(page.locator("#page-menu button", { hasText: "Copy link" }));
    await chooseFromMenu(page, "Copy link");
    await poll(labels).toContain("Link copied");
    expect(await page.locator("dialog[open]").count()).toBe(0);
    const [base, fragment] = (await page.evaluate<string>("navigator.clipboard.readText()")).split("#");
    expect(base).toBe("https://example.org/a/");
    const other = await open(profile, `${address.replace("?live", "")}#${fragment}`);
    await expectVerdict(other).toBe("The verdict is hidden");
    await chooseFromMenu(other, "Save …");
    await other.getByLabel("Hosted explorer").fill("https://example.org/b/");
    await other.reload();
    await waitForVerdict(other);
    await chooseFromMenu(other, "Save …");
    await poll(() => other.getByLabel("Link", { exact: true }).inputValue()).toContain("https://example.org/b/#1.");
  });
});
