import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { deflateRawSync, gzipSync } from "node:zlib";
import type { Browser, Page } from "playwright-core";
import { findChromium, launch, PREFER_EDITOR } from "./browser.js";
import { serve } from "./serve.js";

/* Measures the size of the page and its waiting times. Run it on an idle machine. */

/** The editor and its language service, for which the first check does not wait. */
export const EDITOR_SCRIPTS = /\/(editor|language-service)-/;

const TIMES = 5;
/** 10^6 states. */
const large = `spec Large
type Digit = 0..9
var digits: 1..6 -> Digit = [i in 1..6: 0]
action Set(i in 1..6, to in Digit) { digits[i] := to }
invariant Small: forall i in 1..6: digits[i] < 10
`;

/** A token goes round 20 participants. The invariant fails after 1,000 steps, and the token goes on. */
const rings = {
  messages: `spec Ring
type Node = 0..19
var hops: 0..2000 = 0
channel link: Node of 0..2000
action Pass(n in Node) {
  if hops == 0 { when n == 0 } else { receive _ from link[n] }
  when hops < 2000
  hops := hops + 1
  send hops to link[(n + 1) mod 20]
}
invariant Short: hops < 1000
`,
  variables: `spec Ring
type Node = 0..19
var hops: 0..2000 = 0
action Pass(n in Node) {
  when hops < 2000 and hops mod 20 == n
  hops := hops + 1
}
invariant Short: hops < 1000
`,
};

/**
 * Resolves `window.verdict` with the time from the start of the navigation to the paint of the verdict. The page takes
 * the time itself, because Playwright polls for a selector only every 500 ms.
 */
const TIME_VERDICT = `window.verdict = new Promise((resolve) => {
  new MutationObserver((_, observer) => {
    if (document.querySelector(".verdict.good") === null) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
  }).observe(document, { subtree: true, childList: true, attributes: true });
})`;

export async function measure(): Promise<void> {
  const chromium = findChromium();
  if (chromium === undefined) throw new Error("There is no Chromium on the PATH.");
  const served = await serve("/");
  const browser = await launch(chromium);
  try {
    await measureProof(browser, served.address, "specs/teaching.steps", "2000 ms");
    await measureProof(browser, served.address, "specs/proofs/bakery_invariant.steps", "10000 ms");
    if (process.argv.includes("--proofs")) return;
    await measureOpening(browser, `${served.address}explorer.html#specs/bakery.steps`);
    await measureSteps(browser, `${served.address}#specs/bakery.steps`);
    for (const [name, text] of Object.entries(rings)) await measureLongTrace(browser, served.address, name, text);
    await measureCheck(browser, `${served.address}explorer.html`);
  } finally {
    await browser.close();
    served.close();
  }
}

/** Returns the milliseconds until the verdict of the proof has matched each pattern in turn. */
function timeProof(page: Page, patterns: readonly RegExp[], action = ""): Promise<number[]> {
  return page.evaluate(`new Promise((resolve) => {
    const [start, patterns, times] = [performance.now(), [${patterns.join()}], []];
    new MutationObserver((_, observer) => {
      const text = document.querySelector(".proof > .verdict")?.textContent ?? "";
      if (patterns[times.length].test(text)) times.push(performance.now() - start);
      if (times.length < patterns.length) return;
      observer.disconnect();
      resolve(times);
    }).observe(document, { subtree: true, childList: true, characterData: true });
    ${action}
  })`);
}

async function measureProof(browser: Browser, address: string, file: string, most: string): Promise<void> {
  await (await fetch(`${address}z3/z3.bin`)).arrayBuffer(); // The server compresses it at the first request.
  const page = await newPage(browser);
  await page.goto(`${address}explorer.html#${file}?proof&every=N`);
  const [began = 0, loaded = 0] = await timeProof(page, [/^Loading/, /^Prov/, /^Proved/]);
  console.log(`${file}, for every N`);
  console.log(`  loading Z3 from this machine${`${Math.round(loaded - began)} ms`.padStart(26)}`);
  const times: number[] = [];
  for (let time = 0; time < TIMES; time++) {
    await page.locator("#lemma").fill(`N + ${time} > 0`);
    const add = 'document.querySelector(".lemma-line .main").click()';
    times.push((await timeProof(page, [/^Proving/, /^Proved/], add))[1] ?? 0);
  }
  print("  from one more lemma to the proof", `${Math.round(median(times))} ms`, most);
  const leaveOut = `[...document.querySelectorAll(".proof table :checked")].at(-1 - ${TIMES}).click()`;
  const [, weak = 0] = await timeProof(page, [/^Proving/, /not inductive/i], leaveOut);
  print("  from one less to the counterexamples", `${Math.round(weak)} ms`, most);
  await page.context().close();
}

async function measureOpening(browser: Browser, address: string): Promise<void> {
  const times: number[] = [];
  let sizes: readonly (readonly [string, number])[] = [];
  for (let time = 0; time < TIMES; time++) {
    const page = await newPage(browser);
    const scripts = new Set<string>();
    page.on("request", (request) => request.url().endsWith(".js") && scripts.add(request.url()));
    await page.addInitScript(TIME_VERDICT);
    await page.goto(address);
    times.push(await page.evaluate<number>("window.verdict"));
    await page.waitForSelector(".token-keyword");
    sizes = await Promise.all([...scripts].map(async (url) => [url, await gzipSize(url)] as const));
    await page.context().close();
  }
  const total = (all: typeof sizes): string => `${Math.round(all.reduce((sum, [, size]) => sum + size, 0) / 1000)} kB`;
  print(
    "JavaScript that the first check needs, gzip",
    total(sizes.filter(([url]) => !EDITOR_SCRIPTS.test(url))),
    "450 kB",
  );
  console.log(`the same with the editor${total(sizes).padStart(32)}`);
  print("from opening to the verdict on bakery.steps", `${Math.round(median(times))} ms`, "1500 ms");
}

async function measureSteps(browser: Browser, address: string): Promise<void> {
  const page = await newPage(browser);
  await page.goto(address);
  await page.waitForSelector(".step");
  const times: number[] = [];
  for (let time = 0; time < 4 * TIMES; time++) {
    const took = `(async () => {
      const title = document.querySelector("#state-title");
      const start = performance.now();
      const changed = new Promise((resolve) =>
        new MutationObserver(resolve).observe(title, { characterData: true, subtree: true, childList: true }));
      document.querySelector(".step").click();
      await changed;
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      return performance.now() - start;
    })()`;
    times.push(await page.evaluate<number>(took));
  }
  print("one step by hand, from click to paint", `${Math.round(median(times))} ms`, "50 ms");
  await page.context().close();
}

async function measureLongTrace(browser: Browser, address: string, name: string, text: string): Promise<void> {
  const page = await newPage(browser);
  const link = deflateRawSync(JSON.stringify({ spec: { file: "ring.steps", text } })).toString("base64url");
  await page.goto(`${address}#1.${link}`);
  await page.getByText("of 1000", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Details" }).click();
  await page.waitForSelector(".space-time .row.failure");
  const times: number[] = [];
  for (let time = 0; time < 4 * TIMES; time++) {
    const took = `(async () => {
      const diagram = document.querySelector(".space-time");
      const isDrawn = () => diagram.querySelector("[aria-current] .number")?.textContent === "${1001 + time}";
      const start = performance.now();
      const drawn = new Promise((resolve) => new MutationObserver((_, observer) => {
        if (isDrawn()) resolve(observer.disconnect());
      }).observe(diagram, { subtree: true, childList: true, attributes: true }));
      document.querySelector(".step").click();
      await drawn;
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      return performance.now() - start;
    })()`;
    times.push(await page.evaluate<number>(took));
  }
  print(`step 1,001 with a diagram of ${name}`, `${Math.round(median(times))} ms`, "50 ms");
  await page.context().close();
}

async function measureCheck(browser: Browser, address: string): Promise<void> {
  const page = await newPage(browser);
  await page.goto(address);
  await page.waitForSelector(".verdict.expected");
  await page.keyboard.press("s");
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Backspace");
  await page.keyboard.insertText(large);
  // Each message arrives at once unless something blocks the thread.
  await page.evaluate(`{
    const { port1, port2 } = new MessageChannel();
    let before = performance.now();
    window.longest = 0;
    port1.onmessage = () => {
      const now = performance.now();
      window.longest = Math.max(window.longest, now - before);
      before = now;
      setTimeout(() => port2.postMessage(0));
    };
    port2.postMessage(0);
  }`);
  await page.keyboard.press("Control+Enter");
  await page.waitForSelector(".verdict.good");
  const inPage = secondsIn(await page.locator(".result .basis").textContent());
  const longest = await page.evaluate<number>("window.longest");
  const folder = mkdtempSync(join(tmpdir(), "everystep-"));
  writeFileSync(join(folder, "large.steps"), large);
  const command = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));
  const { stdout } = spawnSync(process.execPath, [command, "check", join(folder, "large.steps"), "--workers", "1"], {
    encoding: "utf8",
  });
  rmSync(folder, { recursive: true });
  print("a check of 10^6 states, against the command", `${(inPage / secondsIn(stdout)).toFixed(2)} ×`, "1.5 ×");
  print("longest block of the page meanwhile", `${Math.round(longest)} ms`, "50 ms");
}

async function gzipSize(url: string): Promise<number> {
  return gzipSync(await (await fetch(url)).arrayBuffer(), { level: 9 }).length;
}

async function newPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1600, height: 900 } });
  await context.addInitScript(PREFER_EDITOR);
  return context.newPage();
}

function secondsIn(text: string | null): number {
  const [, number = "", unit] = /in ([\d.]+) (ms|s)\b/.exec(text ?? "") ?? [];
  return Number(number) / (unit === "ms" ? 1000 : 1);
}

function median(times: readonly number[]): number {
  return times.toSorted((one, other) => one - other)[times.length >> 1] ?? 0;
}

function print(what: string, value: string, most: string): void {
  console.log(`${what.padEnd(48)}${value.padStart(8)}   (at most ${most})`);
}
