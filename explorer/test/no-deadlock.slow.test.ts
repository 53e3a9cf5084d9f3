import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { describe, it } from "vitest";
import { everystep } from "../../test/support/command.js";
import { temporaryFolder } from "../../test/support/files.js";
import { chromium, expectText, expectVerdict, openBrowser, visit } from "./open-browser.js";

const FILES = {
  "M.tla": "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nNext == x = 0 /\\ x' = 1\n====",
  "M.cfg": "INIT Init NEXT Next",
  "m.steps": "spec M\nvar x: 0..1 = 0\naction Up { when x == 0; x := 1 }",
};

describe.skipIf(chromium === undefined)("the report of a check with --no-deadlock", () => {
  const opened = openBrowser("/deadlock/");

  it.each(["M.tla", "m.steps"])("keeps the option in a link to %s, until the reader drops it", async (file) => {
    const cwd = temporaryFolder();
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(cwd, name), text);
    const { stdout } = everystep(["check", file, "--no-deadlock", "--format", "html"], { cwd });
    const [, run = ""] = /id="run"[^>]*>(\{"spec".*?)<\/script>/s.exec(stdout) ?? [];
    const packed = deflateRawSync(JSON.stringify({ spec: JSON.parse(run).spec })).toString("base64url");
    const page = await opened.open(`explorer.html#1.${packed}`);
    await expectText(page, ".omitted").toContain("no deadlock");
    await page.getByRole("button", { name: "Check for deadlocks too" }).click();
    await expectVerdict(page).toMatch(/^Fails.*deadlock/);
  });

  it("drops the option when another spec replaces the text", async () => {
    const spec = { file: "m.steps", text: FILES["m.steps"], checksDeadlock: false };
    const packed = deflateRawSync(JSON.stringify({ spec })).toString("base64url");
    const page = await opened.newPage();
    await visit(page, `${opened.address}explorer.html#1.${packed}`);
    await expectText(page, ".omitted").toContain("no deadlock");
    await page.locator(".cm-content").press("Control+a");
    await page.keyboard.insertText(spec.text.replace("spec M", "spec Other"));
    await page.keyboard.press("Control+Enter");
    await expectVerdict(page).toMatch(/^Fails.*deadlock/);
  });
});
