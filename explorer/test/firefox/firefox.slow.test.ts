import type { Page } from "puppeteer-core";
import { afterEach, beforeAll, describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { needs } from "../../../test/support/command.js";
import { findFirefox } from "../browser.js";
import { linkTo, poll, TIMEOUT_MS } from "../open-browser.js";
import { serve } from "../serve.js";
import { launchFirefox } from "./launch.js";

const firefox = findFirefox();

const RACE = `spec Race
var count: int = 0
process P(i in 1..2) {
  look: when count == 0
  add: count += 1
}
done when true
invariant Once: count <= 1
`;

describe.skipIf(firefox === undefined)("in Firefox", () => {
  let page: Page;
  let address: string;
  const errors: unknown[] = [];

  beforeAll(async () => {
    needs("explorer");
    const served = await serve("/", { mayCache: true });
    const browser = await launchFirefox(firefox ?? "", served.address);
    address = served.address;
    page = await browser.newPage();
    await page.setViewport({ width: 1280, height: 800 });
    page.setDefaultTimeout(TIMEOUT_MS);
    page.on("pageerror", (error) => errors.push(error));
    return () => browser.close().finally(served.close);
  }, TIMEOUT_MS);

  afterEach(() => expect(errors.splice(0)).toEqual([]));

  async function load(path: string): Promise<void> {
    await page.goto("about:blank");
    await page.goto(address + path);
  }

  /** Returns the first visible element with a text. The content security policy blocks Puppeteer's own locators. */
  const find = (selector: string, text = "") =>
    page.evaluate(
      (selector, text) => {
        const roots = [document, document.querySelector(".editor")?.shadowRoot];
        const all = roots.flatMap((root) => [...(root?.querySelectorAll(selector) ?? [])]);
        const element = all.find((each) => each.checkVisibility() && each.textContent.includes(text));
        element?.scrollIntoView({ block: "nearest", behavior: "instant" });
        const box = element?.getBoundingClientRect();
        return box && { text: element?.textContent, x: box.x + box.width / 2, y: box.y + box.height / 2 };
      },
      selector,
      text,
    );

  async function click(selector: string, text?: string): Promise<void> {
    let found: Awaited<ReturnType<typeof find>>;
    await poll(async () => (found = await find(selector, text))).toBeDefined();
    await page.mouse.click(present(found).x, present(found).y);
  }

  const press = (name: string) => click("button", name);
  const expectText = (selector: string) => poll(async () => (await find(selector))?.text);
  const expectFocus = () => poll(() => page.evaluate("document.activeElement.ariaLabel"));

  it("the front page has its pictures, and leads to a failure", async () => {
    await load("");
    const heights = await page.evaluate(() =>
      Array.from(document.querySelectorAll(".card svg"), (svg) => svg.getBoundingClientRect().height),
    );
    expect(heights.filter((height) => height > 50).length).toBeGreaterThanOrEqual(4);
    await click(".card", "Lamport clocks");
    await expectText(".verdict strong").toMatch(/^Fails/);
    await expectText(".scene .caption").toContain("P(2) receives at time 8");
  });

  it("a game is won by mouse and keyboard, and its link opens the win", async () => {
    await load(`explorer.html${linkTo(RACE)}`);
    await click(".tabs button:not(.absent)", "Scene");
    await expectText(".scene svg > .ending").toContain("Once is violated");
    await press("Try to break it");
    await expectText(".game-bar > p").toContain("Click a card");
    await click('.playing [data-name="Steps of P(1)"]');
    await expectFocus().toMatch(/^Steps of P\(1\).*add → done/);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expectFocus().toMatch(/^Steps of P\(2\).*add → done/);
    await page.keyboard.press("Enter");
    await expectText(".scene .caption").toMatch(/^3P\(2\)/);
    await click('[data-name="Steps of P(1)"]');
    await expectText(".game-bar > p").toContain("You broke Once with move 4");
    await click(".scene .tools button", "Copy link");
    await expectText("dialog[open]").toContain("Save and share");
    await load(`explorer.html${await page.evaluate("location.hash")}`);
    await expectText(".game-bar > p").toContain("You broke Once with move 4");
  });

  it("a draft outlasts the page", async () => {
    const path = "explorer.html#examples/01-counter.steps";
    await load(path);
    await press("Editor and tabs");
    await click(".token-keyword");
    await page.keyboard.press("End");
    await page.keyboard.type(" // mine");
    await poll(() => page.evaluate("JSON.stringify(localStorage)")).toContain("// mine");
    await load(path);
    await press("Editor and tabs");
    await press("Open another spec");
    await press("Edited in this browser");
    await expectText(".cm-content").toContain("// mine");
    await expectText(".unsaved").toContain("Unsaved edits");
  });
});
