import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { specLinksOf } from "../../../website/manual/spec-links.js";
import {
  axeViolations,
  chooseFromMenu,
  chromium,
  expectState,
  expectVerdict,
  focusEditor,
  openBrowser,
  poll,
  visit,
} from "../open-browser.js";
import { measureView, PROJECTOR } from "./first-view.js";

const THREE = "#examples/byzantine.steps?model=three";
const FAILING = "spec A\nvar x: 0..1 = 0\naction Up { x := 1 }\ninvariant Low: x == 0\n";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const expectTab = (page: Page) => poll(() => page.locator("main").getAttribute("data-tab"));
const expectEditor = (page: Page) => poll(() => page.locator(".source-pane").isVisible());
const linkOfBlock = (text: string) => `#${[...specLinksOf(`\`\`\`steps\n${text}\`\`\`\n`).values()][0]}`;

describe.skipIf(chromium === undefined)("the first view of a link", () => {
  const opened = openBrowser("/calm/", "picture");

  it("leads from the front page to a game, its answer with its steps, and a new game", async () => {
    const page = await opened.open("", PROJECTOR);
    await page.getByRole("link", { name: "Break the three generals" }).click();
    await press(page, "Show the answer");
    await expectVerdict(page).toContain("Obedience");
    expect((await measureView(page)).allWords).toBeLessThanOrEqual(120);
    await expectTab(page).toBe("Scene");
    await expectState(page).toBe("State 4 of 4");
    expect(await axeViolations(page)).toEqual([]);
    await press(page, "Back");
    await expectState(page).toBe("State 3 of 4");
    await press(page, "Try to break it");
    await page.locator(".game-bar").waitFor();
    await expectEditor(page).toBe(false);
  });

  it("has the editor and the tabs one click away, and keeps them after a reload and a link", async () => {
    const page = await opened.open(THREE, PROJECTOR);
    await press(page, "Editor and tabs");
    await focusEditor(page);
    await page.getByRole("navigation", { name: "Views" }).waitFor();
    await page.locator("a.correct").click();
    await expectVerdict(page).toMatch(/^Holds/);
    await expectEditor(page).toBe(true);
    await page.reload();
    await expectVerdict(page).toMatch(/^Holds/);
    await expectEditor(page).toBe(true);
    await chooseFromMenu(page, "Only the picture");
    await expectEditor(page).toBe(false);
  });

  it("keeps the editor of a user with edits", async () => {
    const page = await opened.open();
    await focusEditor(page);
    await page.keyboard.type(" ");
    await page.getByRole("img", { name: "Unsaved edits" }).waitFor();
    await visit(page, `${opened.address}explorer.html${THREE}`);
    await expectVerdict(page).toContain("Obedience");
    await expectEditor(page).toBe(true);
  });

  it("is calm for a block of the manual, unless that has errors or no step to draw", async () => {
    const page = await opened.open(linkOfBlock(FAILING));
    await expectVerdict(page).toContain("Low");
    await expectTab(page).toBe("Space-time");
    await expectEditor(page).toBe(false);
    await expectEditor(await opened.open(linkOfBlock(FAILING.replace("x == 0", "y == 0")))).toBe(true);
    await expectEditor(await opened.open(linkOfBlock(FAILING.replace("x == 0", "x == 1")))).toBe(true);
  });

  it("is the view that the link names, and the spec of a lab", async () => {
    const stored = deflateRawSync(JSON.stringify({ spec: { file: "a.steps", text: FAILING }, tab: "Table" }));
    const proof = deflateRawSync(JSON.stringify({ spec: { file: "a.steps", text: FAILING }, tab: "Proof" }));
    for (const [link, tab] of [
      [`#1.${stored.toString("base64url")}`, "Table"],
      [`#1.${proof.toString("base64url")}`, "Proof"],
      ["#docs/teaching/labs/2-guard.steps", "Space-time"],
    ]) {
      const page = await opened.open(link);
      await page.locator(".cm-content .token-keyword").first().waitFor();
      await expectTab(page).toBe(tab);
    }
  });
});
