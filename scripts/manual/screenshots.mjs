// Takes the manual's screenshots of the built explorer: `npm run build && node scripts/manual/screenshots.mjs`.
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { runnerImport } from "vite";
import { animate } from "./animation.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {[selector: string, side: "left" | "right" | "inside"]} Callout A number beside an element, or inside its
 *   upper right corner. docs/explorer.md explains the numbers in their order.
 */

const VIEWPORT = { width: 1280, height: 720 };
const PIXEL_RATIO = 1.5;
const CALLOUT_PX = 26;
const CALLOUT_STYLE = `position: fixed; z-index: 1000; width: ${CALLOUT_PX}px; border-radius: 50%; color: white;
  background: #c2410c; box-shadow: 0 0 0 2px white; font: bold 16px/${CALLOUT_PX}px sans-serif; text-align: center`;
const PROJECTOR = { width: 960, height: 540 };
const MAX_ANIMATION_BYTES = 450_000;
const CLICK_STYLE = "outline: 4px solid #c2410c; outline-offset: 3px";

/** @param {string} path From the root of the repository. */
const fileOf = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/**
 * @param {Page} page
 * @param {Callout[]} callouts
 */
async function addCallouts(page, callouts) {
  for (const [index, [selector, side]] of callouts.entries()) {
    const target = page.locator(selector).filter({ visible: true }).first();
    const box = await target.boundingBox();
    if (box === null) throw new Error(`${selector} is not visible`);
    const end = box.x + box.width;
    const left = { left: box.x - CALLOUT_PX - 6, right: end + 6, inside: end - CALLOUT_PX - 8 }[side];
    const top = box.y + (side === "inside" ? 2 : (box.height - CALLOUT_PX) / 2);
    await target.evaluate(
      ({ ownerDocument }, { text, style }) => {
        const callout = ownerDocument.body.appendChild(ownerDocument.createElement("div"));
        callout.textContent = text;
        callout.className = "callout";
        callout.style.cssText = style;
      },
      { text: String(index + 1), style: `${CALLOUT_STYLE}; left: ${left}px; top: ${top}px` },
    );
  }
}

/**
 * Writes docs/pictures/NAME.webp.
 *
 * @param {Page} page
 * @param {string} name
 * @param {Callout[]} callouts
 * @param {string} [part] The selector of the only element to show.
 */
async function capture(page, name, callouts = [], part = undefined) {
  await page.locator('[aria-busy="true"]').first().waitFor({ state: "detached" });
  // Diagrams and tables fit themselves to their panels over several frames.
  await page.waitForTimeout(1000);
  await addCallouts(page, callouts);
  // Playwright's own screenshots have no WebP.
  const session = await page.context().newCDPSession(page);
  const box = part === undefined ? undefined : await page.locator(part).boundingBox();
  const clip = { x: 0, y: 0, ...VIEWPORT, ...box, scale: PIXEL_RATIO };
  const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 70, clip });
  writeFileSync(fileOf(`docs/pictures/${name}.webp`), data, "base64");
  await page.locator(".callout").evaluateAll((all) => all.map((callout) => callout.remove()));
}

/**
 * Writes the picture of README: a game that breaks the hasty bakery. It begins with the win, which a still picture shows.
 * Each further frame marks the next click.
 *
 * @param {Page} page
 */
async function captureGame(page) {
  await page.setViewportSize(PROJECTOR);
  const session = await page.context().newCDPSession(page);
  const top = await page.locator(".game-bar").evaluate((bar) => Math.round(bar.getBoundingClientRect().top));
  const clip = { x: 0, y: top, width: PROJECTOR.width, height: PROJECTOR.height - top, scale: 1 };
  const takeFrame = async (/** @type {number} */ milliseconds) => {
    await page.waitForTimeout(1000);
    const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 20, clip });
    return { picture: Buffer.from(data, "base64"), milliseconds };
  };
  const frames = [];
  for (const [state, process] of [..."1122222211111"].entries()) {
    await page.locator(`.scene svg[aria-label^="State ${state}:"]`).waitFor();
    const button = page.getByRole("button", { name: `Steps of P(${process})` });
    await button.evaluate((element, style) => (element.style.cssText += style), CLICK_STYLE);
    frames.push(await takeFrame(state === 0 ? 2000 : 1100));
    await button.evaluate((element) => (element.style.outline = ""));
    await button.click();
    await page.mouse.move(0, 0);
  }
  await page.locator(".game-bar", { hasText: "You broke" }).waitFor();
  const animation = animate([await takeFrame(5000), ...frames], clip);
  if (animation.length > MAX_ANIMATION_BYTES) throw new Error(`the animation has ${animation.length} bytes`);
  writeFileSync(fileOf("docs/pictures/explorer.webp"), animation);
}

/** @param {Page} page */
async function captureGenerals(page) {
  await page.locator(".space-time svg").first().waitFor();
  await capture(page, "explorer-failure", [
    [".editor", "inside"],
    ["header .quiet", "right"],
    ['.headline :text("As expected")', "right"],
    [".space-time .row", "inside"],
    [".view-tools .quiet", "left"],
    [".current", "inside"],
  ]);
}

/** @param {Page} page */
async function capturePeterson(page) {
  await page.getByRole("button", { name: "Steps", exact: true }).click();
  for (const [index, key] of [..."121212"].entries()) {
    await page.locator(".next .step").first().waitFor();
    await page.keyboard.press(key);
    await page.locator("#state-title", { hasText: `State ${index + 1}` }).waitFor();
  }
  await capture(page, "explorer-spec", [
    [".constants summary code", "right"],
    [".cm-gutters .process", "left"],
    ["#trace-title", "inside"],
    [".next .blocked", "inside"],
  ]);
  await page.locator("#model").selectOption("swapped");
  await page.locator(".verdict", { hasText: "Fails" }).waitFor();
  // Reloading removes the offer to replay the steps above.
  await page.reload();
  await page.getByRole("button", { name: "State graph", exact: true }).click();
  await page.locator(".tab-panel svg .node").first().waitFor();
  await capture(page, "explorer-graph");
  await page.getByRole("button", { name: "Table", exact: true }).click();
  await page.locator(".table-scroll table").waitFor();
  await capture(page, "explorer-table");
}

/** @param {Page} page */
async function captureProof(page) {
  await page.setViewportSize({ ...VIEWPORT, height: 820 });
  await page.getByRole("button", { name: "Prove", exact: true }).click();
  await page.locator(".proof .state-sets svg").waitFor();
  await capture(page, "explorer-proof", [], ".proof");
  await page.locator("#lemma").fill("forall i in Proc: not P(i) at write => x[i] == 1");
  await page.keyboard.press("Enter");
  await page.locator(".proof .verdict", { hasText: "Proved" }).waitFor();
  await page.locator(".proof .state-sets svg").scrollIntoViewIfNeeded();
  await capture(page, "tutorial/inductive", [], ".proof .state-sets svg");
}

/** @param {Page} page */
async function captureProgress(page) {
  await page.setViewportSize({ ...VIEWPORT, height: 820 });
  await page.getByRole("button", { name: "Prove", exact: true }).click();
  await page.getByLabel("for every N").click();
  await page.locator(".proof .verdict", { hasText: "Proved for every N" }).waitFor({ timeout: 120_000 });
  await capture(page, "explorer-progress", [], ".proof-grid");
}

/** @param {Page} page */
async function captureErrors(page) {
  const text = readFileSync(fileOf("examples/01-counter.steps"), "utf8");
  await page.setViewportSize({ ...VIEWPORT, height: 520 });
  await page.locator(".token-keyword").first().click();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(text.replace(":= counter", ":= cuonter").replace("at done", "at dnoe"));
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await page.locator(".result", { hasText: "cuonter" }).waitFor();
  await capture(page, "explorer-errors", [], "main");
}

const scenes = {
  "examples/01-counter.steps": captureErrors,
  "examples/byzantine.steps?model=three": captureGenerals,
  "examples/bakery.steps?model=hasty&play": captureGame,
  "examples/04-peterson.steps": capturePeterson,
  "examples/08-neighbours.steps": captureProof,
  "specs/proofs/ticket_progress.steps": captureProgress,
};

/** @type {{ module: typeof import("../../explorer/test/browser.js") }} */
const { module: browsers } = await runnerImport(fileOf("explorer/test/browser.ts"));
/** @type {{ module: typeof import("../../explorer/test/serve.js") }} */
const { module: servers } = await runnerImport(fileOf("explorer/test/serve.ts"));

const chromium = browsers.findChromium();
if (chromium === undefined) throw new Error("screenshots need Chromium on the PATH, or in CHROMIUM");
const browser = await browsers.launch(chromium);
const site = await servers.serve("/");
try {
  for (const [spec, scene] of Object.entries(scenes)) {
    const page = await browser.newPage({ viewport: VIEWPORT, colorScheme: "light", reducedMotion: "reduce" });
    if (scene !== captureGame) await page.addInitScript(browsers.PREFER_EDITOR);
    await page.goto(`${site.address}index.html#${spec}`);
    await page.locator(".verdict:not(.running), .game-bar").first().waitFor();
    await scene(page);
    await page.close();
  }
} finally {
  await browser.close();
  site.close();
}
