import { deflateRawSync, inflateRawSync } from "node:zlib";
import type { Page, Route } from "playwright-core";
import { describe, expect, it } from "vitest";
import { EDITOR_SCRIPTS } from "../measure.js";
import {
  axeViolations,
  chromium,
  closeDialog,
  copyLink,
  expectState,
  expectText,
  expectVerdict,
  focusEditor,
  linkTo,
  openBrowser,
  poll,
  resize,
  showDetails,
  showTab,
} from "../open-browser.js";
import { broken } from "./specs.js";

if (chromium === undefined) console.log("The tests of the explorer are skipped: there is no Chromium on the PATH.");

describe.skipIf(chromium === undefined)("the explorer", () => {
  const opened = openBrowser("/any/path/");
  const { open } = opened;

  it("gives the first verdict without the scripts that its measured size leaves out", async () => {
    const page = await opened.openInNewProfile("index.html");
    const held: Route[] = [];
    await page.context().route(EDITOR_SCRIPTS, (route) => void held.push(route));
    await page.goto(`${opened.address}explorer.html#specs/bakery.steps`);
    await page.waitForSelector(".verdict.good");
    const released: string[] = [];
    await poll(async () => {
      for (const route of held.splice(0)) {
        released.push(route.request().url());
        await route.continue();
      }
      return page.locator(".token-keyword").count();
    }).toBeGreaterThan(0);
    expect(released.join()).toContain("/language-service-");
  });

  /** Types a spec in place of the one that is open. */
  async function write(page: Page, text: string): Promise<void> {
    await focusEditor(page);
    await page.keyboard.press("Control+a");
    // Chromium itself tries to style text that replaces a selection, which the content security policy forbids.
    await page.keyboard.press("Backspace");
    await page.keyboard.insertText(text);
  }

  it("opens a failure on its diagram, with the verdict once, and few controls around it", async () => {
    const page = await open("#specs/byzantine.steps", { viewport: { width: 1280, height: 720 } });
    const controls = page
      .locator(":is(.view-pane, .side) :is(a, button, input, select, summary, [role=listbox], .splitter)")
      .filter({ visible: true });
    await expectText(page, ".space-time").toContain("Zoe hears from Michael");
    const text = (await page.locator(".side, .result").allInnerTexts()).join();
    expect(text.match(/IC\d|\d+ states|Your expressions|Nearest state/g)).toEqual(["IC2"]);
    expect(text).toMatch(/heard.*Required in every state.*obeys\(g\) == wanted.*Michael lies/s);
    const room = await page.locator(".tab-panel").boundingBox();
    expect(room?.width).toBeGreaterThanOrEqual(740);
    expect(room?.height).toBeGreaterThanOrEqual(490);
    expect(await controls.count()).toBe(6);

    await resize(page, 390, 844);
    await page.getByRole("button", { name: "Spec", exact: true }).waitFor();
    const bottom = `document.querySelector(".space-time [aria-current]").getBoundingClientRect().bottom || Infinity`;
    await poll(() => page.evaluate(bottom)).toBeLessThan(844);
    expect(await page.locator(".verdict .comment").isVisible()).toBe(true);
    expect(await controls.count()).toBe(4);
    await showTab(page, "Steps");
    await expectText(page, ".trace mark").toBe("lie");
  });

  it("completes names, and indents a block", async () => {
    const page = await open();
    await write(page, `${broken}invariant Fine: ins`);
    await page.keyboard.press("Control+Space");
    const first = page.locator(".cm-tooltip-autocomplete li").first();
    await poll(() => first.textContent()).toContain("inside");
    // Enter would accept a completion.
    await page.keyboard.press("Escape");
    await first.waitFor({ state: "detached" });
    await page.keyboard.type(" {\n1");
    expect((await page.locator(".cm-line").allTextContents()).slice(-2)).toEqual(["  1", "}"]);
  });

  it("can be used with the keyboard alone", async () => {
    const page = await open("#examples/04-peterson.steps");
    await expectVerdict(page).toContain("Holds");
    await expectState(page).toBe("State 0");
    for (const [key, title] of [
      ["1", "State 1 of 1"],
      ["2", "State 2 of 2"],
      ["ArrowLeft", "State 1 of 2"],
      ["Home", "State 0 of 2"],
      ["End", "State 2 of 2"],
    ] as const) {
      await page.keyboard.press(key);
      await expectState(page).toBe(title);
    }
    // No key is lost, and the focus stays among the steps when P(0) becomes blocked.
    await page.keyboard.type("12");
    await expectState(page).toBe("State 4 of 4");
    await page.locator(".step").first().press("Enter");
    await expectState(page).toBe("State 5 of 5");
    await expectText(page, ".blocked").toContain("P(0) at wait");
    await page.keyboard.press("Enter");
    await expectState(page).toBe("State 6 of 6");
    await page.locator("#model:enabled").waitFor();
    await page.keyboard.press("m");
    await page.keyboard.press("ArrowDown");
    await expectState(page).toBe("State 8 of 8");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("d");
    await page.getByText("Can a failure still be avoided?").press("Enter");
    await expectText(page, ".avoidability").toContain("After step 1, a violation of MutualExclusion is unavoidable");
    await page.keyboard.press("?");
    await expectText(page, "dialog[open]").toContain("go back one step");
    await closeDialog(page);
    await page.keyboard.press("o");
    await page.keyboard.type("02-ferry");
    await page.keyboard.press("Enter");
    await poll(() => page.locator("header .file").textContent()).toBe("02-ferry.steps");
  });

  it("answers expressions and questions about a state", async () => {
    const page = await open("#examples/04-peterson.steps");
    await expectVerdict(page).toContain("Holds");
    await expectState(page).toBe("State 0");
    await showDetails(page);
    await page.getByLabel("Expression to show in every state").fill("turn == 1");
    await page.keyboard.press("Enter");
    await poll(() => page.locator(".expression strong").textContent()).toBe("false");
    await page.getByLabel("Nearest state where").fill("P(0) at cs and turn == 1");
    await page.keyboard.press("Enter");
    await expectState(page).toBe("State 4 of 4");
    await poll(() => page.locator(".expression > strong").textContent()).toBe("true");
  });

  it("begins in another initial state", async () => {
    const page = await open("#specs/dijkstra.steps");
    await expectState(page).toBe("State 14 of 14");
    await page.keyboard.press("Home");
    await showDetails(page);
    await page.getByRole("combobox", { name: "Initial state" }).selectOption("k = 2");
    await expectState(page).toBe("State 0");
    expect(await page.locator(".values").textContent()).toContain("k = 2");
  });

  it("says which steps of a link the spec does not take", async () => {
    const page = await open(linkTo(broken));
    await expectState(page).toBe("State 2 of 2");
    const link = await copyLink(page);
    const packed = inflateRawSync(Buffer.from(link.slice("#1.".length), "base64url")).toString();
    // A link that names an outcome would get the present trace of that outcome.
    const walk = packed.replace(/,"outcome":"[^"]*"/, "");
    expect(walk).not.toBe(packed);
    const changed = deflateRawSync(walk.replace("inside - 1", "0").replace(/\d+(?=\],)/, "1"));
    const other = await open(`#1.${changed.toString("base64url")}`);
    await poll(() => other.getByRole("alert").textContent()).toContain("no such step after state 1");
    await expectState(other).toBe("State 1 of 1");
  });

  it("refuses a damaged link", async () => {
    const page = await open("#1.abcdef");
    await poll(() => page.getByRole("alert").textContent()).toContain("This link is damaged");
  });

  it.each(["light", "dark"] as const)("has no finding by axe-core in %s", async (colorScheme) => {
    const page = await open("#specs/broken/bakery_no_choosing.steps", { colorScheme });
    await expectState(page).toBe("State 18 of 18");
    await page.locator(".space-time").waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await page.keyboard.type("sd");
    await poll(() => page.locator(".token-keyword").count()).toBeGreaterThan(0);
    expect(await axeViolations(page)).toEqual([]);
    for (const key of colorScheme === "light" ? ["o", "?"] : []) {
      await page.keyboard.press(key);
      expect(await axeViolations(page)).toEqual([]);
      await closeDialog(page);
    }
  });

  it("fits a phone, a tablet, a projector and a desktop", async () => {
    const page = await open("#specs/dijkstra.steps");
    await expectState(page).toBe("State 14 of 14");
    await page.locator(".space-time").waitFor();
    const overflow = `Math.max(...[document.body, ...document.querySelectorAll("main > *")]
      .map((each) => each.scrollWidth - each.clientWidth))`;
    for (const width of [390, 820, 1280, 1600]) {
      await resize(page, width, 720);
      await poll(() => page.evaluate(overflow)).toBeLessThanOrEqual(0);
    }
  });

  it("names the claims that the model omits, and opens at an unexpected failure", async () => {
    const page = await open(linkTo(`${broken}invariant Busy: not P(1) at done\nmodel race { fails Alone }`));
    await showDetails(page);
    await expectText(page, ".omitted").toBe("Not checked in this model: Busy.");
    await page.getByRole("button", { name: "Check all claims" }).click();
    await expectText(page, ".outcome[aria-pressed=true] .name").toBe("Busy");
  });

  it("shows the code in the reason of a claim as code", async () => {
    const spec = "spec S\nvar n: 0..2 = 2\naction Back { n := 0 }\nstep invariant Up: let old = n: old' >= old";
    const page = await open(linkTo(spec));
    await showDetails(page);
    await expectText(page, ".outcome .text code").toBe("'");
  });

  it("keeps typed text over a reload, in the history, and as a draft", async () => {
    const page = await open();
    await write(page, broken);
    await expectText(page, ".stale").toContain("The spec has changed");
    await page.reload();
    await expectVerdict(page).toBe("Fails: Alone.");
    await page.keyboard.press("o");
    await page.getByRole("button", { name: "New spec" }).click();
    await expectVerdict(page).toContain("Holds");
    await page.goBack();
    await expectVerdict(page).toBe("Fails: Alone.");
    await page.goForward();
    await expectVerdict(page).toContain("Holds");
    await page.getByRole("button", { name: "Open another spec" }).click();
    await page.getByRole("button", { name: "Edited in this browser" }).click();
    await expectVerdict(page).toBe("Fails: Alone.");
  });

  it("opens files, checks again if a refined one changes, and puts it into a link", async () => {
    const page = await open();
    const openFiles = async (step: number): Promise<void> => {
      const files = {
        "a.steps": `spec A\nvar inside: 0..2 = 0\naction Up { when inside == 0  inside := ${step} }`,
        "race.steps": broken.replace(/invariant.*/, 'refines A from "a.steps"').replaceAll("\n", "\r\n"),
      };
      await page.getByRole("button", { name: "Open another spec" }).click();
      const list = Object.entries(files).map(([name, text]) => ({ name, mimeType: "", buffer: Buffer.from(text) }));
      await page.locator("[type=file][multiple]").setInputFiles(list);
    };
    await expectState(page).toBe("State 4 of 4");
    await openFiles(1);
    await expectState(page).toBe("State 2 of 2");
    await openFiles(2);
    await expectState(page).toBe("State 1 of 1");
    await showTab(page, "Steps");
    await expectText(page, ".cm-line.taken").toContain("inside := inside + 1");
    await poll(() => page.locator(".process").allTextContents()).toEqual(["P(2)", "P(1)"]);
    await page.keyboard.type("txinside + 5\n");
    const link = await copyLink(page);
    const other = await open(link);
    await expectVerdict(other).toBe("Fails: A.");
    await expectText(other, ".expression > strong").toBe("6");
    await expectText(other, ".space-time [aria-current]").toContain("1 enters");
  });
});
