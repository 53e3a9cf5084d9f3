import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { deflateRawSync } from "node:zlib";
import type { Browser, BrowserContextOptions, Locator, Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { z3Files } from "../../src/node/z3-files.js";
import { needs } from "../../test/support/command.js";
import { FEWER_PROCESSES, FOR_SHORT_VISITS, findChromium, launch, PREFER_EDITOR } from "./browser.js";
import { ONE_PROCESS_PER_PROFILE, UsedProfile } from "./profile/used-profile.js";
import { serve } from "./serve.js";

/** A wait that hangs ends just before the `testTimeout` of Vitest, so that the failure says what it has waited for. */
export const TIMEOUT_MS = 330_000;
const MAX_POLL_PAUSE_MS = 500;
const DESKTOP = { width: 1600, height: 900 };

export const chromium = findChromium();

export interface Opened {
  browser: Browser;
  /** The address of the page. */
  address: string;
  /**
   * Opens the page without stored data, until the test ends. An error in the page, a violation of its content security
   * policy or a request to another host fails the test. Any option but `viewport` takes a new profile.
   */
  open(hash?: string, options?: BrowserContextOptions): Promise<Page>;
  /** The same, for a test that needs empty caches, or changes the clock or the routes of its profile. */
  openInNewProfile(hash?: string, options?: BrowserContextOptions): Promise<Page>;
  /** Opens a blank page in a new profile, until the test ends. */
  newPage(options?: BrowserContextOptions): Promise<Page>;
}

/** The files that run in one process share a browser and a server. */
const shared = test
  .extend("executable", { scope: "worker" }, () => chromium ?? "")
  .extend("site", { scope: "worker" }, async ({ executable }, { onCleanup }) => {
    const browser = await launch(executable, FOR_SHORT_VISITS, ONE_PROCESS_PER_PROFILE, ...FEWER_PROCESSES);
    const served = await serve("/", { mayCache: true });
    // As `everystep explore` serves it. Unpacking takes each tab most of a second, and solver.slow.test.ts covers that.
    for (const [name, read] of z3Files()) served.replaced.set(name, read());
    onCleanup(() => browser.close().finally(served.close));
    return { browser, served };
  });

const idleProfiles: UsedProfile[] = [];

/** What links open. Most tests are about the whole page, so their user has ticked "Open links with the editor". */
type FirstView = "editor" | "picture";

async function withFirstView(page: Page, firstView: FirstView): Promise<Page> {
  if (firstView === "editor") await page.addInitScript(PREFER_EDITOR);
  return page;
}

/** Serves the page under a path and provides a browser, for all tests of the `describe` that calls it. */
export function openBrowser(path: string, firstView: FirstView = "editor"): Opened {
  needs("explorer", "manual", "page");
  const opened = {} as Opened;
  opened.newPage = async (options = {}) => {
    const context = await opened.browser.newContext(options);
    onTestFinished(() => context.close());
    context.setDefaultTimeout(TIMEOUT_MS);
    return withFirstView(await context.newPage(), firstView);
  };
  opened.openInNewProfile = async (hash, options) =>
    visitStrictly(await opened.newPage({ viewport: DESKTOP, ...options }), opened.address, hash);
  opened.open = async (hash, options = {}) => {
    if (Object.keys(options).some((name) => name !== "viewport")) return opened.openInNewProfile(hash, options);
    const page = await withFirstView(await newPageInUsedProfile(opened), firstView);
    await page.setViewportSize(options.viewport ?? DESKTOP);
    return visitStrictly(page, opened.address, hash);
  };
  shared.beforeAll(({ site }) => {
    opened.browser = site.browser;
    opened.address = site.served.moveTo(path);
  });
  return opened;
}

async function newPageInUsedProfile({ browser, address }: Opened): Promise<Page> {
  const profile = idleProfiles.pop() ?? (await UsedProfile.create(browser, address));
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") return profile.close();
    await profile.clear();
    idleProfiles.push(profile);
  });
  const page = await profile.newPage();
  page.context().setDefaultTimeout(TIMEOUT_MS);
  return page;
}

async function visitStrictly(page: Page, address: string, hash = "explorer.html"): Promise<Page> {
  page.on("request", (request) => expect.soft(request.url()).toContain(address));
  page.on("pageerror", (error) => expect.soft(error.stack).toBeUndefined());
  page.on("console", (message) => {
    if (message.type() === "error") expect.soft(message.text()).toBe("");
  });
  // Leaving the page aborts the scripts that it is still loading.
  onTestFinished(() => void page.removeAllListeners("pageerror").removeAllListeners("console"));
  await visit(page, address + hash);
  return page;
}

/** Loads an address. If the front page forwards it, waits for the explorer. */
export async function visit(page: Page, address: string): Promise<void> {
  await page.goto(address, { waitUntil: "commit" });
  await page.waitForURL(({ pathname, search, hash }) => !pathname.endsWith("/") || search + hash === "");
}

/** Each attempt takes processor time from the page, so the pauses grow. */
export function poll<Value>(value: () => Value) {
  let attempts = 0;
  const attempt = async (): Promise<Awaited<Value>> => {
    if (attempts > 0) await sleep(Math.min(40 * attempts, MAX_POLL_PAUSE_MS));
    attempts += 1;
    return await value();
  };
  return expect.poll(attempt, { interval: 0, timeout: TIMEOUT_MS });
}

export const expectText = (page: Page, selector: string) => poll(() => page.locator(selector).textContent());
export const expectState = (page: Page) => expectText(page, "#state-title");
export const expectVerdict = (page: Page) => expectText(page, ".verdict strong");

/** A state is no sign of a verdict: a slow check shows an initial state meanwhile. */
export const waitForVerdict = (page: Page) => page.locator(".verdict:not(.running)").first().waitFor();

/** Waits for the trace of the check. A link or a replay can show the same steps earlier. */
export const waitForOutcome = (page: Page) =>
  page.locator(".outcome[aria-pressed=true]").waitFor({ state: "attached" });

/** Returns a function that lists the texts that an element has had since. Polling can miss a brief one. */
export async function recordTexts(locator: Locator): Promise<() => Promise<readonly string[]>> {
  const recorded = await locator.evaluateHandle((element) => {
    const texts = [element.textContent ?? ""];
    // The tests of the command import this file without the global types of a browser.
    const window = element.ownerDocument.defaultView;
    if (window === null) throw new Error("The element is in no window.");
    new window.MutationObserver(() => {
      if (element.textContent !== texts.at(-1)) texts.push(element.textContent ?? "");
    }).observe(element, { characterData: true, childList: true, subtree: true });
    return texts;
  });
  return () => recorded.jsonValue();
}

/** Waits until the page has reacted to new sizes. Media queries and resize observers report once a frame. */
export async function nextFrame(page: Page): Promise<void> {
  await page.evaluate("new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))");
}

export async function resize(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await poll(() => page.evaluate("[innerWidth, innerHeight]")).toEqual([width, height]);
  await nextFrame(page);
}

/** Returns the fragment of a link to a spec. */
export function linkTo(text: string): string {
  return `#1.${deflateRawSync(JSON.stringify({ spec: { file: "test.steps", text } })).toString("base64url")}`;
}

export async function axeViolations(page: Page): Promise<readonly string[]> {
  await poll(() => page.locator(".verdict.running, [aria-busy=true]").count()).toBe(0);
  if (await page.evaluate("window.axe === undefined"))
    await page.evaluate(readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8"));
  return page.evaluate(`axe.run({ resultTypes: ["violations"] }).then(({ violations }) =>
    violations.map(({ id, nodes }) => id + ": " + nodes.map(({ html }) => html).join()))`);
}

export async function showTab(page: Page, name: string): Promise<void> {
  await page.getByRole("navigation", { name: "Views" }).getByRole("button", { name, exact: true }).click();
}

/** Clicks into the editor after the first verdict. A keyword shows that it has its text and its language service. */
export async function focusEditor(page: Page): Promise<void> {
  await waitForVerdict(page);
  await page.locator(".cm-content .token-keyword").first().waitFor();
  await page.locator(".cm-content").click();
  // A pointer that rests on the text would open a tooltip.
  await page.mouse.move(0, 0);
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

/** Presses Escape, and waits until the page has received the `close` event of its dialog. */
export async function closeDialog(page: Page): Promise<void> {
  await page.locator("dialog[open]").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog > .title").waitFor({ state: "detached" });
}

/** Copies a link from the menu, or from a dialog, and returns its fragment. */
export async function copyLink(page: Page, dialog?: Locator): Promise<string> {
  if (dialog === undefined) await chooseFromMenu(page, "Copy link");
  else await dialog.getByRole("button", { name: "Copy link" }).click();
  // The page warns of a local link after it has put the link into its address.
  await page.getByRole("dialog", { name: "Save and share" }).getByRole("button", { name: "Close" }).click();
  const fragment = await page.evaluate<string>("location.hash");
  expect(fragment).toMatch(/^#1\./);
  return fragment;
}
