import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { usePatientSupervisor } from "../support/command-clock.js";
import { bounded, climb, folderWith, light, race } from "./specs.js";

const commands = ["check", "test", "induct", "simulate", "layout", "fmt", "explain", "trace", "new"];

describe("help", () => {
  it("names every command", () => {
    const { status, stdout } = everystep(["--help", "--all"]);
    expect(status).toBe(0);
    for (const command of commands) expect(stdout).toMatch(new RegExp(`^  ${command} `, "m"));
    expect(stdout).toMatch(
      /reach\.\n\nWrite and check a spec:\n {2}new .*\n {2}check .*TLA\+.*\n {2}explore .*\n {2}test .*\n {2}mutate .*\n\n/,
    );
    expect(stdout).toContain("docs/tutorial/README.md");
    expect(stdout).toContain("\nExamples:\n");
    expect(stdout).toContain("Exit status: 0 ");
  });

  it.each(commands)("of %s has examples and exit statuses", (command) => {
    const { status, stdout, stderr } = everystep([command, "--help"]);
    expect(status).toBe(0);
    expect(stderr).toBe("");
    expect(stdout).toMatch(new RegExp(`\\nExamples:\\n( {2}\\$ everystep ${command}.*\\n)+`));
    expect(stdout).toContain("Exit status: 0 ");
  });

  it("groups the options of check, with those for clusters last", () => {
    const firsts = [...everystep(["check", "--help", "--all"]).stdout.matchAll(/^(\w.*):\n {2}(?:-\w, )?(--[\w-]+)/gm)];
    expect(firsts.map(([, heading, option]) => `${heading} ${option}`)).toEqual([
      "Options --claim",
      "Spec and model --model",
      "Output --full",
      "Limits --max-states",
      "Large models --reduce",
      "TLA+ --config",
      "Engine and resources --workers",
      "Checkpoints --checkpoint",
      "Clusters --cluster",
    ]);
  });

  it("is shown when no command is named, as a usage error", () => {
    const { status, stderr } = everystep([]);
    expect(status).toBe(2);
    expect(stderr).toContain("Usage: everystep");
  });

  it("suggests the command that was meant", () => {
    const { status, stderr } = everystep(["chekc", "a.steps"]);
    expect(status).toBe(2);
    expect(stderr).toContain("unknown command 'chekc'");
    expect(stderr).toContain("Did you mean check?");
  });

  it("suggests to check a spec that stands where a command should", () => {
    const { status, stderr } = everystep(["bakery.steps"]);
    expect(status).toBe(2);
    expect(stderr).toContain("unknown command 'bakery.steps'\n(Did you mean everystep check bakery.steps?)\n");
  });

  it("has a version", () => {
    const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
    expect(everystep(["--version"])).toEqual({ status: 0, stdout: `${version}\n`, stderr: "" });
  });
});

describe("test", () => {
  const run = (files: Record<string, string>, ...args: string[]) => {
    const cwd = folderWith(files);
    const { status, stdout, stderr } = everystep(["test", ...args], { cwd });
    return { cwd, status, stderr, stdout: stdout.replace(/, \d+ ms$/gm, ", TIME") };
  };

  it("runs every model of every spec, a line each", () => {
    const { status, stdout } = run({
      "specs/light.steps": light,
      "specs/deep/race.steps": race,
      "specs/notes.md": "x",
    });
    expect(stdout).toBe(`✓ specs/deep/race.steps small   13 states, TIME
✓ specs/light.steps one         2 states, TIME
✓ specs/light.steps two         4 states, TIME

3 passed
`);
    expect(status).toBe(0);
  });

  it("says that the bound of `memory` cut the search, unless the model expects that", () => {
    const spec = `spec S  var x: 0..1 = 0  process P { a: x := 1 - x  goto a }  invariant Low: x < 2
      model plain { memory tso }  model aware { memory tso  holds Low within memory }`;
    const { status, stdout } = run({ "a.steps": spec }, ".");
    expect([status, stdout.match(/The bound/g)?.length]).toEqual([0, 1]);
    expect(stdout).toMatch(/plain .*\n +The bound `memory tso max 6` cut off/);
  });

  it("says what came out instead", () => {
    const files = {
      "a.steps": light.replace("states 4", "states 5"),
      "b.steps": race.replace("fails Both in 4 steps", "holds Both"),
    };
    const { status, stdout } = run(files, ".");
    expect(stdout).toBe(`✓ a.steps one     2 states, TIME
✗ a.steps two     4 states, TIME
    expected \`states 5\`, but there are 4
✗ b.steps small   13 states, TIME
    expected \`holds Both\`, but it fails in 4 steps

1 passed, 2 failed
See: everystep check a.steps --model two --continue
`);
    expect(status).toBe(1);
  });

  it("holds a model to what it expects only within constraints", () => {
    expect(run({ "a.steps": bounded }, "a.steps").status).toBe(0);
    const { status, stdout } = run({ "a.steps": bounded.replace(" within Few", "") }, "a.steps");
    expect(status).toBe(1);
    expect(stdout).toContain("expected `holds Positive`, but it holds within Few only");
  });

  it("expects every claim to hold of a model without expectations", () => {
    const all = light.replace(/\{ holds.*\}/g, "{ }");
    expect(run({ "a.steps": all }, "a.steps").status).toBe(0);
    const { status, stdout } = run({ "a.steps": `${all}invariant Never: 0 == 1\n` }, "a.steps");
    expect(status).toBe(1);
    expect(stdout).toContain("expected `holds Never`, but it fails in 0 steps");
  });

  it("shows the warning of an idle prime once for all models", () => {
    const { status, stdout } = run({ "a.steps": `${light}step invariant Idle: 1' == 1\n` }, "a.steps");
    expect([status, stdout.match(/warning W0106/g)?.length]).toEqual([0, 1]);
  });

  it("lists the claims that no model checks", () => {
    const { status, stdout } = run({ "a.steps": `${light}invariant Never: 0 == 1\n` }, "a.steps");
    expect(status).toBe(0);
    expect(stdout).toMatch(/\n! a\.steps: no model checks Never\n\n2 passed\n/);
  });

  it("refuses specs without models, specs that are wrong, and goes on", () => {
    const { status, stdout } = run({
      "specs/a.steps": light.replace(/^model.*\n/gm, ""),
      "specs/c.steps": "spec C\nvar x: nothing = 1\ninvariant I: true\nmodel m { holds I }\n",
      "specs/d.steps": light,
    });
    expect(status).toBe(2);
    expect(stdout).toContain(
      "✗ specs/a.steps\n    error E0741: `specs/a.steps` has no model, so there is nothing to test\n",
    );
    expect(stdout).toMatch(/✗ specs\/c\.steps\n {4}error E02\d\d: /);
    expect(stdout).toMatch(/\n2 passed, 2 failed\n/);
  });

  it("runs every model in exactly one shard", () => {
    const wrong = "spec C\nvar x: nothing = 1\nmodel m { }\nmodel n { }\n";
    const files = { "a.steps": light, "b.steps": race, "c.steps": wrong, "d.steps": light };
    const shards = [1, 2, 3].map((part) => run(files, ".", "--shard", `${part}/3`, "--junit", "out.xml"));
    const names = shards.map(({ stdout }) => [...stdout.matchAll(/^[✓✗] (\S+(?: \w+)?)/gm)].map(([, name]) => name));
    expect(names).toEqual([
      ["a.steps one", "c.steps", "d.steps two"],
      ["a.steps two"],
      ["b.steps small", "d.steps one"],
    ]);
    const cases = shards.map(({ cwd }) => readFileSync(join(cwd, "out.xml"), "utf8").match(/<testcase /g)?.length);
    expect(cases).toEqual([3, 1, 2]);
    expect(shards.map(({ status }) => status)).toEqual([2, 0, 0]);
  });

  it.each(["0/4", "5/4", "2", "1/0", "a/b", "1/2/3", "-1/2"])("refuses the shard %s", (shard) => {
    const { status, stderr } = run({ "a.steps": light }, "a.steps", `--shard=${shard}`);
    expect([status, stderr]).toEqual([2, expect.stringContaining("such as 1/4")]);
  });

  it("refuses paths without specs", () => {
    const empty = run({ "specs/notes.md": "x" });
    expect([empty.status, empty.stderr.split("\n")[0]]).toEqual([2, "error E0740: there is no spec under `specs`"]);
    const missing = run({ "a.steps": light });
    expect([missing.status, missing.stderr]).toEqual([2, "error E0701: there is no file `specs`\n"]);
  });

  it("writes a JUnit file", () => {
    const { cwd } = run({ "a.steps": light.replace("states 4", "states 5") }, "a.steps", "--junit", "out.xml");
    const xml = readFileSync(join(cwd, "out.xml"), "utf8");
    expect(xml).toContain('<testsuite name="a.steps" file="a.steps" tests="2" failures="1" ');
    expect(xml).toContain('<failure message="expected `states 5`, but there are 4">');
  });
});

it("a check that is cut off takes random runs, and keeps its checkpoint and its saved run", () => {
  const cwd = folderWith({ "a.steps": readFileSync(join(root, "docs/large-models/queue.steps"), "utf8") });
  const call = (words: string) => everystep(words.split(" "), { cwd });
  const model = "-c Jobs=4 -c Workers=4 -c Bug=1 --claim NotBoth --max-states 110000";
  const { status, stdout } = call(`check a.steps ${model} --checkpoint a.saved --every 0.001s --out a.run`);
  const headline = "Fails: NotBoth. The trace is from a random run, and may not be the shortest.";
  expect([status, stdout]).toEqual([1, expect.stringContaining(headline)]);
  expect(call("trace a.run").stdout).toContain(headline);
  expect(call("check --resume a.saved").stdout).toContain(headline);
});

describe("simulate", () => {
  it("checks the named claims for a time, and lists those that it cannot check", () => {
    const cwd = folderWith({
      "a.steps": `spec Walk
        var n: 0..3 = 0
        action Up { n := (n + 1) mod 4 }
        invariant Zero: n == 0
        invariant Small: n < 4
        property Back: always eventually n == 0
        always possible Home: n == 0`,
    });
    const simulate = (flags: string) => everystep(["simulate", "a.steps", ...flags.split(" ")], { cwd });
    usePatientSupervisor();
    const timed = simulate("--claim Small --time 0.2s --workers 2 --seed 1");
    expect([timed.status, timed.stdout]).toEqual([0, expect.stringContaining("The time limit ended the simulation.")]);
    const listed = expect.stringMatching(/Not checked.*\n {2}always possible Home\n\n/);
    expect(simulate("--claim Home --seed 1")).toMatchObject({ status: 3, stdout: listed });
    expect(simulate("--claim Home --claim Small --seed 1")).toMatchObject({ status: 3, stdout: listed });
    const property = simulate("--claim Back --seed 1");
    expect([property.status, property.stdout]).toEqual([1, expect.stringContaining("Back fails by stopping after")]);
    expect(property.stdout).not.toContain("Not checked, because");
    expect(simulate("--claim Smal").status).toBe(2);
    expect(JSON.parse(simulate("--format json --seed 1").stdout)).toMatchObject({
      format: "everystep-simulate",
      claims: [{ name: "Zero", trace: { states: [{ values: { n: 0 } }, { values: { n: 1 } }] } }],
      // The runs for properties follow the others, so a violated invariant leaves them out.
      unchecked: [
        { kind: "property", name: "Back" },
        { kind: "always possible", name: "Home" },
      ],
    });
  });

  it("mixes its runs without a seed, and says how to repeat them", () => {
    const simulate = (...flags: string[]) =>
      everystep(["simulate", "specs/dijkstra.steps", "--steps", "9", ...flags], { cwd: root }).stdout;
    const first = simulate();
    const [, seed = ""] = /repeat it with --seed (\d+) --mix\./.exec(first) ?? [];
    expect(simulate("--seed", seed, "--mix")).toBe(first);
  });

  it("finds a violation in random behaviours, the same with the same seed", () => {
    const cwd = folderWith({ "a.steps": race });
    const once = everystep(["simulate", "a.steps", "--seed", "7"], { cwd });
    expect(once.status).toBe(1);
    expect(once.stdout).toContain("\nBoth fails after 4 steps:\n");
    expect(once.stdout).toContain("repeat it with --seed 7.\n");
    expect(everystep(["simulate", "a.steps", "--seed", "7"], { cwd }).stdout).toBe(once.stdout);
    expect(everystep(["simulate", "a.steps", "--seed", "7", "--engine", "reference"], { cwd }).stdout).toBe(
      once.stdout,
    );
  });

  it("shows each of a few behaviours when nothing failed", () => {
    const cwd = folderWith({ "a.steps": light });
    const { status, stdout } = everystep(["simulate", "a.steps", "--runs", "3", "--steps", "2", "--seed", "1"], {
      cwd,
    });
    expect(status).toBe(0);
    expect(stdout).toBe(`Light, model one with Lamps = 1

Trace 1 of 3:

  0  initial state: on = [1: false]
  1  Switch(1)
       on[1] := true
  2  Switch(1)
       on[1] := false

Trace 2 of 3:

  0  initial state: on = [1: false]
  1  Switch(1)
       on[1] := true
  2  Switch(1)
       on[1] := false

The last trace:

  0  initial state: on = [1: false]
  1  Switch(1)
       on[1] := true
  2  Switch(1)
       on[1] := false

No violation found. A simulation is not a proof: \`everystep check\` visits every state.
Lit: reached in 3 of 3 runs
3 runs of 6 steps in all (3 of full length); repeat it with --seed 1.
`);
  });

  it.each([
    ["--runs", "0"],
    ["--seed", "-1"],
    ["--steps", "many"],
  ])("refuses %s %s", (...args) => {
    const cwd = folderWith({ "a.steps": light });
    expect(everystep(["simulate", "a.steps", ...args], { cwd }).status).toBe(2);
  });
});

describe("fmt", () => {
  const crooked =
    "// first\nspec   Light\nvar on:bool=false // kept\naction Switch{on:=not on}\ninvariant I: on or not on\n";

  it("writes what differs, and then nothing", () => {
    const cwd = folderWith({ "a.steps": crooked });
    expect(everystep(["fmt", "--check", "a.steps"], { cwd })).toEqual({
      status: 1,
      stdout: "not formatted: a.steps\n1 file, 1 not formatted\n",
      stderr: "",
    });
    expect(readFileSync(join(cwd, "a.steps"), "utf8")).toBe(crooked);
    expect(everystep(["fmt", "."], { cwd }).stdout).toBe("formatted: a.steps\n1 file, 1 changed\n");
    const formatted = readFileSync(join(cwd, "a.steps"), "utf8");
    expect(formatted).toContain("// first\nspec Light\n");
    expect(formatted).toContain("// kept");
    expect(everystep(["fmt", "--check", "a.steps"], { cwd }).status).toBe(0);
    expect(everystep(["fmt", "a.steps"], { cwd }).stdout).toBe("1 file, 0 changed\n");
  });

  it("leaves a spec that is wrong as it is", () => {
    const cwd = folderWith({ "a.steps": "spec A\nvar\n", "b.steps": crooked });
    const { status, stderr } = everystep(["fmt", "."], { cwd });
    expect(status).toBe(2);
    expect(stderr).toContain("a.steps:");
    expect(readFileSync(join(cwd, "a.steps"), "utf8")).toBe("spec A\nvar\n");
    expect(readFileSync(join(cwd, "b.steps"), "utf8")).not.toBe(crooked);
  });

  it("mends a pasted spec, and leaves one with other errors as it is", () => {
    const pasted = "```steps\nspec A\n\nvar x: 0…2 = 0\n\ninvariant I: x ≤ 2 ∧ x ≠ 3\n```\n";
    const wrong = pasted.replace("∧", "% 3 ∧");
    const cwd = folderWith({ "a.steps": pasted, "b.steps": wrong });
    expect(everystep(["check", "a.steps"], { cwd }).stderr).toContain("`everystep fmt FILE`");
    expect(everystep(["fmt", "--check", "a.steps"], { cwd }).status).toBe(1);
    const { status, stderr } = everystep(["fmt", "."], { cwd });
    expect(status).toBe(2);
    expect(stderr).toContain("write `mod`, not `%`\n --> b.steps:6:20\n");
    expect(stderr).toContain("\n1 error\n");
    expect(readFileSync(join(cwd, "a.steps"), "utf8")).toBe(
      "spec A\n\nvar x: 0..2 = 0\n\ninvariant I: x <= 2 and x != 3\n",
    );
    expect(readFileSync(join(cwd, "b.steps"), "utf8")).toBe(wrong);
  });

  it("goes on after a file that cannot be read", () => {
    const cwd = folderWith({ "a.steps": "", "b.steps": "spec B\nvar x:bool=true\ninvariant I: x\n" });
    const { status, stdout, stderr } = everystep(["fmt", "."], { cwd });
    expect(stderr).toContain("error E0706");
    expect(stdout).toBe("formatted: b.steps\n2 files, 1 changed\n");
    expect(status).toBe(2);
  });
});

describe("explain", () => {
  it("prints the page of an error", () => {
    const { status, stdout } = everystep(["explain", "e0701"]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^# E0701/);
  });

  it("lists all", () => {
    const { status, stdout } = everystep(["explain"]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^E0701: /m);
  });

  it("suggests the one that was meant, and looks nowhere else", () => {
    const { status, stderr } = everystep(["explain", "E07001"]);
    expect(status).toBe(2);
    expect(stderr).toContain("error E0733: there is no error `E07001`\nhint: did you mean `E0701`?");
    expect(everystep(["explain", "../../README"]).stderr).toContain("error E0733: ");
  });
});

describe("new", () => {
  it("writes a spec that holds, is formatted and has no findings", () => {
    const cwd = folderWith({});
    expect(everystep(["new", "First"], { cwd })).toEqual({
      status: 0,
      stdout: "Wrote First.steps. Check it with: everystep check First.steps\n",
      stderr: "",
    });
    const checked = everystep(["check", "First.steps", "--strict"], { cwd });
    expect([checked.status, checked.stderr]).toEqual([0, ""]);
    expect(checked.stdout).not.toContain("Findings");
    expect(everystep(["test", "First.steps"], { cwd }).status).toBe(0);
    expect(everystep(["fmt", "--check", "First.steps"], { cwd }).stdout).toBe("1 file, 0 not formatted\n");
  });

  it("teaches a break that fails", () => {
    const cwd = folderWith({});
    everystep(["new", "First"], { cwd });
    const path = join(cwd, "First.steps");
    writeFileSync(path, readFileSync(path, "utf8").replace("            locked := true", "  take:     locked := true"));
    expect(everystep(["check", "First.steps"], { cwd }).stdout).toContain("\nExclusion fails after 6 steps:\n");
  });

  it("overwrites nothing", () => {
    const cwd = folderWith({ "First.steps": "mine" });
    const { status, stderr } = everystep(["new", "First"], { cwd });
    expect(status).toBe(2);
    expect(stderr).toContain("error E0712: `First.steps` already exists");
    expect(readFileSync(join(cwd, "First.steps"), "utf8")).toBe("mine");
  });

  it.each(["2nd", "a b", "../up", "forall", "", "ä", "-x"])("refuses the name %j", (name) => {
    const cwd = folderWith({});
    const { status, stderr } = everystep(["new", "--", name], { cwd });
    expect(status).toBe(2);
    expect(stderr).toMatch(/^error E0713: /);
    expect(existsSync(join(cwd, `${name}.steps`))).toBe(false);
  });
});

describe("a bug of Everystep", () => {
  it("shows its stack, asks to be reported and exits with 4", () => {
    const cwd = folderWith({ "a.steps": light });
    const broken = "--import=data:text/javascript,Object.fromEntries=()=>{throw%20new%20Error('broken')}";
    const { status, stderr } = everystep(["check", "a.steps"], { cwd, env: { NODE_OPTIONS: broken } });
    expect(status).toBe(4);
    expect(stderr).toMatch(/^Error: broken\n {4}at /);
    expect(stderr).toContain("\nThis is a bug of everystep, not of your spec. Please report it");
  });
});

describe("induct", () => {
  it("shows how many type-correct states there are before it begins, where that is asked for", () => {
    const cwd = folderWith({ "climb.steps": climb.replace("height := height", "when height < 2  height := height") });
    const { status, stdout, stderr } = everystep(["induct", "climb.steps", "--claim", "Low", "--progress"], { cwd });
    expect(status).toBe(0);
    expect(stderr).toMatch(/^4 type-correct states\n/);
    expect(stdout).toContain("\nBase case\n");
  });
});
