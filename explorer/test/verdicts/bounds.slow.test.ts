import { describe, it } from "vitest";
import { chromium, expectText, linkTo, openBrowser } from "../open-browser.js";

/** No variant decides it, because of its `mod`. */
const DRIFT = `spec Drift
channel wire of int
var round: int = 0
var heard: int = 0
action Try { round += 1  send round mod 7 + round to wire }
action Hear { receive r from wire  heard := r }
invariant Behind: heard <= round + 6`;

describe.skipIf(chromium === undefined)("a check that does not end", () => {
  const opened = openBrowser("/");

  it("has a button that accepts its bounds", async () => {
    const page = await opened.open(linkTo(DRIFT));
    await page.getByRole("button", { name: "Add this model" }).click({ timeout: 120_000 });
    await expectText(page, ".result").toContain("Holds within the bounds of the model.");
  });

  it("has a button for rising bounds if they lack something, which shows each rung and keeps the last", async () => {
    const page = await opened.open(linkTo(`${DRIFT}\nreachable Far: heard == 99999999`));
    await page.getByRole("button", { name: "Check within bounds" }).click({ timeout: 120_000 });
    await expectText(page, "body").toContain("Within bounds: no violation in any run with");
    await page.getByRole("button", { name: "Cancel" }).click();
    // Which rung is the last depends on the clock. One whose bound on messages cuts nothing does not name it.
    await expectText(page, ".verdict.warn").toMatch(
      /No violation of Behind and no deadlock in any run with (at most \d+ messages? in flight and )?the numbers in wire at most \d+/,
    );
    await expectText(page, ".verdict.warn").toContain("Other runs may have a bug.");
    await expectText(page, ".suggestion").toMatch(
      /^Next: These bounds lack Far\. Let the search within bounds run longer\. .* Check within bounds$/,
    );
  });
});
