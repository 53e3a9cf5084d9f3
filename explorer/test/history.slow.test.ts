import { describe, it } from "vitest";
import { chromium, copyLink, expectText, linkTo, openBrowser, poll, showTab } from "./open-browser.js";

const LAGGING = `spec Lagging
var primary: 0..1 = 0
var backup: 0..1 = 0
action Copy { backup := primary }
procedure write(v: 0..1) {
  store: primary := v
  reply: return
}
procedure read(): 0..1 { load: return backup }
process Client {
  start: write(1)
  again: let _ = read()
}
linearizable Register from r: 0..1 = 0 { write(v) becomes v, read() returns r }`;

describe.skipIf(chromium === undefined)("a history that is not linearizable", () => {
  const opened = openBrowser("/");

  it("has bars that mark the steps of a call, also from a link", async () => {
    const first = await opened.open(linkTo(LAGGING));
    await expectText(first, ".calls .explanation").toContain("explains read(): 0. Possible results: 1.");
    const page = await opened.open(await copyLink(first));
    await showTab(page, "Steps");
    await expectText(page, ".claims").toContain("Register is false");
    const marked = () => page.locator(".trace .of-call .number").allTextContents();
    await page.getByRole("button", { name: "Client write(1), returned" }).click();
    await poll(marked).toEqual(["2", "3"]);
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await poll(marked).toEqual(["5"]);
    await showTab(page, "Space-time");
    await expectText(page, ".space-time .of-call .hidden").toMatch(/^5,/);
  });
});
