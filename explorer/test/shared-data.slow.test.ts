import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { everystep } from "../../test/support/command.js";
import { temporaryFolder } from "../../test/support/files.js";
import { readLink, usableLinkTo } from "../page/session/link.js";
import {
  axeViolations,
  chooseFromMenu,
  chromium,
  expectState,
  expectText,
  expectVerdict,
  openBrowser,
  poll,
  waitForOutcome,
} from "./open-browser.js";

const CONFIG = "SPECIFICATION Spec INVARIANT Inv";
const moduleOf = (invariant: string) => `---- MODULE M ----
EXTENDS Json, IOUtils, Naturals, Sequences
VARIABLE v
Spec == v = <<>> /\\ [][v' = <<IOEnv.LOG, JsonDeserialize(IOEnv.LOG).user>>]_v
Inv == ${invariant}
====`;

function specOf(invariant: string, log = '{"user": "Zoe"}') {
  const path = "C:\\people\\annabel\\log.json";
  const data = { files: [{ path, text: log }], strings: [], environment: { LOG: path, TOKEN: "PRIVATE" } };
  return {
    file: "M.tla",
    text: moduleOf(invariant),
    files: { "M.cfg": CONFIG },
    model: undefined,
    constants: {},
    data,
  };
}

const fragmentOf = (spec: object) => `#1.${deflateRawSync(JSON.stringify({ spec })).toString("base64url")}`;
const contentOf = async (link: string) => JSON.stringify(await readLink(new URL(link).hash));

it("there is no link that the page or a browser would refuse", async () => {
  const linkWith = (log: string) => usableLinkTo({ spec: specOf("TRUE", log) }, "https://example.org/");
  expect(await linkWith("1".repeat(2_900_000))).toBeDefined();
  expect(await linkWith("1".repeat(3_200_000))).toBeUndefined();
  expect(await linkWith(randomBytes(800_000).toString("hex"))).toBeUndefined();
  await expect(readLink(fragmentOf(specOf("TRUE", "1".repeat(3_200_000))))).rejects.toThrow("holds too much");
});

describe.skipIf(chromium === undefined)("sharing a module with data", () => {
  const site = openBrowser("/");
  const openLink = (link: string) => site.open(`explorer.html${new URL(link).hash}`);
  const MISSING = /no result.*shared without the data file \.{3}.log.json, and the variable LOG/;

  async function openFile(path: string): Promise<Page> {
    const page = await site.newPage();
    await page.goto(pathToFileURL(path).href);
    return page;
  }

  it("removes the folder and the unread variable of an earlier link, and can leave out the data", async () => {
    const permissions = ["clipboard-read", "clipboard-write"];
    const page = await site.open(`explorer.html${fragmentOf(specOf("v = <<>>"))}`, { permissions });
    const clipboard = () => page.evaluate<string>("navigator.clipboard.readText()");
    await waitForOutcome(page);
    await poll(() => contentOf(page.url())).not.toMatch(/annabel|TOKEN|PRIVATE/);
    await chooseFromMenu(page, "Copy link");
    await expectText(page, ".share .data").toMatch(/whole file \.{3}\\log.json.*variable LOG=\.{3}\\log.json$/);
    expect(await axeViolations(page)).toEqual([]);
    const whole = await clipboard();
    expect(await contentOf(whole)).not.toMatch(/annabel|TOKEN|PRIVATE/);
    await page.getByLabel("Include the data").uncheck();
    await poll(() => contentOf(page.url())).not.toContain("Zoe");
    expect(await clipboard()).toBe(page.url());

    const other = await openLink(whole);
    await waitForOutcome(other);
    await expectVerdict(other).toMatch(/^Fails/);
    await expectState(other).toBe("State 1 of 1");
    await expectText(await openLink(page.url()), ".verdict").toMatch(MISSING);
  });

  it("shows no verdict that differs because of a short path", async () => {
    const page = await site.open(`explorer.html${fragmentOf(specOf("Len(IOEnv.LOG) < 20"))}`);
    await expectVerdict(page).toMatch(/^Fails/);
    await poll(() => contentOf(page.url())).not.toContain("annabel");
    await expectText(await openLink(page.url()), ".verdict").toMatch(/no result.*fails for its sender/);
  });

  it.each(["INVARIANT", "POSTCONDITION"])("takes no variable as unset that was left out, in the %s", async (kind) => {
    const text = moduleOf('"LOG" \\notin DOMAIN IOEnv').replace(/Spec ==.*/, "Spec == v = 0 /\\ [][v' = v]_v");
    const files = { "M.cfg": `SPECIFICATION Spec ${kind} Inv` };
    const missingData = { files: [".../log.json"], variables: ["LOG"] };
    const spec = { file: "M.tla", text, files, missingData };
    await expectText(await site.open(`explorer.html${fragmentOf(spec)}`), ".verdict").toMatch(MISSING);
  });

  it("offers a page in place of a link that is too large, with and without the data", async () => {
    const cwd = temporaryFolder();
    writeFileSync(join(cwd, "M.tla"), moduleOf("v = <<>>"));
    writeFileSync(join(cwd, "M.cfg"), CONFIG);
    writeFileSync(join(cwd, "log.json"), `{"user": "Zoe-4711"}${" ".repeat(3_200_000)}`);
    const args = ["check", "M.tla", "--env", `LOG=${join(cwd, "log.json")}`, "--format", "html"];
    writeFileSync(join(cwd, "report.html"), everystep(args, { cwd }).stdout);
    const page = await openFile(join(cwd, "report.html"));
    await waitForOutcome(page);
    await expectState(page).toBe("State 1 of 1");
    await chooseFromMenu(page, "Copy link");
    await expectText(page, ".share .local").toMatch(/too large for a link.*Save as page, or leave out the data/);
    expect(await page.locator(".share").getByRole("button", { name: "Copy link" }).count()).toBe(0);
    const save = async (name: string): Promise<string> => {
      const download = page.waitForEvent("download");
      await page.getByRole("button", { name: "Save as page" }).click();
      await (await download).saveAs(join(cwd, name));
      return readFileSync(join(cwd, name), "utf8");
    };
    expect((await save("whole.html")).includes(basename(cwd))).toBe(false);
    await page.getByLabel("Include the data").uncheck();
    await expectText(page, ".share .local").toContain("would show your folders");
    expect(await page.getByLabel("Link", { exact: true }).count()).toBe(0);
    await page.getByLabel("Hosted explorer").fill(site.address);
    await poll(() => page.getByLabel("Link", { exact: true }).inputValue()).toContain(`${site.address}#1.`);
    expect((await save("bare.html")).includes("Zoe-4711")).toBe(false);
    await expectVerdict(await openFile(join(cwd, "whole.html"))).toMatch(/^Fails/);
    const bare = await openFile(join(cwd, "bare.html"));
    await expectText(bare, ".verdict").toMatch(MISSING);
  });
});
