import { cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { filesIn, STAGES, type Stage } from "../../scripts/stages.mjs";
import { needs, root, run } from "../support/command.js";
import { projectCopy, temporaryFolder } from "../support/files.js";

needs(...(Object.keys(STAGES) as Stage[]));

const copy = projectCopy(afterAll);
// Other tests write and delete these files meanwhile.
const filter = (path: string): boolean => !/\.cache|shrunk/.test(path.slice(root.length));
for (const folder of ["dist", ".modules", "src/core/language/syntax/generated"])
  cpSync(join(root, folder), join(copy, folder), { recursive: true, filter });
symlinkSync(join(root, "node_modules"), join(copy, "node_modules"), "junction");

const node = (...args: string[]) => run(process.execPath, args, { cwd: copy });

/** Changes a file of the copy until the test ends. Undefined deletes it. */
function edit(name: string, change: (text: string) => string | undefined): void {
  const path = join(copy, name);
  const put = (text: string | undefined) =>
    text === undefined ? rmSync(path, { force: true }) : writeFileSync(path, text);
  const before = existsSync(path) ? readFileSync(path, "utf8") : undefined;
  put(change(before ?? ""));
  onTestFinished(() => put(before));
}

function outdated(): string {
  const script = `import { outdatedStages } from "./scripts/stages.mjs";
    console.log(outdatedStages().map(({ name }) => name).sort().join(" ") || "nothing")`;
  return node("--input-type=module", "--eval", script).stdout.trim();
}

describe("the build", () => {
  test.each([
    ["docs/language.md", "manual"],
    ["docs/tutorial/01-a-race.md", "manual"],
    ["docs/new-page.md", "manual"],
    ["specs/bakery.steps", "explorer manual"],
    ["explorer/theme.css", "explorer manual page"],
    ["src/cli/check.ts", "command declarations library modules"],
    ["src/check/liveness/scc.ts", "command declarations explorer library modules page"],
    ["src/node/saved-file-types.ts", "command declarations library modules validators"],
    ["scripts/trim.mjs", Object.keys(STAGES).sort().join(" ")],
    ["explorer/test/serve.ts", "nothing"],
  ])("after an edit of %s has to run: %s", (path, stages) => {
    edit(path, (text) => `${text}\n`);
    expect(outdated()).toBe(stages);
  });

  test("renews the menu if the tutorial names another example", () => {
    edit("docs/tutorial/01-a-race.md", (text) => `${text}\`examples/other.steps\`\n`);
    expect(outdated()).toBe("explorer manual");
  });

  test("replaces a deleted output", () => {
    edit("dist/features/assembly/check.js", () => undefined);
    expect(outdated()).toBe("library");
  });

  test("gives each file of dist/ to one stage", () => {
    const outputs = Object.values(STAGES).flatMap((stage) => stage.outputs());
    const files = filesIn("dist").filter((path) => !path.includes(".cache"));
    expect(outputs.filter((path) => path.startsWith("dist/")).sort()).toEqual(files);
  });

  test("counts the files that the manual links to among its inputs", () => {
    const stemOf = (path: string) => path.replace(/\..*/, "").replace(/README$/, "index");
    const linked = filesIn("dist/site/manual/project").map((path) => stemOf(path.replace(/.*?project\//, "")));
    expect(linked).toContain("CHANGELOG");
    expect(STAGES.manual.inputs().map(stemOf)).toEqual(expect.arrayContaining(linked));
  });

  test("refuses an unknown stage", () => {
    expect(node("scripts/build.mjs", "code")).toMatchObject({ status: 2, stderr: expect.stringContaining("command") });
  });
});

describe("npm run dev", () => {
  const dev = (...args: string[]) => node("scripts/dev.mjs", ...args);

  test("saves a run, and shows it as a page", () => {
    const saved = join(temporaryFolder(), "tickets.run");
    expect(dev("check", "examples/tla/Tickets.tla", "--out", saved).status).toBe(1);
    expect(dev("trace", saved, "--format", "html").stdout.slice(0, 15)).toBe("<!doctype html>");
  });

  test("starts the processes of a pool", () => {
    const spec = join(temporaryFolder(), "flip.steps");
    writeFileSync(spec, "spec Flip  var x: 0..2 = 0  action Flip { x := 1 - x }  invariant Low: x < 2");
    const args = ["mutate", spec, "--workers", "1"];
    const { status, stdout } = node("dist/cli/main.js", ...args);
    expect(stdout).toContain("x := 1 - x");
    expect(dev(...args)).toMatchObject({ status, stdout });
  });

  test("runs the edited source in the user's folder, and builds only the modules", () => {
    edit("src/cli/command.ts", (text) => `console.error("edited");\n${text}`);
    const outcome = run("npm", ["run", "-s", "dev", "--", "check", "bakery_bounded.steps"], {
      cwd: join(copy, "specs"),
    });
    expect(outcome).toEqual({ status: 0, stdout: expect.stringContaining("349 states"), stderr: "edited\n" });
    expect(outdated()).toBe("command declarations library");
  });

  test("names the place of a syntax error, and runs no old code", () => {
    edit("src/check/liveness/scc.ts", (text) => `const = 1;\n${text}`);
    expect(dev("--version")).toEqual({
      status: 1,
      stdout: "",
      stderr: expect.stringContaining("src/check/liveness/scc.ts:1"),
    });
  });

  test("keeps no module of a deleted source", () => {
    edit("src/cli/exit-status.ts", () => undefined);
    expect(dev("--version")).toEqual({ status: 1, stdout: "", stderr: expect.stringContaining("exit-status.js") });
  });
});

test("npm run coverage lists what did not run, also within a line", () => {
  const sign = "export function sign(x: number): number {\n  if (x < 0) return -1;\n  return 1;\n}\n";
  edit("src/check/liveness/sign.ts", () => sign);
  edit(
    "test/check/liveness/sign.test.ts",
    () => `import { test } from "vitest";
      import { sign } from "../../../src/check/liveness/sign.js";
      test("sign", () => void sign(1));`,
  );
  expect(node("scripts/coverage.mjs", "liveness/sign").stdout).toMatch(/ 0\.0 % +\d+ {2}src\/tla\/evaluate\/\n/);
  const listing = readFileSync(join(copy, "coverage/unexecuted.txt"), "utf8");
  expect(listing.match(/^src\/check\/liveness\/sign.*/gm)).toEqual(["src/check/liveness/sign.ts:2:14: return -1;"]);
});
