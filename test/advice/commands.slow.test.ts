import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { quoteForShell } from "../../src/base/advised-command.js";
import { builtCommand, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

/* Pastes each kind of advised command into a shell. The specs have their bug only with the user's options. */

function shellWith(files: Readonly<Record<string, string>>) {
  const cwd = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const env = { NODE: process.execPath, MAIN: builtCommand() };
  return (line: string) => {
    const script = `everystep() { "$NODE" "$MAIN" "$@"; }; ${line}`;
    const { status, stdout, stderr } = run("sh", ["-c", script], { cwd, env });
    // JSON has the advice too, with escapes.
    const report = stdout.startsWith("{") ? (JSON.parse(stdout).advice ?? []).join("\n") : stdout;
    const text = report + stderr;
    const advised = [...text.matchAll(/`(everystep \w+ [^`]+)`|(?:See|search): (everystep .+)|mean (everystep .+)\?/g)];
    return { status, stdout, text, commands: advised.map(([, ...groups]) => groups.join("")) };
  };
}

const tla = (name: string, text: string) => `---- MODULE ${name} ----\n${text}\n====\n`;

/** The members of a JSON report that say which model has run. */
function modelIn({ stdout }: { readonly stdout: string }): object {
  const { spec, model, constants, dataFiles } = JSON.parse(stdout);
  return { spec, model, constants, dataFiles };
}

const HALL = `spec Hall
const N = 6
const Hasty = false
var inside: set of 1..N = {}
var seen: 0..N = 0
done when true
process P(p in 1..N) { test: when Hasty or seen < 9  enter: inside := inside union {p}  count: seen += 1 }
action Never { when seen > N }
invariant Room: size(inside) <= N
property Full: eventually seen >= 0
model plain {}
model other with Hasty = true { }
`;

describe("after a cut-off", () => {
  const name = `-it's $HOME "é".steps`;
  const kept = "--continue --no-symmetry --no-deadlock --strict --memory 900m --no-spill --workers 1";
  const first = `everystep check ${quoteForShell(`./${name}`)} -m other -cHasty=false ${kept}`;

  it("each command keeps all options but limits and files, and runs the same model", () => {
    const shell = shellWith({ [name]: HALL });
    const cut = shell(`${first} --max-states 50 --out a.run --checkpoint a.saved --every 5m --format json`);
    const checks = cut.commands.filter((each) => /^everystep check (?!--resume)/.test(each));
    expect(checks.length).toBeGreaterThan(1);
    for (const command of checks) {
      for (const option of kept.split(/ (?=--)/)) expect(command).toContain(option);
      expect(command).not.toMatch(/--(max-states|out|checkpoint|every|format)/);
      const again = shell(`${command.replace(" --const N=3", "")} --max-states 50 --format json`);
      expect(modelIn(again)).toEqual(modelIn(cut));
    }
    // `Never` is a finding.
    expect(shell(`${checks[0]}`).status).toBe(1);
  });

  it("a resumed check advises what the first one did", () => {
    const shell = shellWith({ [name]: HALL });
    const cut = shell(`${first} -c N=20 --time 1s --checkpoint 'a b.saved'`);
    const resume = "everystep check --resume 'a b.saved' --strict --memory 900m --no-spill";
    expect(cut.commands.at(-1)).toBe(resume);
    const smaller = (commands: readonly string[]) => commands.filter((each) => each.includes("--const N=3"));
    expect(smaller(cut.commands)).toHaveLength(1);
    expect(smaller(shell(`${resume} --workers 1 --time 1s`).commands)).toEqual(smaller(cut.commands));
  });

  it("random runs keep the variables and folders of TLA+, and no proof is advised for them", () => {
    const shell = shellWith({
      "specs/Env.tla": tla(
        "Env",
        `EXTENDS Naturals, IOUtils, Json, Extra
VARIABLES x, y
Init == x = 0 /\\ y = 0
Next == (x' = x + One /\\ y' = y) \\/ (y' = y + 1 /\\ x' = x)
Low == IOEnv.MODE = "very strict" => x + y < JsonDeserialize("data/limit.json")`,
      ),
      "specs/Env.cfg": "INIT Init NEXT Next INVARIANT Low",
      "my lib/Extra.tla": tla("Extra", "One == 1"),
      "data/limit.json": "60",
    });
    const options = "--env 'MODE=very strict' --allow-read data --library 'my lib'";
    const { commands } = shell(`everystep check specs/Env.tla ${options} --max-states 100`);
    expect(commands).toEqual([expect.stringMatching(/^everystep simulate/)]);
    expect(shell(`${commands[0]}`).text).toContain("Fails: Low");
  });

  it("a smaller model keeps the choice between an algorithm and its translation", () => {
    const text = `EXTENDS Naturals
CONSTANT N
(* --algorithm Stale { variable s = {}; { a: skip; } } *)
\\* BEGIN TRANSLATION
VARIABLE s
Init == s = {}
Next == \\E i \\in 1..N : s' = s \\cup {i}
\\* END TRANSLATION
Some == s # 1..N`;
    const config = "INIT Init NEXT Next INVARIANT Some CONSTANT N = 12";
    const shell = shellWith({ "Stale.tla": tla("Stale", text), "Stale.cfg": config });
    const [smaller] = shell("everystep check Stale.tla --pluscal file --max-states 20").commands;
    expect(smaller).toContain("--const N=3 --pluscal file");
    expect(shell(`${smaller}`).text).toContain("Fails: Some");
  });

  it.each([
    ["n >= 0", true],
    ["depth(n) >= 0", false],
  ])("a proof of `%s` is advised only if the prover takes it", (claim, isTaken) => {
    const shell = shellWith({
      "a.steps": `spec A  const Step = 1  var n: int = 0  action Up { n := 2 * n + Step }  action One { n += 1 }
def depth(k: int): int = if k <= 0 then 0 else 1 + depth(k div 2)
invariant I: ${claim}`,
    });
    const { commands } = shell("everystep check a.steps -c Step=2 --continue --no-deadlock --strict --max-states 200");
    const proofs = commands.filter((each) => each.startsWith("everystep prove"));
    expect(proofs).toEqual(isTaken ? ["everystep prove a.steps --const Step=2"] : []);
    if (isTaken) expect(shell(`${proofs[0]}`).status).toBe(0);
  });
});

describe("a hint", () => {
  const WRONG = `spec Wrong  const Top = 1  var n: 0..3 = 0  done when true
action Up { when n < Top  n += 1 }  invariant Low: n < 2`;
  const files = {
    "My Specs/a.steps": `${WRONG}\nmodel one { holds Low }\nmodel two with Top = 2 { holds Low }`,
    "tla/M.tla": tla(
      "M",
      "EXTENDS Naturals, Extra\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % Top\nLow == x < 2",
    ),
    "tla/Tested.cfg": "\\* @everystep module M\n\\* @everystep holds Low\nINIT Init NEXT Next INVARIANT Low",
    "tla/Proved.cfg": "\\* @everystep module M\n\\* @everystep proved Low\nINIT Init NEXT Next INVARIANT Low",
    "lib/Extra.tla": tla("Extra", "Top == 3"),
    "a b.steps": `spec Split  const Top = 1  var n: 0..3 = 0  done when true
process P { a: n := Top }  invariant Low: n < 2
model whole {}
model split { memory sequential }`,
    "a lab.steps": `${WRONG}\n// @answer\ninvariant Mine: n < 3\n\nmodel lab with Top = 2 { holds Low, Mine }`,
  };

  it.each([
    ["check 'My Specs' --strict --claim Low", "test 'My Specs' --strict"],
    ["'My Specs/a.steps' -c Top=2", "check 'My Specs/a.steps' -c Top=2"],
    ["test 'My Specs' --library lib --strict --time 1m", "check 'My Specs/a.steps' --model two --continue --strict"],
    ["test tla/Tested.cfg --library lib --root .", "check tla/Tested.cfg --continue --library lib"],
    ["test tla/Proved.cfg --library lib", "prove tla/Proved.cfg --claim Low --library lib"],
    ["mutate tla/Tested.cfg --library lib --max-states 99", "check tla/Tested.cfg --library lib"],
    ["prove 'a b.steps' --model split -c Top=2", "prove 'a b.steps' --model whole --const Top=2"],
    ["grade 'a lab.steps' --root .", "check 'a lab.steps' --model lab --continue --root ."],
  ])("of `everystep %s` leads to the bug", (given, advised) => {
    const shell = shellWith(files);
    const { commands, text } = shell(`everystep ${given}`);
    expect(commands, text).toEqual([`everystep ${advised}`]);
    expect(shell(`${commands[0]}`)).toMatchObject({ status: 1, text: expect.stringContaining("Low") });
  });

  it("names the option of Node that limits the heap", () => {
    const shell = shellWith({ "a.steps": HALL });
    const { text } = shell("export NODE_OPTIONS=--max-old-space-size=8; everystep check a.steps --workers 1");
    expect(text).toContain("`--max-old-space-size=8` in NODE_OPTIONS");
    expect(text).not.toContain("--workers");
  });
});

it.each([
  ["specs\\lock.steps", "specs\\lock.steps"],
  ["My Specs", '"My Specs"'],
  ['S={"a"}', '"S={\\"a\\"}"'],
])("quotes %s for Windows", (word, quoted) => {
  expect(quoteForShell(word, "win32")).toBe(quoted);
});
