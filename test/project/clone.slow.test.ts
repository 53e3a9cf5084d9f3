import { appendFileSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { needs, root } from "../support/command.js";
import { projectCopy, projectFiles, temporaryFolder } from "../support/files.js";
import { describePackage, engines, fromCache, npx, siteOf, succeed, version } from "./packed.js";

needs("explorer", "manual");

/** The lowest release of Node that the package promises. */
const releases = [`${/[\d.]+/.exec(engines.node)?.[0]}.0`];

const OUTPUTS = ["cli/main.js", "index.js", "index.d.ts", "site.html", "site/index.html", "site/manual/glossary.html"];

// On a busy machine, the build of the clone takes more than five minutes.
describe("a clone of the project, with the settings of Git for Windows", { timeout: 1_800_000 }, () => {
  const clone = temporaryFolder(afterAll);
  const executable = () => (statSync(join(clone, "dist/cli/main.js")).mode & 0o111) === 0o111;

  it("has the same bytes", (context) => {
    const origin = projectCopy();
    const settings = ["user.name=Test", "user.email=test@example.com", "commit.gpgsign=false", "gc.auto=0"];
    const git = (...args: string[]) =>
      succeed(context, origin, "git", ...settings.flatMap((each) => ["-c", each]), ...args);
    git("init");
    git("add", "--force", ".");
    git("commit", "--no-verify", "--message", "All files");
    git("clone", "--config", "core.autocrlf=true", ".", clone);
    const isSame = (path: string) => readFileSync(join(clone, path)).equals(readFileSync(join(root, path)));
    expect(projectFiles().filter((path) => !isSame(path))).toEqual([]);
  });

  it("installs and runs with CRLF in every text, and builds the same site as without", (context) => {
    for (const path of projectFiles().filter((each) => !/^test\/|\.(webp|png)$/.test(each)))
      writeFileSync(join(clone, path), readFileSync(join(clone, path), "utf8").replaceAll("\n", "\r\n"));
    succeed(context, clone, "npm", "ci", ...fromCache);
    expect(executable()).toBe(true);
    const [withCrlf, withLf] = [siteOf(clone), siteOf(root)];
    expect([...withLf].flatMap(([name, text]) => (withCrlf.get(name) === text ? [] : name))).toEqual([]);
    const timeOf = (path: string) => statSync(join(clone, "dist", path)).mtimeMs;
    const built = new Map(OUTPUTS.map((path) => [path, timeOf(path)]));
    const builtAgain = () => OUTPUTS.filter((path) => timeOf(path) !== built.get(path));
    expect(npx(context, clone, "--version")).toBe(`${version}\n`);
    // Yarn 1 builds a git dependency only with this script.
    succeed(context, clone, "npm", "run", "prepare");
    expect(builtAgain(), "after no change").toEqual([]);
    appendFileSync(join(clone, "docs/glossary.md"), "\r\nOne more sentence.\r\n");
    expect(npx(context, clone, "check", "specs/conformance/peterson.steps")).toContain("42");
    expect(builtAgain(), "by npx").toEqual([]);
    succeed(context, clone, "npm", "run", "prepare");
    expect(builtAgain(), "after a change").toEqual(["site/manual/glossary.html"]);
    expect(siteOf(clone).get(join("manual", "glossary.html"))).toContain("One more sentence.");
    expect(readdirSync(join(clone, "dist/site"))).toContain(".nojekyll");
    expect(executable()).toBe(true);
    expect(npx(context, clone, "--version")).toBe(`${version}\n`);
    expect(readdirSync(clone).filter((name) => name.startsWith(".build-"))).toEqual([]);
  });

  describePackage(clone, releases);
});
