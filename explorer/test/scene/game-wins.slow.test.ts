import type { Page } from "playwright-core";
import { describe, it } from "vitest";
import { chromium, copyLink, expectText, linkTo, openBrowser, waitForVerdict } from "../open-browser.js";

const flag = (waiter: string) => `spec Flag
var flag: bool = false
var got: bool = false
process Setter { raise: flag := true }
process Waiter { look: ${waiter} }
property Gets: eventually got`;

const click = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).first().click();

describe.skipIf(chromium === undefined)("a win without a further state", () => {
  const opened = openBrowser("/");

  it.each([
    ["when flag  got := true", "Stop here", "You broke Gets: you stop for ever", /lasts for ever\. +fails Gets/],
    ["assert not flag  got := true", /^Steps of Waiter/, "You broke the assertion", /repaired\. +Waiter: look/],
  ])("in `%s` stays after a reload, in a link, and in a run", async (waiter, move, win, run) => {
    const page = await opened.open(linkTo(flag(waiter)));
    await waitForVerdict(page);
    await click(page, "Scene");
    await click(page, "Try to break it");
    await click(page, /^Steps of Setter/);
    await page.getByRole("button", { name: "Take back" }).waitFor();
    await click(page, move);
    await expectText(page, ".game-bar > p").toContain(win);
    await page.reload();
    await expectText(page, ".game-bar > p").toContain(win);

    const other = await opened.open(await copyLink(page));
    await expectText(other, ".game-bar > p").toContain(win);
    await click(other, "Write as run");
    await expectText(other, ".cm-content").toMatch(run);
    await expectText(other, ".game-bar > p").toContain(win);
    await click(other, "Take back");
    await expectText(other, ".game-bar > p").toContain("Gets is undecided");
  });
});
