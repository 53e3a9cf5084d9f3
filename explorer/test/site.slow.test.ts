import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { specLinksOf } from "../../website/manual/spec-links.js";
import { readLink } from "../page/session/link.js";
import { axeViolations, chromium, expectText, expectVerdict, openBrowser, poll } from "./open-browser.js";

/** Runs in the browser. Returns the anchors and the links of each file that the front page leads to. */
async function crawl(site: string) {
  const files: Record<string, { anchors: string[]; links: string[]; loads: string[] }> = {};
  const queue = new Set([`${site}index.html`]);
  for (const address of queue) {
    const response = await fetch(address);
    if (!response.ok) continue;
    const html = new DOMParser().parseFromString(address.endsWith(".html") ? await response.text() : "", "text/html");
    const addresses = (selector: string) =>
      [...html.querySelectorAll(selector)].map(
        (each) => new URL(each.getAttribute("href") ?? each.getAttribute("src") ?? "", address).href,
      );
    const [links, loads] = [addresses("a[href]"), addresses("link, [src]")];
    files[address] = { anchors: [...html.querySelectorAll("[id]")].map(({ id }) => id), links, loads };
    for (const link of [...links, ...loads]) if (link.startsWith(site)) queue.add(link.replace(/[?#].*/, ""));
  }
  return files;
}

async function opensSpec(fragment: string): Promise<boolean> {
  if (fragment.startsWith("1.")) return (await readLink(fragment)) !== undefined;
  if (fragment === "new" || fragment === "open") return true;
  const [path, query] = fragment.split("?");
  const text = readFileSync(new URL(`../../dist/site/${path}`, import.meta.url), "utf8");
  const model = new URLSearchParams(query).get("model");
  return model === null || new RegExp(`^model ${model}\\b`, "m").test(text);
}

describe.skipIf(chromium === undefined)("the site", () => {
  const site = openBrowser("/a/course/");
  const results = (page: Page) => page.getByRole("option");

  it("has the file, the anchor and the model of every link, and loads nothing from another host", async () => {
    // The parsed pages would inherit the policy of the manual. The other tests run with the policies.
    const files = await (await site.open("manual/index.html", { bypassCSP: true })).evaluate(crawl, site.address);
    const broken: Record<string, string> = {};
    for (const [from, { links, loads }] of Object.entries(files)) {
      for (const link of new Set([
        ...links.filter((link) => link.startsWith(new URL(site.address).origin)),
        ...loads,
      ])) {
        const [address = "", fragment] = link.split("#");
        const anchors = files[address]?.anchors;
        const isRight =
          fragment && address === `${site.address}explorer.html`
            ? await opensSpec(fragment)
            : anchors && (!fragment || anchors.includes(decodeURIComponent(fragment)));
        if (!isRight) broken[link.replace(site.address, "")] = `in ${from.replace(site.address, "")}`;
      }
    }
    expect(broken).toEqual({});
    for (const path of ["internals/symmetry.html", "project/CHANGELOG.html", "check.schema.json", "licences.txt"])
      expect(Object.keys(files)).toContain(`${site.address}manual/${path}`);
  });

  it.each(["light", "dark"] as const)("passes axe on each kind of page of the manual: %s", async (colorScheme) => {
    const page = await site.open("manual/index.html", { colorScheme });
    for (const name of ["tutorial/01-a-race", "performance", "errors/index", "index"]) {
      await page.goto(`${site.address}manual/${name}.html`);
      await page.evaluate(() => {
        for (const answer of document.querySelectorAll("details")) answer.open = true;
        // The other errors have the same form, and would take most of the time.
        if (document.querySelector("#E0103"))
          for (const each of document.querySelectorAll("#E0103 ~ *, .outline a:nth-of-type(n + 4)")) each.remove();
      });
      expect(await axeViolations(page), name).toEqual([]);
    }
    await page.getByRole("button", { name: "Search" }).click();
    await page.keyboard.insertText("fairness");
    await results(page).first().waitFor();
    expect(await axeViolations(page)).toEqual([]);
  });

  it("finds words, options and error codes, by keyboard", async () => {
    const page = await site.open("manual/tutorial/index.html");
    await page.keyboard.press("/");
    const input = page.getByRole("combobox");
    for (const [query, found] of Object.entries({ "--workers": "--workers", stutering: "stuttering", "~>": "~>" })) {
      await input.fill(query);
      await poll(async () => (await results(page).locator("mark").first().innerText()).toLowerCase()).toBe(found);
    }
    await input.fill("lasso");
    await expectText(page, "[aria-selected=true] small").toBe("Glossary");
    await input.fill("qqqqzzzz");
    await expectText(page, "[role=status]").toBe("No section has these words.");
    await input.fill("e0601");
    await expectText(page, "[aria-selected=true] strong").toBe("E0601: A model names an unknown claim");
    await input.fill("E060");
    const third = await results(page).nth(2).locator("strong").textContent();
    for (const key of ["ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp", "Enter"]) await page.keyboard.press(key);
    await expectText(page, "h2:target").toBe(third);
  });

  it.each([
    ["a quote", "tutorial/01-a-race", ".steps .open", /^Fails: NoLostUpdate/],
    ["a link with a model", "project/specs/index", 'a[href$="byzantine.steps?model=three"]', /^Fails: IC2/],
    ["a whole spec with an import", "language", '.bar:has-text("ballot.steps") .open', /^Holds/],
    ["a TLA+ module with its data", "tla", '.bar:has-text("LockLog.tla") .open', /^Fails: Mutex/],
    ["a TLA+ module with its configuration", "errors/index", "#W0301 ~ .tla .open", /^Holds/],
  ])("opens %s in the explorer", async (_, name, link, verdict) => {
    const page = await site.open(`manual/${name}.html`);
    await page.locator(link).first().click();
    await expectVerdict(page).toMatch(verdict);
  });

  it("opens an answer in the explorer, in the chosen theme", async () => {
    const page = await site.open("manual/tutorial/01-a-race.html");
    await page.getByRole("button", { name: "Light or dark" }).click();
    await page.locator("details:has(.diff) summary").first().click();
    await page.locator(".diff .open").first().click();
    await expectVerdict(page).toMatch(/^Holds/);
    expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
  });

  it("has its contents behind a button on a phone, and copies a command without its output", async () => {
    const options = { viewport: { width: 360, height: 700 }, permissions: ["clipboard-read", "clipboard-write"] };
    const page = await site.open("manual/index.html", options);
    await page.getByRole("button", { name: "Contents" }).click();
    await page.getByRole("navigation", { name: "Contents" }).getByRole("link", { name: "Command line" }).click();
    await page.waitForURL((url) => !url.pathname.endsWith("/manual/index.html"));
    await page.locator(".console button").first().click();
    await poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(
      "npx everystep test specs/conformance/peterson.steps",
    );
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  });
});

describe("the link of a block", () => {
  const lastLinkOf = (...blocks: string[]) => {
    const page = blocks.map((block) => `\`\`\`${block}\n\`\`\`\n`).join("");
    return readLink([...specLinksOf(page).values()].findLast(Boolean) ?? "");
  };

  it("has the changed text, its imports, and the model and constants of the next command", async () => {
    const link = await lastLinkOf(
      "steps b.steps\nspec Old",
      "steps b.steps\nspec B",
      'steps a.steps\nspec A\nimport "b.steps"',
      "diff a.steps c.steps\n-spec A\n+spec C",
      "console\n$ npx everystep check c.steps --model big --const N=3 --const 'S={1, 2}'",
    );
    const [text, files] = ['spec C\nimport "b.steps"\n', { "b.steps": "spec B\n" }];
    expect(link).toMatchObject({ spec: { text, files, model: "big", constants: { N: "3", S: "{1, 2}" } } });
  });

  it("of a configuration has its modules", async () => {
    const link = await lastLinkOf("tla B.tla\nb", "tla A.tla\nEXTENDS B", "cfg A.cfg\nINIT I");
    expect(link).toMatchObject({ spec: { file: "A.tla", files: { "B.tla": "b\n", "A.cfg": "INIT I\n" } } });
  });

  it.each(["pcal A.tla", "check A.tla --env LOG=a", "check A.tla\nerror E1440: the spec may not write"])(
    "is missing if the example needs a terminal: %s",
    async (command) => {
      expect(await lastLinkOf("tla A.tla\na", "cfg A.cfg\nINIT I", `console\n$ everystep ${command}`)).toBeUndefined();
    },
  );

  it("is missing for a part of a spec", async () => {
    expect(await lastLinkOf("steps\nvar n: 0..3 = 0")).toBeUndefined();
    expect(await lastLinkOf("steps answer.steps\nvar n: 0..3 = 0")).toBeUndefined();
  });
});
