import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it, onTestFinished } from "vitest";
import { offerDownloads } from "../../scripts/manual/downloads.mjs";
import { needs, root } from "../../test/support/command.js";
import { temporaryFolder } from "../../test/support/files.js";
import { writeFiles } from "../../test/support/imports.js";
import { axeViolations, chromium, openBrowser } from "./open-browser.js";
import { serve } from "./serve.js";

needs("explorer", "manual");

const PAGES = ["manual/install.html", "manual/editors.html"];
const CHECKSUMS = `ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  everystep-1.2.3.tgz
e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855  everystep-1.2.3.vsix
`;

const builtPage = (name: string): string => readFileSync(join(root, "dist/site", name), "utf8");

/** Serves the site with two small downloads, and returns its address. */
async function serveWithDownloads(path: string): Promise<string> {
  const folder = temporaryFolder();
  const files = {
    ...Object.fromEntries(PAGES.map((name) => [name, builtPage(name)])),
    "downloads/everystep-1.2.3.tgz": "abc",
    "downloads/everystep-1.2.3.vsix": "",
  };
  writeFiles(folder, files);
  offerDownloads(pathToFileURL(`${folder}/`), "1.2.3");
  const served = await serve(path);
  onTestFinished(() => void served.close());
  for (const name of [...Object.keys(files), "downloads/SHA256SUMS.txt"])
    served.replaced.set(name, readFileSync(join(folder, name)));
  return served.address;
}

it("the site of the package has no downloads, and offers none", () => {
  expect(readdirSync(join(root, "dist/site"))).not.toContain("downloads");
  for (const name of PAGES) expect(builtPage(name)).not.toContain("downloads/");
});

describe.skipIf(chromium === undefined)("a site with downloads", () => {
  const site = openBrowser("/");

  async function open(address: string) {
    const page = await site.newPage({ viewport: { width: 360, height: 800 } });
    await page.goto(address);
    return page;
  }

  it.each([
    ["/", "/"],
    ["/~ann/r&d%20(2)/", "/~ann/r%26d%20%282%29/"],
  ])("shows a command with its own address under %s", async (path, shown) => {
    const address = await serveWithDownloads(path);
    const page = await open(`${address}manual/install.html?a=b#pnpm`);
    const tarball = `${new URL(address).origin}${shown}downloads/everystep-1.2.3.tgz`;
    const blocks = await page.locator(".download pre").allTextContents();
    expect(blocks).toEqual([
      `npm install -D --allow-remote=root ${tarball}`,
      expect.stringMatching(/^sha256sum -c/),
      CHECKSUMS,
    ]);
  });

  it.each(PAGES)("has all that %s links to, and fits a phone", async (name) => {
    const address = await serveWithDownloads("/a/course/");
    const page = await open(address + name);
    const links = await page.evaluate<string[]>(`[...document.querySelectorAll("article a")].map(({ href }) => href)`);
    expect(links).toContain(`${address}downloads/everystep-1.2.3.vsix`);
    for (const link of links.filter((each) => each.startsWith(new URL(address).origin))) {
      const response = await fetch(link);
      const anchor = new URL(link).hash.slice(1);
      expect(response.status, link).toBe(200);
      expect(await response.text(), link).toContain(anchor && `id="${anchor}"`);
    }
    expect(await (await fetch(`${address}downloads/SHA256SUMS.txt`)).text()).toBe(CHECKSUMS);
    expect(await page.locator("article").textContent()).not.toContain("VERSION");
    expect(await page.evaluate("document.documentElement.scrollWidth <= innerWidth")).toBe(true);
    expect(await axeViolations(page)).toEqual([]);
  });
});
