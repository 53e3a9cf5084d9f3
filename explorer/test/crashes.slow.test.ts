import { describe, it } from "vitest";
import { chromium, expectText, linkTo, openBrowser } from "./open-browser.js";

const CACHE = `spec Cache
var cached: bool = false
var acked: bool = false
process Db {
  write: cached := true
  ack:   acked := true
  on crash { cached := false  goto write }
}
invariant Durable: acked => cached`;

describe.skipIf(chromium === undefined)("a verdict that rests on a rule for crashes", () => {
  const opened = openBrowser("/");

  it("says so in the proof tab, with and without the lemmas", async () => {
    const page = await opened.open(linkTo(CACHE));
    await page.getByRole("button", { name: "Prove", exact: true }).click();
    await expectText(page, ".verdict.warn").toMatch(/^True, but not inductive.*would break Durable/);
    await page.fill("#lemma", "(Db at ack => cached) and (acked => Db at done)");
    await page.press("#lemma", "Enter");
    await expectText(page, ".verdict.warn").toMatch(/^Proved.*would break Durable/);
  });

  it("shows its trace, and a button makes it a failure", async () => {
    const page = await opened.open(linkTo(CACHE));
    await expectText(page, ".verdict.warn .headline").toContain("after the last statement would break Durable.");
    await page.getByText("Show the trace").click();
    await expectText(page, ".verdict pre").toContain("Db: done → write (crash)");
    await page.getByRole("button", { name: "Check that crash" }).click();
    await expectText(page, ".verdict.bad .headline").toContain("Fails: Durable.");
  });
});
