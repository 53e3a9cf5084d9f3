import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { deflateRawSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { everystep } from "../../test/support/command.js";
import { chromium, expectState, expectText, expectVerdict, openBrowser, visit } from "./open-browser.js";

const MODULE = `---- MODULE M ----
EXTENDS Json, IOUtils
VARIABLE v
Spec == v = "" /\\ [][v' = JsonDeserialize(IOEnv.LOG)]_v
Empty == v = ""
====`;

describe.skipIf(chromium === undefined)("the report of a module with data", () => {
  const opened = openBrowser("/data/");

  it("says where and why a log is rejected", async () => {
    const cwd = mkdtempSync(join(tmpdir(), "everystep-report-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const put = (name: string, text: string) => writeFileSync(join(cwd, name), text);
    const spec = `Spec == at = 1 /\\ [][ndJsonDeserialize("log")[at] = "ok" /\\ at' = at + 1]_at`;
    put("M.tla", `---- MODULE M ----\nEXTENDS Json, Naturals\nVARIABLE at\n${spec}\n====`);
    put("M.cfg", "SPECIFICATION Spec");
    put("log", '"ok"\n\n"<b>"');
    put("report.html", everystep(["check", "M.tla", "--format", "html"], { cwd }).stdout);
    const page = await opened.newPage();
    await visit(page, pathToFileURL(join(cwd, "report.html")).href);
    await expectVerdict(page).toContain("rejected at log:3");
    await expectText(page, ".rejection").toContain('is "<b>"');
  });

  it("shows the counterexample as text, and so does a link to its spec", async () => {
    const cwd = mkdtempSync(join(tmpdir(), "everystep-report-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const put = (name: string, text: string) => writeFileSync(join(cwd, name), text);
    put("M.tla", MODULE);
    put("M.cfg", "SPECIFICATION Spec INVARIANT Empty");
    put("log.json", '"</script><b id=mine>"');
    put("report.html", everystep(["check", "M.tla", "--env", "LOG=log.json", "--format", "html"], { cwd }).stdout);
    const page = await opened.newPage();
    const expectCounterexample = async () => {
      await expectVerdict(page).toMatch(/^Fails/);
      await expectText(page, ".result").toContain("Data: log.json");
      await expectState(page).toBe("State 1 of 1");
      await expectText(page, "main").toContain("</script><b id=mine>");
      expect(await page.locator("#mine").count()).toBe(0);
    };
    await visit(page, pathToFileURL(join(cwd, "report.html")).href);
    await expectCounterexample();
    const { spec } = JSON.parse((await page.locator("script#run").textContent()) ?? "");
    const packed = deflateRawSync(JSON.stringify({ spec })).toString("base64url");
    await visit(page, `${opened.address}explorer.html#1.${packed}`);
    await expectCounterexample();
  });
});
