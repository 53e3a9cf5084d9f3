import { execFileSync } from "node:child_process";
import { join, posix } from "node:path";
import { describe, expect, it } from "vitest";
import { picturesOf } from "../../scripts/manual/blocks.mjs";
import { declaredModels } from "../../src/core/language/syntax/declared-models.js";
import { declaredRuns } from "../../src/core/language/syntax/declared-runs.js";
import { placeOf, readContents } from "../../website/manual/contents.js";
import { root } from "../support/command.js";
import { projectFiles } from "../support/files.js";
import { linksOf, read, readProse } from "./pages.js";

const CHART = "docs/pictures/speed.svg";

/** Returns the anchors that GitHub gives to the headings of a page. */
function anchorsOf(page: string): string[] {
  const headings =
    readProse(page)
      .toLowerCase()
      .match(/(?<=^#+ ).*/gm) ?? [];
  return headings.map((heading) => heading.replace(/[^\p{L}\d _-]/gu, "").replaceAll(" ", "-"));
}

describe("the manual", () => {
  const files = projectFiles();
  const pages = files.filter((path) => /^(README|CHANGELOG|docs\/.*)\.md$/.test(path));

  it("links only to headings that exist", () => {
    const links = pages.flatMap(linksOf).filter(({ path, anchor }) => path.endsWith(".md") && anchor !== undefined);
    expect(links.length).toBeGreaterThan(50);
    expect(links.filter(({ path, anchor = "" }) => !anchorsOf(path).includes(anchor))).toEqual([]);
  });

  it("links only to models and runs that exist", () => {
    const links = pages.flatMap(linksOf).filter(({ path, anchor }) => path.endsWith(".steps") && anchor !== undefined);
    expect(links.length).toBeGreaterThan(20);
    const anchors = (path: string): string[] =>
      [
        ...declaredModels(read(path)).map((name) => `model=${name}`),
        ...declaredRuns(read(path)).map(({ name }) => `run=${name}`),
      ]
        .flatMap((anchor) => [
          anchor,
          `${anchor}&scene`,
          `${anchor}&scene=table`,
          `${anchor}&play`,
          `${anchor}&diagram`,
        ])
        .concat("scene", "play", "graph");
    // test/specs/lessons.slow.test.ts follows the links to proofs.
    const toModels = links.filter(({ anchor = "" }) => !/^proof(&|$)/.test(anchor));
    expect(
      toModels.filter(({ path, anchor = "" }) => !anchors(path).includes(anchor.replace(/&state=\d+$/, ""))),
    ).toEqual([]);
  });

  it("describes each spec in one line, except the bugs, which have their own page", () => {
    const specs = files.filter((path) => /^specs\/(?!bugs\/).*\.steps$/.test(path));
    const described = read("specs/README.md")
      .match(/[\w/]+\.steps(?=\): \S)/g)
      ?.map((path) => `specs/${path}`);
    expect(described?.toSorted()).toEqual(specs.toSorted());
  });

  it("has no command that writes into the folders of specs", () => {
    expect(pages.filter((page) => /^\$ .*> *(specs|examples|docs)\//m.test(read(page)))).toEqual([]);
  });

  it("lists each page in its contents, and begins each that teaches with a picture", () => {
    const chapters = linksOf("docs/tutorial/README.md").filter(({ path }) => path.startsWith("docs/tutorial/"));
    const listed = [...chapters, ...linksOf("docs/README.md")]
      .map(({ path }) => path)
      .filter((path) => path.endsWith(".md"));
    const own = pages.filter((page) => /^docs\/(?!errors\/|internals\/|teaching\/labs\/|README)/.test(page));
    expect(own.filter((page) => !listed.includes(page))).toEqual([]);
    // Readers of these two came for a command.
    const settingUp = ["docs/install.md", "docs/editors.md"];
    for (const page of settingUp) expect(read(page).split("\n", 12), page).toContain("```sh");
    const teaching = listed.slice(0, listed.indexOf("docs/language.md")).filter((page) => !settingUp.includes(page));
    expect(teaching.length).toBeGreaterThan(20);
    expect(teaching.filter((page) => !/^# .*\n\n(.*\n\n)?\[?!\[/.test(read(page)))).toEqual([]);
  });

  it("leads from the tutorial through its chapters to the first algorithm", () => {
    const chapters = pages.filter((page) => /^docs\/tutorial\/\d/.test(page)).sort();
    const addresses = chapters.map((page) => `tutorial/${posix.basename(page, ".md")}.html`);
    const next = ["tutorial/index.html", ...addresses].map((address) => placeOf(address, readContents()).next?.address);
    expect(next).toEqual([...addresses, "algorithms/dijkstra.html"]);
  });

  it("has at most 75,000 words", () => {
    const counted = pages.filter((page) => /^docs\/(?!errors\/|internals\/)/.test(page));
    expect(counted.flatMap((page) => read(page).match(/\S+/g) ?? []).length).toBeLessThanOrEqual(75_000);
  });

  it("sends a user into internals/ only for a design or an argument, and says so", () => {
    const isReference = (link: string): boolean =>
      !/^\[[^\]]*\b(design|argument|architecture|internals)\b[^\]]*\]/i.test(link);
    const referencesOf = (text: string): string[] =>
      (text.match(/(\[[^\]\n]*\]\()?[\w./]*\binternals\/[^\s)`"]*/g) ?? []).filter(isReference);
    expect(
      referencesOf("[the options](../internals/a.md#b), [its design](internals/a.md), docs/internals/c.md"),
    ).toEqual(["[the options](../internals/a.md#b", "docs/internals/c.md"]);
    const forUsers = [...pages, "specs/README.md", "skills/everystep/SKILL.md"].filter(
      (page) => !page.startsWith("docs/internals/"),
    );
    expect(forUsers.flatMap((page) => referencesOf(read(page)).map((link) => `${page}: ${link}`))).toEqual([]);
    const isPrinted = (line: string): boolean => line.includes("internals/") && !/^\s*(\/?\*|\/\/)/.test(line);
    const printing = files.filter((path) => /^src\/.*\.ts$/.test(path) && read(path).split("\n").some(isPrinted));
    expect(printing).toEqual([]);
  });

  it("has a skill of at most 1,200 words, whose name is that of its folder", () => {
    const skill = read("skills/everystep/SKILL.md");
    expect(skill).toMatch(/^---\nname: everystep\ndescription: [^:#\n]{1,1024}\n---\n/);
    expect(skill.match(/\S+/g)?.length).toBeLessThanOrEqual(1200);
  });

  it("says in its contents what each page is for", () => {
    const entries = read("docs/README.md").match(/^ *- .*/gm) ?? [];
    expect(entries.length).toBeGreaterThan(30);
    expect(entries.filter((entry) => !/\.md\): \S+ \S/.test(entry))).toEqual([]);
  });

  it("names old releases only in the changelog", () => {
    const [, previous = ""] = read("CHANGELOG.md").match(/(?<=^## 0\.)\d+/gm) ?? [];
    const releases = Array.from({ length: Number(previous) }, (_, at) => `0.${at + 1}.0`);
    expect(releases).toContain("0.12.0");
    const isRemark = (line: string): boolean =>
      /\b(earlier|older|old|previous) releases?\b/i.test(line) ||
      (line.match(/\d+(\.\d+)+/g) ?? []).some((version) => releases.includes(version));
    const remarks = pages
      .filter((page) => page !== "CHANGELOG.md")
      .flatMap((page) =>
        readProse(page)
          .split("\n")
          .filter(isRemark)
          .map((line) => `${page}: ${line}`),
      );
    expect(remarks).toEqual([]);
  });

  it("has a command for each SVG picture, and shows each picture", () => {
    const drawn = pages.flatMap((page) => picturesOf(read(page)).map(({ path }) => posix.join(page, "..", path)));
    const shown = pages.flatMap(linksOf).map(({ path }) => path);
    const pictures = files.filter((path) => /^docs\/.*\.(svg|png|webp)$/.test(path));
    const hasCommand = (path: string): boolean => path.endsWith(".svg") && path !== CHART;
    expect(pictures.filter((path) => !(hasCommand(path) ? drawn : shown).includes(path))).toEqual([]);
  });

  it("has the chart of its figures on speed", () => {
    const chart = execFileSync(process.execPath, [join(root, "bench/chart.mjs")], { encoding: "utf8" });
    expect(chart.trim()).toBe(read(CHART).trim());
    expect(chart).toMatch(/>Everystep<.*\n<rect .* width="[1-9]\d*"/);
  });

  it.each(["dijkstra", "bakery", "clocks", "generals"])("teaches %s with code, an exercise and a lecture", (name) => {
    const page = `docs/algorithms/${name}.md`;
    expect(read(page)).toMatch(/^```steps examples\/.*^## Exercise$.*<summary>Answer.*^```diff .*^```console$/ms);
    expect(linksOf("docs/teaching/README.md").map(({ path }) => path)).toContain(page);
  });

  it("shows changed lines, and no sed command", () => {
    expect(pages.filter((page) => /^\$ sed /m.test(read(page)))).toEqual([]);
  });
});
