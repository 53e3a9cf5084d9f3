import { describe, expect, it } from "vitest";
import { chromium, openBrowser, poll } from "./open-browser.js";

const text = `spec Race
type Proc = 1..2
var inside: 0..2 = 0
process P(i in Proc) {
  enter: inside := inside + 1
  leave: inside := inside - 1
}
invariant Alone: inside <= 1
`;

/** A trace as in the JSON output. */
const trace = {
  variables: [{ name: "inside" }, { name: "P.at" }],
  states: [
    { values: { inside: 0, "P.at": places("enter", "enter") }, shows: [] },
    { values: { inside: 1, "P.at": places("enter", "leave") }, shows: [] },
  ],
};

function places(...labels: readonly string[]) {
  return { function: labels.map((variant, at) => [at + 1, { variant }]) };
}

describe.skipIf(chromium === undefined)("the explorer in another page", () => {
  const opened = openBrowser("/");

  it("shows the spec and trace of its host, and says where the processes are", async () => {
    const page = await opened.newPage({ viewport: { width: 900, height: 700 } });
    await page.route("**/host", (route) =>
      route.fulfill({ contentType: "text/html", body: `<iframe src="/?embedded" width="880" height="680"></iframe>` }),
    );
    // VS Code shows this document.
    await page.route(/\?embedded$/, (route) => route.fulfill({ path: "dist/site.html" }));
    await page.addInitScript("window.received = []; addEventListener('message', ({ data }) => received.push(data))");
    await page.goto(`${opened.address}host`);
    const latest = () => page.evaluate<unknown>("received.at(-1)");
    await poll(latest).toEqual({ type: "everystep:ready" });
    const open = (message: object) =>
      page.evaluate((data) => frames[0]?.postMessage(data, "*"), {
        type: "everystep:open",
        path: "race.steps",
        ...message,
      });

    await open({ text });
    const at = (process: string, line: number) => ({ process, line, column: 3, endLine: line, endColumn: 8 });
    const failure = {
      type: "everystep:positions",
      positions: [at("P(1)", 6), at("P(2)", 6)],
      taken: { line: 5, column: 3, endLine: 5, endColumn: 30 },
      executed: [
        { line: 5, column: 3, endLine: 5, endColumn: 9 },
        { line: 5, column: 10, endLine: 5, endColumn: 30 },
      ],
    };
    await poll(latest).toEqual(failure);

    await open({ text, trace });
    await poll(latest).toEqual({ ...failure, positions: [at("P(1)", 5), at("P(2)", 6)] });
    const frame = page.frameLocator("iframe");
    await poll(() => frame.locator(".verdict strong").textContent()).toBe("Fails: Alone.");
    expect(await frame.locator("#state-title").textContent()).toBe("State 1 of 1");
    expect(await frame.locator(".editor").count()).toBe(0);

    await open({ text, check: false });
    await poll(latest).toEqual({ type: "everystep:positions", positions: [at("P(1)", 5), at("P(2)", 5)] });
    expect(await frame.getByText("Fails: Alone.").count()).toBe(0);
    // The worker answers in order, so a replay of the earlier trace would have come before this value.
    await frame.getByRole("button", { name: "Details" }).click();
    await frame.getByPlaceholder("an expression").fill("inside + 40");
    await frame.getByPlaceholder("an expression").press("Enter");
    await frame.getByText("40", { exact: true }).first().waitFor();
    expect(await frame.locator("#state-title").textContent()).toBe("State 0");

    await open({ text: text.replace("inside + 1", "insde + 1") });
    await frame.getByRole("button", { name: "Line 5" }).click();
    await poll(latest).toEqual({ type: "everystep:line", line: 5 });
  });
});
