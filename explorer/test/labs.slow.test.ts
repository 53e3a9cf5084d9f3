import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  axeViolations,
  chooseFromMenu,
  chromium,
  expectState,
  expectText,
  linkTo,
  openBrowser,
  poll,
  visit,
} from "./open-browser.js";

const lab = `/// Keep the cars few.
spec CarPark
const Places = 3
var cars: 0..Places + 1 = 0

// @hidden
def secret = Places - cars

// @answer uses cars, Places
def mayEnter = secret > 0

action Enter {
  when mayEnter and cars <= Places
  cars := cars + 1
}
action Leave {
  when cars > 0
  cars := cars - 1
}
invariant Fits: cars <= Places
// @hidden
invariant Same: mayEnter == (secret > 0)

/// One car too many gets in.
model small { holds Fits }
model tiny with Places = 2 { holds Fits }
// @hidden
// @exact
model larger with Places = 5 { holds Fits }
// @hidden
model single with Places = 1 { holds Same }
`;

const editorText = async (page: Page) => (await page.locator(".cm-line").allTextContents()).join("\n");
const expectHeadline = (page: Page) => poll(() => page.locator(".verdict strong").first().textContent());

async function replace(page: Page, old: string | RegExp, text: string): Promise<void> {
  await poll(() => editorText(page)).toContain("mayEnter");
  const next = (await editorText(page)).replace(old, text);
  await page.locator(".cm-content").focus();
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Backspace");
  await page.keyboard.insertText(next);
  await expectHeadline(page).toBe("Edited, not checked yet");
  await page.keyboard.press("Control+Enter");
}

const answer = (page: Page, body: string) => replace(page, /def mayEnter = .*/, `def mayEnter = ${body}`);

describe.skipIf(chromium === undefined)("a lab in the explorer", () => {
  const opened = openBrowser("/");

  const open = async (hash = linkTo(lab), headline?: string) => waitForLab(await opened.open(hash), headline);

  async function waitForLab(page: Page, headline = "Not started"): Promise<Page> {
    await expectHeadline(page).toBe(headline);
    await page.locator(".cm-content .token-keyword").first().waitFor();
    return page;
  }

  it("shows the handout, and grades what is typed at the cursor", async () => {
    const page = await open();
    await expectText(page, ".lab-task").toMatch(/^Keep the cars few\..*Places = 3$/);
    expect(await page.locator(".answer-line").last().textContent()).toBe("def mayEnter = true");
    await expectState(page).toBe("State 4 of 4");
    await poll(() => page.locator(".cm-focused").count()).toBe(1);
    expect(await axeViolations(page)).toEqual([]);
    await page.keyboard.insertText(" and cars < Places");
    await page.getByRole("button", { name: "Check my answer" }).click();
    await expectText(page, ".verdict.good strong").toBe("Solved");
    await page.locator(".cm-content").press("x");
    await expectHeadline(page).toBe("Edited, not checked yet");
    expect(await page.locator(".verdict.good").count()).toBe(0);
  });

  it("opens a lab about an invariant in the proof, and grades the lemmas that are typed there", async () => {
    const page = await opened.open("#docs/teaching/labs/12-invariant.steps");
    await page.getByRole("checkbox", { name: "for every N", checked: true }).waitFor();
    const passed = (i: string, j: string) => `(P(${i}) at cs or P(${i}) at look and ${j} < P(${i}).next)`;
    const flagUp = "(P(i) at {look, cs} => flag[i])";
    const oneWay = `(${passed("i", "j")} and ${passed("j", "i")} => i == j)`;
    await page.locator("#lemma").fill(`forall i, j in Proc: ${flagUp} and ${oneWay}`);
    await page.keyboard.press("Enter");
    await expectText(page, ".proof .verdict.warn").toMatch(/^Proved for every N >= 2.*Reason is always true/s);
    await page.getByRole("button", { name: "Check", exact: true }).click();
    await page.getByText("Solved", { exact: true }).waitFor();
  });

  it("grades a lab with weak memory, and shows its waiting writes", async () => {
    const page = await open("#docs/teaching/labs/13-fences.steps");
    await expectText(page, ".space-time").toContain("waits");
    await poll(() => page.locator(".cm-focused").count()).toBe(1);
    await page.keyboard.insertText(" union {1, 3}");
    await page.getByRole("button", { name: "Check my answer" }).click();
    await expectText(page, ".verdict.good strong").toBe("Solved");
  });

  it("steps through runs of hidden models, and shows nothing of the solution", async () => {
    const page = await open();
    await answer(page, "cars < Places and cars < 3");
    await expectText(page, ".hint-run").toMatch(/^The steps show .* hidden model larger/);
    await expectState(page).toBe("State 3 of 3");
    await expectText(page, ".lab-task").toContain("Places = 5");
    await page.locator(".space-time .row").first().click();
    await expectState(page).toBe("State 0 of 3");
    await page.getByLabel("Model").selectOption("tiny");
    await page.getByRole("button", { name: /Show this run/ }).waitFor();
    await expectHeadline(page).toBe("Not solved");
    expect(await page.locator(".verdict.good").count()).toBe(0);
    await answer(page, "cars < Places and Places != 1");
    await expectText(page, ".hint-run").toMatch(/^The steps show .* hidden model single/);
    await expectState(page).toBe("State 0");
    expect(`${await page.locator("body").textContent()}${await editorText(page)}`).not.toContain("secret");
  });

  it("ignores a deleted claim and a deleted mark", async () => {
    const page = await open();
    await replace(page, /invariant Fits.*|\/\/ @.*|model .*/g, "");
    await expectText(page, ".lab .ignored").toMatch(/invariant Fits.* are ignored/);
    await expectText(page, ".lab .verdict").toContain("One car too many gets in.");
    await expectText(page, ".hint-run").toMatch(/^The steps show/);
    await expectHeadline(page).toBe("Not solved");
    await expectState(page).toBe("State 4 of 4");
    await answer(page, "missing");
    await expectText(page, ".lab .errors li:has(button)").toMatch(/^Line \d+ .*missing/);
  });

  it("keeps the lab and the answer in links, after a reload and in drafts", async () => {
    const page = await open();
    await answer(page, "cars < Places and cars < 3");
    await expectText(page, ".hint-run").toMatch(/larger/);
    await page.reload();
    await expectText(page, ".hint-run").toMatch(/larger/);
    await chooseFromMenu(page, "Save …");
    const link = page.getByRole("textbox", { name: "Link" });
    await poll(() => link.inputValue()).toContain("#1.");
    await expectText(await open(new URL(await link.inputValue()).hash, "Not solved"), ".hint-run").toMatch(/larger/);
    const later = await page.context().newPage();
    await visit(later, opened.address + linkTo(lab));
    await later.getByRole("button", { name: "Restore" }).click();
    await expectText(later, ".hint-run").toMatch(/larger/);
  });

  it("says what a handout covers, and reports a broken lab without showing it", async () => {
    const page = await open();
    const folder = mkdtempSync(join(tmpdir(), "everystep-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const choose = async (text: string): Promise<void> => {
      writeFileSync(join(folder, "lab.steps"), text);
      await page.locator("header .menu").click();
      await page.locator("[type=file][multiple]").setInputFiles(join(folder, "lab.steps"));
    };
    await poll(() => editorText(page)).toContain("@handout");
    await choose((await editorText(page)).replace("= true", "= cars < Places and cars < 3"));
    await expectText(page, ".lab").toMatch(/^Solved.*visible models only/);
    await choose(lab.replace("@exact", "@exakt"));
    await expectText(page, ".lab").toMatch(/^The lab has errors.*The lab's file, line 28.*exakt/);
    await poll(() => editorText(page)).toBe("");
  });

  it("gives up on an endless answer, and grades the next one", async () => {
    const page = await waitForLab(await opened.openInNewProfile(linkTo(lab)));
    await page.clock.install();
    await answer(page, "forall a in 1..9999, b in 1..9999, c in 1..9999: a + b + c > cars - 9");
    await expectHeadline(page).toBe("Checking …");
    await page.clock.runFor(40_000);
    await expectText(page, ".verdict.warn").toMatch(/^Not solved.*within 30 s/);
    await answer(page, "cars < Places");
    await expectHeadline(page).toBe("Solved");
  });

  it("lists the labs in numeric order", async () => {
    const page = await open("#docs/teaching/labs/2-guard.steps");
    await page.locator("header .menu").click();
    const names = await page.locator(".specs section", { hasText: "Exercises" }).locator(".file").allTextContents();
    const files = readdirSync("docs/teaching/labs").filter((name) => name.endsWith(".steps"));
    expect(names.map((name) => Number.parseInt(name, 10))).toEqual(files.map((_, at) => at + 1));
  });
});
