import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { describe, expect, it } from "vitest";
import { builtCommand, root, run } from "../support/command.js";
import { projectFiles } from "../support/files.js";

const read = (path: string): string => readFileSync(join(root, path), "utf8");
const readProse = (path: string): string => read(path).replace(/^```.*?^```$/gms, "");

/** Returns the relative links of a page, with paths from the root of the package. */
function linksOf(page: string): { page: string; path: string; anchor: string | undefined }[] {
  return [...readProse(page).matchAll(/\]\((?![a-z]+:)([^)#\s]*)(?:#([^)]+))?\)/g)].map(([, path, anchor]) => ({
    page,
    path: path ? posix.join(posix.dirname(page), path).replace(/\/$/, "") : page,
    anchor,
  }));
}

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

  it("links only to files of the package", () => {
    const { stdout } = run("npm", ["pack", "--dry-run", "--json", "--ignore-scripts"], { cwd: root });
    const [packed]: [{ files: { path: string }[] }] = JSON.parse(stdout);
    const paths = packed.files.map(({ path }) => path);
    const links = paths.filter((path) => path.endsWith(".md")).flatMap(linksOf);
    expect(links.length).toBeGreaterThan(500);
    const dead = links.filter(({ path }) => !paths.some((file) => file === path || file.startsWith(`${path}/`)));
    expect(dead, "write these paths in backquotes, without a link").toEqual([]);
  });

  it("links only to headings that exist", () => {
    const links = pages.flatMap(linksOf).filter(({ anchor }) => anchor !== undefined);
    expect(links.length).toBeGreaterThan(50);
    expect(links.filter(({ path, anchor = "" }) => !anchorsOf(path).includes(anchor))).toEqual([]);
  });

  it("says on each page of the tutorial how to open its spec in the explorer", () => {
    const withSpecs = pages.filter((page) => page.startsWith("docs/tutorial/") && /^```steps/m.test(read(page)));
    expect(withSpecs.length).toBeGreaterThan(5);
    const hasInstruction = (page: string): boolean => {
      const [, file] = /everystep explore ([^\s`]+)/.exec(readProse(page)) ?? [];
      const isShown = file === "FILE" || read(page).includes(`\`\`\`steps ${file}\n`);
      return isShown && linksOf(page).some(({ path }) => path === "docs/explorer.md");
    };
    expect(withSpecs.filter((page) => !hasInstruction(page))).toEqual([]);
  });

  it("describes each spec in one line, except the bugs, which have their own page", () => {
    const specs = files.filter((path) => /^specs\/(?!bugs\/).*\.steps$/.test(path));
    const described = read("docs/specs.md").match(/specs\/\S+\.steps(?=\): \S)/g);
    expect(described?.toSorted()).toEqual(specs.toSorted());
  });

  it("has no command that writes into the folders of specs", () => {
    expect(pages.filter((page) => /^\$ .*> *(specs|examples|docs)\//m.test(read(page)))).toEqual([]);
  });

  it("has lecture plans whose commands run", () => {
    const commands = read("docs/teaching/README.md").match(/(?<=`npx everystep )[^`>]+/g) ?? [];
    expect(commands.length).toBeGreaterThan(10);
    for (const command of commands) {
      const { stdout } = run(process.execPath, [builtCommand(), ...command.trim().split(" ")], { cwd: root });
      expect(stdout, command).toMatch(/^(Holds|Fails|Inductive:|Not inductive:|<svg)/m);
    }
  });

  it("shows the state graph that the command draws", async () => {
    const command = [builtCommand(), "graph", "specs/teaching.steps", "--format", "svg"];
    const { stdout } = run(process.execPath, command, { cwd: root });
    await expect(stdout).toMatchFileSnapshot(join(root, "docs/teaching/state-graph.svg"));
  });

  it("shows the picture that the command in README draws", async () => {
    const command = /`npx everystep (.* --format svg)`/.exec(read("README.md"))?.[1]?.split(" ") ?? [];
    const { stdout } = run(process.execPath, [builtCommand(), ...command], { cwd: root });
    expect(stdout).toContain("traitor");
    await expect(stdout).toMatchFileSnapshot(join(root, "docs/generals.svg"));
  });

  it("has a README of at most 130 lines", () => {
    expect(read("README.md").trimEnd().split("\n").length).toBeLessThanOrEqual(130);
  });
});
