import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { FOR_SHORT_VISITS, findChromium, launch } from "../../explorer/test/browser.js";
import { expectState, TIMEOUT_MS } from "../../explorer/test/open-browser.js";
import { everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

needs("page");

const markup = "</script><script>window.hurt=1</script><!--<script>$&$'";
/** A spec cannot have the line separator, but the name of its file can. */
const file = "a<!--<script>\u2028.steps";
const hostile = `/// ${markup}
spec Hostile
const Most = 1
var x: 0..9 = 0
/// ${markup}
action Up says "${markup} {x}" { x := x + 1 }
invariant Small: x <= Most // ${markup}
refines Refined from "refined.steps"
`;
const refined = `spec Refined\nvar x: 0..9 = 0\naction Up { x := x + 1 }\n`;

/** Returns a folder with the spec in it. */
function hostileFolder(): string {
  const folder = temporaryFolder();
  writeFileSync(join(folder, "refined.steps"), refined);
  writeFileSync(join(folder, file), hostile);
  return folder;
}

/** Returns the run in a document. */
function runIn(html: string) {
  const [, run = ""] = /<script type="application\/json" id="run">(.*?)<\/script>/s.exec(html) ?? [];
  return JSON.parse(run);
}

describe("--format html", () => {
  it("writes a run whose text is never markup, also from a saved run", () => {
    const folder = hostileFolder();
    const saved = everystep(["check", file, "--const", "Most=2", "--out", "saved.run"], { cwd: folder });
    expect(saved.status).toBe(1);
    const checked = everystep(["check", file, "--const", "Most=2", "--format", "html"], { cwd: folder });
    expect([checked.status, checked.stderr.split("\n")[0]]).toEqual([1, "Fails: Small."]);
    const { spec, result } = runIn(checked.stdout);
    expect(spec).toEqual({ file, text: hostile, constants: { Most: "2" }, files: { "refined.steps": refined } });
    expect(result.claims.find(({ name }: { name: string }) => name === "Small").trace.states).toHaveLength(4);
    const trace = everystep(["trace", "saved.run", "--format", "html"], { cwd: folder });
    expect([trace.status, trace.stderr]).toEqual([0, ""]);
    expect(runIn(trace.stdout).spec).toEqual(spec);
    for (const html of [checked.stdout, trace.stdout]) expect(html.match(/<\/?script/g)).toHaveLength(6);
  });

  it("opens without a network, and walks on from any state", async (context) => {
    const chromium = findChromium();
    if (chromium === undefined) return context.skip("there is no Chromium on the PATH");
    const folder = hostileFolder();
    const { stdout } = everystep(["check", file, "--format", "html"], { cwd: folder });
    writeFileSync(join(folder, "run.html"), stdout);
    const browser = await launch(chromium, FOR_SHORT_VISITS);
    try {
      const page = await (await browser.newContext({ offline: true })).newPage();
      page.setDefaultTimeout(TIMEOUT_MS);
      page.on("pageerror", (error) => expect.soft(error.stack).toBeUndefined());
      page.on("console", (message) => expect.soft(message.text()).toBe(""));
      await page.goto(pathToFileURL(join(folder, "run.html")).href);
      await expectState(page).toBe("State 2 of 2");
      expect(await page.locator(".verdict strong").textContent()).toBe("Fails: Small.");
      await page.keyboard.press("1");
      await expectState(page).toBe("State 3 of 3");
      expect(await page.evaluate("window.hurt")).toBeUndefined();
      await page.getByRole("button", { name: "Menu" }).click();
      await page.getByRole("button", { name: "Keys" }).click();
      await page.getByText("Licences", { exact: true }).click();
      expect(await page.locator(".licences pre").innerText()).toMatch(/^preact [\d.]+\n\nThe MIT License/m);
    } finally {
      await browser.close();
    }
  });
});
