import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { axeViolations, chromium, copyLink, expectText, linkTo, openBrowser, poll } from "../open-browser.js";

const viewport = { width: 960, height: 540 };

const CALL = `spec Call
channel mail: 1..2 of int, lossy
var got: 1..2 -> bool = [_: false]
action Send(n in 1..2) says "<b id=mine>{n} calls</b>" {
  when mail[3 - n] == []
  send n to mail[3 - n]
}
action Take(n in 1..2) {
  receive m from mail[n]
  got[n] := true
}
action Dawn says "day breaks" { }
action Dusk says "night falls" { }
`;

const PING = `---- MODULE Ping ----
VARIABLES msgs, seen
Node == {"a", "b"}
Init == msgs = {} /\\ seen = [n \\in Node |-> FALSE]
Send(n) == \\E o \\in Node \\ {n}: msgs' = msgs \\cup {[type |-> "ping", from |-> n, to |-> o]} /\\ UNCHANGED seen
Take(n) == \\E m \\in msgs: m.to = n /\\ msgs' = msgs \\ {m} /\\ seen' = [seen EXCEPT ![n] = TRUE]
Next == \\E n \\in Node: Send(n) \\/ Take(n)
Deaf == ~seen["b"]
====`;

const NEWS = `---- MODULE News ----
VARIABLES msgs, seen
Node == {"a", "b", "c"}
Init == msgs = {} /\\ seen = [n \\in Node |-> 0]
Send(n) == msgs = {} /\\ msgs' = msgs \\cup {[type |-> "news", from |-> n]} /\\ UNCHANGED seen
Take(n) == \\E m \\in msgs: m.from # n /\\ seen[n] # 2 /\\ seen' = [seen EXCEPT ![n] = IF @ = 0 THEN 1 ELSE 2] /\\ UNCHANGED msgs
Next == \\E n \\in Node: Send(n) \\/ Take(n)
Deaf == seen["b"] = 0 \\/ seen["c"] = 0
====`;

function linkToModule(name: string, text: string): string {
  const files = { [`${name}.cfg`]: "INIT Init NEXT Next INVARIANT Deaf" };
  return linkToScene({ file: `${name}.tla`, text, model: `${name}.cfg`, files });
}

function linkToScene(spec: object): string {
  return `#1.${deflateRawSync(JSON.stringify({ spec, tab: "Scene" })).toString("base64url")}`;
}

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name }).first();
const expectWords = (page: Page) => poll(() => page.locator(".scene svg").getAttribute("aria-label"));
const expectFocus = (page: Page) => poll(() => page.evaluate("document.activeElement.ariaLabel"));

describe.skipIf(chromium === undefined)("a game in the scene", () => {
  const opened = openBrowser("/");

  it("keeps the focus of the keyboard, loses a message, and has a place for a step without a card", async () => {
    const page = await opened.open(linkTo(CALL), { viewport });
    await button(page, "Try to break it").press("Enter");
    await button(page, "Other steps").press("Enter");
    await page.locator(".choices button:focus").waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await expectFocus(page).toBe("Other steps, 2 other steps");
    await button(page, "Steps of 1, <b id=mine>1 calls</b>").press("Enter");
    await expectWords(page).toMatch(/^State 1: <b id=mine>1 calls<\/b>/);
    expect(await page.locator("#mine").count()).toBe(0);
    await poll(() => page.locator(".picture:focus").count()).toBe(1);
    await button(page, /^Lose/).press("Enter");
    await expectWords(page).toMatch(/^State 2.*lost/);
    await button(page, "Other steps").click();
    await page.locator(".choices button", { hasText: "night falls" }).click();
    await expectWords(page).toMatch(/^State 3: night falls/);
  });

  it("offers a crash on a card", async () => {
    const page = await opened.open("#specs/paxos.steps?scene", { viewport });
    await button(page, "Try to break it").click();
    await page.locator(".playing .target", { hasText: "crash?" }).first().click();
    await expectWords(page).toMatch(/^State 1: .*A crashes/);
  });

  it("skips the steps of loyal generals", async () => {
    const page = await opened.open("#examples/seven_generals.steps?model=four&scene", { viewport });
    await button(page, "Try to break it").click();
    await button(page, "Choose traitors").click();
    await button(page, /^\{3\}$/).click();
    await button(page, /^Steps of general 0 · loyal/).click();
    await button(page, "Skip ahead").click();
    await expectWords(page).toMatch(/^State 3/);
    await expectText(page, ".target").toContain("lie?");
  });

  it("breaks the availability of CAP", async () => {
    const page = await opened.open("#examples/cap.steps?model=waits&scene", { viewport });
    await expectWords(page).toContain("Available is violated");
    await button(page, "Try to break it").click();
    await expectWords(page).toMatch(/^State 0/);
    await expectText(page, ".goal").toContain("A write is eventually answered.");
    await button(page, "Steps of Constantinople").click();
    await expectWords(page).toMatch(/^State 1/);
    await button(page, "Stop here").click();
    await expectText(page, ".game-bar > p").toContain("fairness demands Store(Syracuse)");
    await button(page, "Cut the road between Constantinople and Syracuse").click();
    await expectText(page, ".game-bar.won > p").toContain("You broke Available");
    // These moves are also the counterexample of the check.
    const other = await opened.open(await copyLink(page), { viewport });
    await expectText(other, ".game-bar.won > p").toContain("You broke Available");
  });

  it("takes a move with a false assertion, and takes it back", async () => {
    const text = CALL.replace("got[n] := true", "assert m == n");
    const page = await opened.open(linkToScene({ file: "call.steps", text }), { viewport });
    await expectWords(page).toMatch(/^Step [1-9] fails/);
    await button(page, "Try to break it").click();
    await expectWords(page).toMatch(/^State 0/);
    await button(page, "Steps of 1").click();
    await button(page, /^Deliver/).click();
    await expectText(page, ".game-bar.won > p").toContain("You broke the assertion in line 10 with move 2");
    await expectText(page, ".game-bar.won > p code").toBe("m == n");
    await button(page, "Take back").click();
    await expectText(page, ".game-bar > p").toContain("Click a message");
    await expectWords(page).toMatch(/^State 1/);
  });

  it("gives the copy of a message to its own reader", async () => {
    const page = await opened.open(linkToModule("News", NEWS), { viewport });
    await expectWords(page).toContain("Deaf is violated");
    await button(page, "Try to break it").click();
    await expectWords(page).toMatch(/^State 0/);
    await button(page, /^Steps of "?a/).click();
    await button(page, /^Deliver.* to "?c/).click();
    await expectWords(page).toMatch(/^State 2: Take\("?c/);
  });

  it("breaks a TLA+ module by touch, on a phone", async () => {
    const page = await opened.open(linkToModule("Ping", PING), {
      viewport: { width: 390, height: 760 },
      hasTouch: true,
    });
    await expectWords(page).toContain("Deaf is violated");
    await button(page, "Try to break it").tap();
    await expectWords(page).toMatch(/^State 0/);
    await button(page, /^Steps of "?a/).tap();
    await button(page, /^Deliver/).tap();
    await expectText(page, ".game-bar > p").toContain("You broke Deaf with move 2");
    expect(await button(page, "Write as run").count()).toBe(0);
  });
});
