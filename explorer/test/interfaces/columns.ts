import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { everystep, type Outcome, root } from "../../../test/support/command.js";
import { linkTo } from "../../page/session/link.js";
import { type Opened, poll, waitForVerdict } from "../open-browser.js";
import type { Row } from "./rows.js";

/* The interfaces of the comparison. All are those of the built package. */

/** `wrong` is a grade. `–` stands for an input that an interface cannot be given. */
export type Answer = "passes" | "fails" | "undecided" | "refused" | "wrong" | "–";

/** A row whose files are in a folder. */
export interface Input extends Row {
  readonly folder: string;
  readonly file: string;
  readonly text: string;
  readonly isTla: boolean;
  readonly opened: Opened;
}

export interface Column {
  readonly name: string;
  /** Only a `search` visits every state of the model. */
  readonly kind: "search" | "proof" | "runs";
  /** The files of the source through which it calls `decide`. */
  readonly hosts: readonly string[];
  answer(input: Input): Answer | Promise<Answer>;
}

const BY_STATUS: Readonly<Record<string, Answer>> = {
  ...{ 0: "passes", 1: "fails", 2: "refused", 3: "undecided" },
  ...{ holds: "passes", proved: "passes", "no violation found": "passes", right: "passes" },
  ...{ fails: "fails", wrong: "wrong", incomplete: "undecided", undecided: "undecided", unproved: "undecided" },
};

const answerOf = ({ status }: { readonly status: string | number | null }): Answer => present(BY_STATUS[`${status}`]);

function command({ folder, file, env }: Input, name: string, ...args: string[]): Outcome {
  return everystep([name, file, ...(env ? ["--env", env] : []), ...args], { cwd: folder });
}

function mutate(input: Input): Answer {
  const { status, stdout, stderr } = command(input, "mutate", "--workers", "1");
  if (status === 2) return stderr.includes("E0831") ? "fails" : "refused";
  if (stderr.includes("The original has no verdict")) return "undecided";
  // The first line of the report has each claim that does not hold in the original.
  return answerOf({ status: /^.* Safe \((\w+)\)/.exec(stdout)?.[1] ?? "holds" });
}

/** The spec is its own answer. */
function grade({ folder, file, text, isTla }: Input, isProof: boolean): Answer {
  if (isTla) return "–";
  const lab = isProof ? text.replace(/^model (.*) \{ holds /m, "// @prove\nmodel $1 { proved ") : text;
  writeFileSync(join(folder, "lab.steps"), `// @handout\n${lab.replace(/^run .*/m, "")}`);
  const { status, stdout } = everystep(["grade", "lab.steps", file, "--workers", "1"], { cwd: folder });
  return status === 2 ? "refused" : answerOf({ status: present(stdout.split(/\s+/)[2]) });
}

/** `mutate` takes a file with this mark for a lab. */
function withoutMark(input: Input): Input {
  if (input.isTla) return input;
  writeFileSync(join(input.folder, "plain.steps"), input.text.replace("// @answer\n", ""));
  return { ...input, file: "plain.steps" };
}

/** An algorithm with a single label has no action of that name. */
const stepOf = ({ text }: Input): string => (/--algorithm[^;]*; \{/.test(text) ? "Next" : "Step");

function conform(input: Input): Answer {
  writeFileSync(join(input.folder, "log"), JSON.stringify({ action: stepOf(input), state: { on: true } }));
  return answerOf(command(input, "conform", "log"));
}

function induct(input: Input): Answer {
  const sample = input.text.includes("inductive") ? ["--samples", "1000"] : [];
  return answerOf(command(input, "induct", "--claim", "Safe", ...sample));
}

/** The command with which the language server checks. */
function editor({ folder, file, env }: Input): Answer {
  if (env !== undefined) return "–";
  const options = ["--uri", `file://${folder}/${file}`, "--root", folder, "--workers", "1"];
  const report = JSON.parse(everystep(["editor-check", join(folder, file), ...options], { input: "{}" }).stdout);
  if (report.kind === "invalid") return "refused";
  return report.passed ? "passes" : answerOf(report.document);
}

interface Library {
  readonly main: typeof import("../../../src/index.js");
  readonly tla: typeof import("../../../src/features/assembly/tla/index.js");
  readonly node: typeof import("../../../src/node/index.js");
  readonly testing: typeof import("../../../src/node/conformance/index.js");
}

async function library(call: (library: Library) => Promise<{ readonly status: string }>): Promise<Answer> {
  const paths = ["index", "features/assembly/tla/index", "node/index", "node/conformance/index"];
  const [main, tla, node, testing] = await Promise.all(paths.map((path) => import(`${root}dist/${path}.js`)));
  try {
    return answerOf(await call({ main, tla, node, testing }));
  } catch (error) {
    if (error instanceof node.CallError || error instanceof node.SpecError) return "refused";
    // The model has no such step to replay.
    if (error instanceof RangeError) return "refused";
    if (error instanceof testing.ConformanceError) return "fails";
    if (error instanceof TypeError && error.message.startsWith("Undecided")) return "undecided";
    throw error;
  }
}

function compiled({ main, tla }: Library, { file: name, text, files, isTla }: Input): Outline {
  const fileOf = (path: string) => (path in files ? { name: path, text: present(files[path]) } : undefined);
  if (!isTla) return present(main.compile(text, { name, read: (path) => present(files[path]) }).model);
  const host = { read: (path: string) => files[path], write: () => false, environment: () => ({}) };
  const findModule = (module: string) => fileOf(`${module}.tla`);
  return present(tla.compileTla(text, { name, config: fileOf("M.cfg"), findModule, host }).model);
}

const ofText = (run: "check" | "simulate") => (input: Input) =>
  input.env ? "–" : library((each) => each.main[run](compiled(each, input)));

const ofFile = (run: "checkFile" | "proveFile") => (input: Input) =>
  library(
    async ({ node }) =>
      (
        await node[run](join(input.folder, input.file), {
          ...optionsOf(input),
          ...(run === "proveFile" && { claims: ["Safe"] }),
        })
      ).result,
  );

const optionsOf = ({ env }: Input) => (env ? { env: [env] } : {});

function testProgram(input: Input): Promise<Answer> {
  const hints = { Slip: "Slip", Tick: "now", cs: "cs:", cs_: "cs:" };
  const others = Object.entries(hints).flatMap(([name, hint]) => (input.text.includes(hint) ? name : []));
  const actions = {
    ...Object.fromEntries(others.map((name) => [name, () => {}])),
    [stepOf(input)](state: { on: boolean }) {
      state.on = !state.on;
    },
  };
  const driver = { start: () => ({ on: false }), actions, observe: (state: { on: boolean }) => ({ ...state }) };
  return library(async ({ testing }) => {
    await testing.testProgram(join(input.folder, input.file), driver, { ...optionsOf(input), replay: [stepOf(input)] });
    return { status: "holds" };
  });
}

const BY_HEADLINE: readonly (readonly [RegExp, Answer])[] = [
  [/^(Holds|Proved)/, "passes"],
  [/^(Fails|False|Your invariant is false|The algorithm runs into an error)/, "fails"],
  [/^(Incomplete|Undecided|Not inductive|True.* but not inductive|Safe needs)/, "undecided"],
  [/^(No invariant to prove|The prover cannot take|The spec has)/, "refused"],
];

async function page({ opened, file, text, files, env }: Input, isProof: boolean): Promise<Answer> {
  const { [file]: _, ...others } = files;
  const data = "n.json" in files ? { files: [{ path: "n.json", text: files["n.json"] }], strings: [] } : undefined;
  if (env !== undefined) return "–";
  const spec = { file, text: text.replace("// @answer\n", ""), files: others, model: undefined, constants: {}, data };
  const tab = await opened.open(new URL(await linkTo({ spec }, opened.address)).hash);
  await waitForVerdict(tab);
  if (isProof) await tab.keyboard.press("i");
  const place = isProof ? ".proof .verdict:not(.running) strong" : ".verdict:not(.running) strong";
  await poll(() => tab.locator(place).count()).toBeGreaterThan(0);
  const headline = (await tab.locator(place).first().textContent()) ?? "";
  const found = BY_HEADLINE.find(([pattern]) => pattern.test(headline));
  if (found === undefined) throw new Error(`an unknown headline: ${headline}`);
  return found[1];
}

const ofCommand =
  (name: string, ...args: string[]) =>
  (input: Input) =>
    answerOf(command(input, name, ...args));

const ofSteps = (answer: Column["answer"]) => (input: Input) => (input.isTla ? "–" : answer(input));

export const COLUMNS: readonly Column[] = [
  { name: "check", kind: "search", hosts: ["src/node/file-check.ts"], answer: ofCommand("check", "--workers", "1") },
  { name: "test", kind: "search", hosts: ["src/cli/test.ts"], answer: ofCommand("test", "--workers", "1") },
  { name: "checkFile", kind: "search", hosts: [], answer: ofFile("checkFile") },
  { name: "library", kind: "search", hosts: ["src/library.ts"], answer: ofText("check") },
  { name: "page", kind: "search", hosts: ["explorer/worker/decide-spec.ts"], answer: (input) => page(input, false) },
  { name: "editor", kind: "search", hosts: ["src/cli/lsp/check.ts"], answer: editor },
  {
    name: "grade",
    kind: "search",
    hosts: ["src/tools/lab/check-quickly.ts", "src/tools/lab/grade.ts"],
    answer: (input) => grade(input, false),
  },
  {
    name: "mutate",
    kind: "search",
    hosts: ["src/tools/mutate/budget.ts", "src/tools/mutate/subject.ts", "src/tools/mutate/tla-subject.ts"],
    answer: (input) => mutate(withoutMark(input)),
  },
  {
    name: "prove",
    kind: "proof",
    hosts: ["src/node/prove-versions.ts"],
    answer: ofCommand("prove", "--claim", "Safe"),
  },
  { name: "proveFile", kind: "proof", hosts: [], answer: ofFile("proveFile") },
  { name: "page proof", kind: "proof", hosts: ["explorer/worker/proof.ts"], answer: (input) => page(input, true) },
  { name: "grade proof", kind: "proof", hosts: ["src/tools/lab/run-proof.ts"], answer: (input) => grade(input, true) },
  { name: "induct", kind: "proof", hosts: ["src/cli/induct.ts"], answer: ofSteps(induct) },
  { name: "simulate", kind: "runs", hosts: ["src/cli/simulate.ts"], answer: ofCommand("simulate", "--seed", "1") },
  { name: "library runs", kind: "runs", hosts: [], answer: ofText("simulate") },
  {
    name: "run",
    kind: "runs",
    hosts: ["src/cli/runs/follow-run.ts"],
    answer: ofSteps(ofCommand("check", "--run", "r")),
  },
  { name: "conform", kind: "runs", hosts: ["src/cli/conformance.ts"], answer: conform },
  { name: "testProgram", kind: "runs", hosts: ["src/node/conformance/test-program.ts"], answer: testProgram },
];
