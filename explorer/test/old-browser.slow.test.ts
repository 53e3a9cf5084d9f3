import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync, Visitor } from "rolldown/utils";
import { describe, expect, it, onTestFinished } from "vitest";
import { root } from "../../test/support/command.js";
import { DELETE_NEW_BUILT_INS } from "../../test/support/old-host.js";
import { chromium, expectVerdict, linkTo, openBrowser, poll } from "./open-browser.js";
import { serve } from "./serve.js";

const site = join(root, "dist/site");
const scripts = () => readdirSync(site, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".js"));
const read = (name: string): string => readFileSync(join(site, name), "utf8");

const spec = (limit: number): string => `spec Race
var inside: 0..2 = 0
process P(i in 1..2) {
  enter: inside := inside + 1
  leave: inside := inside - 1
}
invariant Few: inside <= ${limit}
`;

describe.skipIf(chromium === undefined)("in a browser without the new built-ins", () => {
  const opened = openBrowser("/");

  async function open(path: string) {
    const served = await serve("/");
    onTestFinished(served.close);
    served.replaced.set("old.js", DELETE_NEW_BUILT_INS);
    for (const name of scripts().filter((each) => /\bworker-/.test(each)))
      served.replaced.set(name.replace("\\", "/"), `import "../old.js";${read(name)}`);
    const page = await opened.newPage();
    page.on("pageerror", (error) => expect.soft(error.stack).toBeUndefined());
    await page.addInitScript(DELETE_NEW_BUILT_INS);
    await page.goto(served.address + path);
    return page;
  }

  const isPolyfilled = "'__core-js_shared__' in globalThis && !('toHex' in Uint8Array.prototype)";

  it.each([
    [1, /Fails/],
    [2, /Holds/],
  ])("the explorer checks a spec with the limit %i", async (limit, verdict) => {
    const page = await open(`explorer.html${linkTo(spec(limit))}`);
    await expectVerdict(page).toMatch(verdict);
    expect(await page.evaluate(isPolyfilled)).toBe(true);
    expect(await page.workers()[0]?.evaluate(isPolyfilled)).toBe(true);
  });

  it.each(["index.html", "manual/install.html"])("%s runs its script", async (path) => {
    const page = await open(path);
    const theme = () => page.locator("html").getAttribute("data-theme");
    const before = await theme();
    await page.locator("button.theme").click();
    await poll(theme).not.toBe(before);
    expect(await page.evaluate(isPolyfilled)).toBe(true);
  });

  it("no script has `using`", () => {
    const kinds = new Set<string>();
    const visitor = new Visitor({ VariableDeclaration: ({ kind }) => void kinds.add(kind) });
    for (const name of scripts()) visitor.visit(parseSync(name, read(name)).program);
    expect([...kinds].sort()).toEqual(["const", "let", "var"]);
  });
});
