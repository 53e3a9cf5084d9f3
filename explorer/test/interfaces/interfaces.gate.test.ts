import { describe, expect, it } from "vitest";
import { importedFiles, withoutComments, withoutTypeImports } from "../../../test/project/import-rules.js";
import { projectFiles } from "../../../test/support/files.js";
import { textOf } from "../../../test/support/models.js";
import { COLUMNS } from "./columns.js";
import { ANSWERS, compareInterfaces } from "./compare.js";
import { ROWS } from "./rows.js";

/* The gate tries one row in each interface, and keeps the table complete. The slow file has all rows. */

compareInterfaces(ROWS.filter(({ name }) => name === "steps: a prime without effect"));

const SOURCE = projectFiles().filter((path) => /^(src|explorer)\/.*\.tsx?$/.test(path) && !path.includes("/test/"));
const importersOf = (target: RegExp) =>
  SOURCE.filter((path) => importedFiles(path, textOf(path)).some((each) => target.test(each)));

describe("the table", () => {
  it("has each row and each column", () => {
    expect([...ANSWERS.keys()]).toEqual(ROWS.map(({ name }) => name));
    for (const answers of ANSWERS.values()) expect(Object.keys(answers)).toEqual(COLUMNS.map(({ name }) => name));
  });

  it.each(ROWS)("lets no interface pass wrongly, and all searches agree, for $name", ({ name, kind }) => {
    const answersOf = (...kinds: string[]) =>
      COLUMNS.filter((each) => kinds.includes(each.kind)).map((each) => ANSWERS.get(name)?.[each.name]);
    // A log can match a spec whose claim is false.
    const deciding = { right: [], false: ["search", "proof"], search: ["search"], text: ["search", "proof", "runs"] };
    expect(answersOf(...deciding[kind])).not.toContain("passes");
    if (kind === "right") expect(answersOf("search", "proof", "runs")).not.toContain("fails");
    const { check, test, checkFile, page } = ANSWERS.get(name) ?? {};
    expect([test, checkFile, page === "–" ? check : page]).toEqual([check, check, check]);
  });
});

describe("a host", () => {
  const callers = importersOf(/^src\/check\/decide\/(decide|plain-check)\.ts$/);

  it("has a column", () => {
    // The other one only refuses several values early.
    const hosts = callers.filter((path) => !path.startsWith("src/check/") && path !== "src/node/compile-file.ts");
    expect(COLUMNS.flatMap((each) => each.hosts).sort()).toEqual(hosts.sort());
  });

  it("starts a search only through `decide`", () => {
    const searches =
      /^src\/(features\/assembly\/(check|simulate-hangs)|check\/(check-claims|caveats)|node\/(check-within|prove-in-thread)|tools\/prove\/(prove|table\/proof-table))\.ts$/;
    const starts = (path: string) =>
      importedFiles(path, withoutTypeImports(textOf(path))).some((each) => searches.test(each));
    const hosts = SOURCE.filter((path) => /^(src\/(cli|node|tools\/(lab|mutate)|library)|explorer)/.test(path));
    expect(hosts.filter((path) => starts(path) && !callers.includes(path))).toEqual([
      // It has the statuses of TLC.
      "src/cli/tlc/search.ts",
      // These are the searches that hosts lend.
      "src/node/check-within.ts",
      "src/node/proof-thread.ts",
      // These find hints and notes for a grade that is decided.
      "src/tools/lab/hint.ts",
      "src/tools/lab/new-remarks.ts",
    ]);
  });
});

/** The causes that no input gives to all interfaces, with the test that has each. */
const ELSEWHERE: readonly (readonly [cause: string, test: string])[] = [
  ["src/check/decide/decide.ts", "test/check/decide/values.test.ts"],
  ["src/tla/combinations.ts", "test/check/decide/values.test.ts"],
];

it("each cause of an undecided verdict has a row", () => {
  const sitesIn = (path: string): string[] => {
    const text = withoutComments(textOf(path));
    const ofGaps = /\bGap\b|\bgap\b/.test(text) ? text.match(/\bcode: [^;]*?\breason\b[^;]*?\brepair\b/g) : undefined;
    const ofWarnings = text.match(/(?<!function )\basMisreading\(|\bconst misreading =/g);
    return [...(ofGaps ?? []), ...(ofWarnings ?? [])].map(() => path);
  };
  const covered = [...ROWS.flatMap(({ cause }) => cause ?? []), ...ELSEWHERE.map(([cause]) => cause)];
  expect(SOURCE.flatMap(sitesIn).sort()).toEqual(covered.sort());
  expect(projectFiles()).toEqual(expect.arrayContaining(ELSEWHERE.map(([, test]) => test)));
});
