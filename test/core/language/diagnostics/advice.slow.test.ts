import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAst } from "vite";
import { describe, expect, test } from "vitest";
import { compareExpectations } from "../../../../src/check/expectations.js";
import { listRemarks } from "../../../../src/core/contracts/remark.js";
import { unknownRun } from "../../../../src/core/language/errors/runs.js";
import type { Model } from "../../../../src/core/language/model.js";
import { parseMistake } from "../../../../src/core/language/syntax/recovery/mistake-patterns.js";
import { CRASHES } from "../../../../src/core/language/syntax/recovery/mistake-tables/crashes.js";
import {
  BODIES,
  DECLARATIONS,
  NO_VALUES,
} from "../../../../src/core/language/syntax/recovery/mistake-tables/declarations.js";
import { PHRASES } from "../../../../src/core/language/syntax/recovery/mistake-tables/phrases.js";
import { SIGNS } from "../../../../src/core/language/syntax/recovery/mistake-tables/signs.js";
import { STATEMENTS } from "../../../../src/core/language/syntax/recovery/mistake-tables/statements.js";
import { TYPES, VARIANTS } from "../../../../src/core/language/syntax/recovery/mistake-tables/types.js";
import { WORDS } from "../../../../src/core/language/syntax/recovery/mistake-tables/words.js";
import { check } from "../../../../src/features/assembly/check.js";
import { steps } from "../../../../src/features/assembly/languages.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { memory } from "../../../../src/features/memory/doubt/doubt.js";
import { createStepper } from "../../../../src/tools/stepping/stepper.js";
import { root } from "../../../support/command.js";
import { projectFiles } from "../../../support/files.js";
import { runErrors } from "../../../support/run-errors.js";

/*
 * Following a hint works. A row of advice.txt is
 *
 *     wrong spec ¦ advice ¦ what the user writes
 *
 * - The wrong spec follows the declarations of `PRELUDE`. `? p` is the invariant `I`, `> statements` is an action that
 *   is taken once, and `↵` is a line break.
 * - The advice is a part of a message about this spec: a form in backquotes, or some words.
 * - The form replaces the text in `«…»`. If it has placeholders, the third field fills them in. If there are several
 *   `«…»`, that field has a text for each, separated by `‖`.
 *
 * - A row that begins with `1 ` has exactly one error.
 * - A spec that begins with `spec S`, or has the comment `// no prelude`, has no prelude.
 * - The comment `// --warn atomicity` turns that warning on.
 * - The comment `// --run NAME` asks for that run.
 * - The spec is `main.steps`. A line `// file NAME` begins another file.
 *
 * The result must compile, lose the message, meet its claims and assertions, and have no error in a step. Its runs
 * must fit.
 */

const PRELUDE = `spec Advice
const N = 2
type Id = 1..2
type Node = symmetric 2
type Colour = red | green
type Msg = Ask(at: 0..3) | Ok
var n: 0..9 = 1
var m: 0..9 = 2
var ok: bool = true
var s: set of 0..9 = {1, 2}
var q: seq of 0..9 max 4 = [2, 2, 1]
var f: Id -> 0..9 = [id in Id: 2]
var w: Node -> 0..9 = [node in Node: 2]
var r: {at: 0..9} = {at: 1}
var msg: Msg = Ask(1)
channel c of 0..9 max 2
channel d: Id of 0..9 max 1
process P(i in Id) { var v: 0..9 = 0  cs: when false }
action Up(u in Id) { when false }
`;
const FILES: Readonly<Record<string, string>> = {
  "empty.steps": "spec Empty\n",
  "file.steps": "spec Abstract\nvar count: 0..9 = 1\n",
  "process.steps": "spec Three\nprocess P(i in 1..3) { cs: when false }\n",
  "single.steps": "spec Single\nprocess Q { go: when false }\n",
};

function specOf(row: string): string {
  const step = "\nvar ran: bool = false\nreachable Ran: ran\naction Step {\nwhen not ran\nran := true\n$1\n}";
  const text = row.replace(/(?:^| {2})> (.*)/, step).replace(/(?:^| {2})\? /, "\ninvariant I: ");
  return `${/^spec S |\/\/ no prelude/.test(row) ? "" : PRELUDE}${text.replaceAll("↵", "\n")}\n`;
}

/** Returns the mistakes in the runs, or else the reasons why they do not fit. */
async function failuresOfRuns(model: Model, asked: string | undefined): Promise<string[]> {
  const names = steps.runs?.declared(model).map(({ name }) => name) ?? [];
  const errors = asked === undefined || names.includes(asked) ? runErrors(model) : [unknownRun(asked, names)];
  if (errors.length > 0) return errors.map(({ message, hint }) => `${message}\n${hint ?? ""}`);
  const followed = await Promise.all(names.map((name) => createStepper(model).follow(name)));
  return followed
    .filter((each) => each.kind !== "fits")
    .map((each) => ("details" in each ? [each.message, ...each.details].join("\n") : each.kind));
}

/** Returns all that the user reads about a spec, and the part of it that says that something is wrong. */
async function messagesAbout(files: string): Promise<{ all: string[]; failures: string[] }> {
  const [text = "", ...others] = files.split("\n// file ");
  const read = (path: string): string => {
    const found = others.find((each) => each.startsWith(`${path}\n`))?.slice(path.length) ?? FILES[path];
    if (found === undefined) throw new Error("there is no such file");
    return found;
  };
  const chosen = text.includes("model one") ? { model: "one" } : {};
  const atomicity = text.includes("// --warn atomicity");
  const { model, diagnostics } = compile(text, { name: "main.steps", read, atomicity, ...chosen });
  const said = diagnostics.map(({ message, hint }) => `${message}\n${hint ?? ""}`);
  if (model === undefined) return { all: said, failures: said };
  const result = await check(model, { engine: "reference", continue: true });
  const failures = [
    ...(await failuresOfRuns(model, /\/\/ --run (\w+)/.exec(text)?.[1])),
    ...result.faults.map(({ fault }) => `${fault.message}\n${fault.hint ?? ""}`),
    ...result.claims.flatMap(({ kind, name, status }) =>
      kind === "deadlock" || /^(holds|not selected)/.test(status) ? [] : [`${name} ${status}`],
    ),
  ];
  const unmet = model.chosen ? compareExpectations(result, model.chosen).map(({ message }) => message ?? "") : [];
  const advice = [
    ...listRemarks("general", result).flatMap(
      ({ repair, code, message }) => repair?.advice ?? (code === "program reads a ghost" ? message : []),
    ),
    ...result.claims.flatMap(({ name, trace }) => (trace && memory.adviseOnViolation?.(model, name, trace)) ?? []),
  ];
  return {
    all: [...said, ...failures, ...listRemarks("finding", result).map(({ message }) => message), ...advice, ...unmet],
    failures,
  };
}

/** Returns a pattern for the texts that have these parts in this order. */
function patternOf(parts: readonly string[]): RegExp {
  return new RegExp(parts.map((part) => part.replace(/[^\w\s]/g, "\\$&")).join(".*"), "s");
}

const PLACEHOLDER = /\s*(?:…|\b(?:[A-Za-z]|label|formula|set|seq|element)\b)\s*/;

const rows = readFileSync(join(root, "test/core/language/diagnostics/advice.txt"), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("//"))
  .map((line) => {
    const [wrong = "", advice = "", written] = line.replace(/^1 /, "").split(/ ¦ ?/);
    const form = /^`([^`]+)`$/.exec(advice)?.[1];
    return { line, wrong, advice, form, written: written ?? form ?? "" };
  });

const read = new Map<string, Promise<string[]>>();

function messagesAboutWrong(wrong: string): Promise<string[]> {
  const messages = read.get(wrong) ?? messagesAbout(specOf(wrong.replace(/[«»]/g, ""))).then(({ all }) => all);
  read.set(wrong, messages);
  return messages;
}

describe("following the advice works", () => {
  test.each(rows.map((row) => [row.line, row] as const))("%s", async (line, { wrong, advice, form, written }) => {
    const messages = await messagesAboutWrong(wrong);
    const message = messages.findLast((each) => each.includes(advice));
    expect(message, messages.join("\n")).toBeDefined();
    if (line.startsWith("1 ")) expect(messages).toEqual([message]);
    if (form !== undefined) expect(written).toMatch(patternOf(form.split(PLACEHOLDER)));

    const texts = written.split("‖");
    const right = await messagesAbout(specOf(wrong.replace(/«.*?»/g, () => ` ${texts.shift()?.trim()} `)));
    expect(texts).toEqual([]);
    expect(right.failures, right.failures.join("\n")).toEqual([]);
    expect(right.all).not.toContain(message);
  });
});

/** The files whose messages are about the text of a spec. */
const SOURCES =
  /^src\/((core\/(language|model|interpreter)|features\/(advice|endless\/(bounded|stamps)|linearizable|memory|reduce|runs|time)|tools\/editor\/format)\/(?!.*mistake-|values\/|program\/|atomicity\/|doubt\/|half-ticks\/|real-time).*|check\/expectations|check\/report\/findings)\.ts$/;

/** The files of forms whose own tests follow their hints. */
const TESTED_ELSEWHERE =
  /recursi|import|modules|bit-operators|taken|maps|var-parameters|builtin-names|crashes\/repairs/;

/** Hints with code that have no row, by some of their words. */
const WITHOUT_ROW: readonly string[] = [
  // They suggest a command, or no form.
  "`everystep ",
  "with each `repeat` written out",
  "run the command on `",
  "save `MODULE Name`",
  "no reachable `goto",
  "`and` binds tighter",
  "`;` is optional",
  "a block ends with",
  "`match` and definitions",
  // Only a spec beyond a limit gets them.
  "into a `def`",
  "use `fold` over a set or a range",
  "to run statements for each element",
  "copies the code up to the next label",
  "a stretch of steps by `until`",
  // The tests of these forms follow them.
  "` before the first label",
  "with a label that no step reads",
  "write `…` before this statement",
  "` after the declaration of",
  "say which elements it can have",
  "declare a process for each value",
  "types cannot be united",
  "a recursive `def`",
  "for the empty map",
  "to copy the entries",
  "whose keys can be missing",
  "`import ",
  "`taken ",
  "`taken` needs",
  "the widest bound",
  "to shift ",
  "for a rendezvous",
  "must not end like this",
  "sent: when c[i]",
  "before each `send`",
  "for names, declare",
  "add an `include` of this file there",
  "an editor needs the spec of a part",
];

/** Returns the fixed parts of each string with code that is a hint by its place, or that says what to write. */
function hintsIn(node: unknown, isHint = false): string[][] {
  if (typeof node !== "object" || node === null) return [];
  const { type, key, id, value, quasis } = node as SyntaxNode;
  const parts = type === "Literal" ? [String(value)] : quasis?.map((quasi) => quasi.value.cooked);
  const text = parts?.join("") ?? "";
  if (parts !== undefined) return text.includes("`") && (isHint || /\b(write|add) `/.test(text)) ? [parts] : [];
  const isWithin = isHint || /(hints?|advice)$/i.test((key ?? id)?.name ?? "");
  return Object.values(node).flatMap((child) => hintsIn(child, isWithin));
}

interface SyntaxNode {
  readonly type?: string;
  readonly key?: { readonly name?: string };
  readonly id?: { readonly name?: string };
  readonly value?: unknown;
  readonly quasis?: readonly { readonly value: { readonly cooked: string } }[];
}

test("each hint with code has a row", async () => {
  const inSource = projectFiles()
    .filter((path) => SOURCES.test(path) && !TESTED_ELSEWHERE.test(path))
    .flatMap((path) => hintsIn(parseAst(readFileSync(join(root, path), "utf8"), { lang: "ts" })));
  // The tests of the tables apply `$ours`, the replacement of a row.
  const inTables = [BODIES, CRASHES, DECLARATIONS, NO_VALUES, PHRASES, SIGNS, STATEMENTS, TYPES, VARIANTS, WORDS]
    .flat()
    .flatMap((row) => parseMistake(row).hint ?? [])
    .filter((hint) => hint.includes("`") && !hint.includes("$ours"))
    .map((hint) => hint.split(/\$\w\|?/));
  expect(Math.min(inSource.length, inTables.length)).toBeGreaterThan(80);

  const followed = await Promise.all(
    rows.map(async ({ wrong, advice }) => (await messagesAboutWrong(wrong)).filter((each) => each.includes(advice))),
  );
  const messages = followed.flat();
  const missing = [...inSource, ...inTables]
    .filter((parts) => {
      const pattern = patternOf(parts);
      return !messages.some((message) => pattern.test(message));
    })
    .map((parts) => parts.join("…"));
  const untested = missing.filter((hint) => !WITHOUT_ROW.some((words) => hint.includes(words)));
  expect(untested, untested.join("\n")).toEqual([]);
});

test.each([
  "? Ask(n + 3) != Ok",
  "def asked(k: int) = Ask(k + 3)  > msg := asked(n)",
  "> msg := Ask(n + 3)",
  "def Raise { n += 9 }  > Raise",
  "procedure raise() { up: n += 9 }  process Q { go: raise() }",
])("a range error advises no `when`: %s", async (row) => {
  const said = (await messagesAbout(specOf(row))).failures.join("\n");
  expect(said).toContain("declare a wider range");
  expect(said).not.toContain("`when");
});
