import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { deflateRawSync } from "node:zlib";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { findChromium, launch } from "./browser.js";
import { type Served, serve } from "./serve.js";

/** Generous, because other tests may take the processor. */
export const TIMEOUT_MS = 60_000;

export const chromium = findChromium();

export interface Opened {
  browser: Browser;
  /** The address of the page. */
  address: string;
  /**
   * Opens the page with a new profile, until the test ends. An error in the page, a violation of its content security
   * policy or a request to another host fails the test.
   */
  open(hash?: string, options?: BrowserContextOptions): Promise<Page>;
}

/** Serves the page under a path and starts a browser, for all tests of the `describe` that calls it. */
export function openBrowser(path: string): Opened {
  const opened = {} as Opened;
  opened.open = async (hash = "explorer.html", options = {}) => {
    const context = await opened.browser.newContext({ viewport: { width: 1600, height: 900 }, ...options });
    onTestFinished(() => context.close());
    context.setDefaultTimeout(TIMEOUT_MS);
    const page = await context.newPage();
    page.on("request", (request) => expect.soft(request.url()).toContain(opened.address));
    page.on("pageerror", (error) => expect.soft(error.stack).toBeUndefined());
    page.on("console", (message) => {
      if (message.type() === "error") expect.soft(message.text()).toBe("");
    });
    await page.goto(opened.address + hash);
    return page;
  };
  let served: Served | undefined;
  beforeAll(async () => {
    served = await serve(path);
    opened.address = served.address;
    opened.browser = await launch(chromium ?? "");
  });
  afterAll(async () => {
    await opened.browser?.close();
    served?.close();
  });
  return opened;
}

export const poll = <Value>(value: () => Value) => expect.poll(value, { timeout: TIMEOUT_MS });
export const expectText = (page: Page, selector: string) => poll(() => page.locator(selector).textContent());
export const expectState = (page: Page) => expectText(page, "#state-title");
export const expectVerdict = (page: Page) => expectText(page, ".verdict strong");

/** Returns the fragment of a link to a spec. */
export function linkTo(text: string): string {
  return `#1.${deflateRawSync(JSON.stringify({ spec: { file: "test.steps", text } })).toString("base64url")}`;
}

export async function axeViolations(page: Page): Promise<readonly string[]> {
  if (await page.evaluate("window.axe === undefined"))
    await page.evaluate(readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8"));
  return page.evaluate(`axe.run({ resultTypes: ["violations"] }).then(({ violations }) =>
    violations.map(({ id, nodes }) => id + ": " + nodes.map(({ html }) => html).join()))`);
}

/** Opens a tab, which stays open when a check fails. "Spec" has the editor, the steps so far and the next steps. */
export async function showTab(page: Page, name: string): Promise<void> {
  await page.getByRole("navigation", { name: "Views" }).getByRole("button", { name, exact: true }).click();
}

/**
 * Opens the tab of the spec after the first verdict, and clicks into the editor. A state is no sign of that verdict: a
 * slow check shows an initial state meanwhile. A keyword shows that the editor has its text and its language service.
 */
export async function focusEditor(page: Page): Promise<void> {
  await page.locator(".verdict:not(.running)").first().waitFor();
  await showTab(page, "Spec");
  await page.locator(".cm-content .token-keyword").first().waitFor();
  await page.locator(".cm-content").click();
}

/** Unfolds the claims, the counts, the next steps, and the fields for expressions. */
export async function showDetails(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Details", exact: true, pressed: false }).click();
}

export async function chooseFromMenu(page: Page, name: string): Promise<void> {
  const menu = page.locator("#page-menu");
  if (!(await menu.isVisible())) await page.getByRole("button", { name: "Menu", exact: true }).click();
  await menu.getByRole("button", { name, exact: true }).click();
}
