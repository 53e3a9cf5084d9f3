import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { linkTo as linkToSpec } from "../page/session/link.js";
import { axeViolations, chromium, copyLink, expectText, expectVerdict, linkTo, openBrowser } from "./open-browser.js";

const STOCK = `---- MODULE Stock ----
EXTENDS Integers
(* --algorithm Stock { variable left = 1;
define { Covered == left >= 0 }
{ first: left := left - 1; second: left := left - 1 } } *)
Falls == [][left' < left]_left
====`;

describe.skipIf(chromium === undefined)("a claim that is not checked", () => {
  const opened = openBrowser("/");

  it("is in the headline if no model names it, and one click checks it", async () => {
    const peterson = readFileSync(new URL("../../examples/04-peterson.steps", import.meta.url), "utf8");
    const link = linkTo(`${peterson}\ninvariant Mine: not P(0) at cs\n`);
    const page = await opened.open(link, { viewport: { width: 390, height: 844 } });
    await expectText(page, ".verdict.warn .headline strong").toMatch(/^Holds.* Not checked: Mine\.$/);
    await page.getByRole("button", { name: "Check Mine too" }).click();
    await expectVerdict(page).toBe("Fails: Mine.");
  });

  it("has a note with its place in TLA+, and one click adds it to the configuration", async () => {
    const files = { "Stock.tla": STOCK, "MC.cfg": "SPECIFICATION Spec \\* no line break" };
    const text = "---- MODULE MC ----\nEXTENDS Stock\n====";
    const spec = { file: "MC.tla", text, files, model: undefined, constants: {} };
    const page = await opened.open(new URL(await linkToSpec({ spec }, opened.address)).hash);
    await expectText(page, ".verdict.warn strong").toMatch(
      /No invariant or property was checked\. Not checked: Covered and Falls\.$/,
    );
    expect(await axeViolations(page)).toEqual([]);
    await page
      .locator("li", { hasText: "Covered is not checked" })
      .getByRole("button", { name: "Stock.tla, line 4" })
      .click();
    await expectText(page, ".cm-content").toContain("define { Covered");
    await page.getByRole("button", { name: "Check them too" }).click();
    await expectVerdict(page).toBe("Fails: Covered.");
    await expectVerdict(await opened.open(await copyLink(page))).toBe("Fails: Covered.");
  });
});
