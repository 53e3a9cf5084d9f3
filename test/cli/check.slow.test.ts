import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, preloading } from "../support/command.js";
import { COUNTING_CLOCK, PATIENT_SUPERVISOR, together } from "../support/command-clock.js";
import { violations } from "../support/schema.js";
import { bounded, folderWith, letters, light, long, race } from "./specs.js";

/** `check a.steps` in a folder with just that spec. */
function check(spec: string, ...args: string[]) {
  const cwd = folderWith({ "a.steps": spec });
  return { ...everystep(["check", "a.steps", ...args], { cwd }), cwd };
}

describe("check", () => {
  it("says how a trace becomes a run, unless it has a loop", () => {
    const spec = "spec S  var x: 0..2 = 0  action Up { x := (x + 1) mod 3 }";
    const { stdout, cwd } = check(`${spec}  invariant Low: x < 2`, "--out", "bug.run");
    expect(stdout).toContain("add `--out bug.run`. Then type `run` in `everystep step SPEC --from bug.run`.");
    const stepped = everystep(["step", "a.steps", "--from", "bug.run"], { cwd, input: "run\n" });
    expect(stepped.stdout).toContain("run walk {\n  Up\n  Up\n  fails Low\n}");
    expect(check(`${spec}  property Top: eventually x == 2`).stdout).not.toContain("--from bug.run");
  });

  it("exits with 2 and a hint for what the spec does not have", () => {
    const model = check(light, "--model", "tow");
    expect(model.status).toBe(2);
    expect(model.stderr).toMatch(/^error E0650: .*`tow`/);
    expect(model.stderr).toContain("two");
    const claim = check(light, "--claim", "Knwon");
    expect(claim.status).toBe(2);
    expect(claim.stderr).toBe(
      "error E0732: the spec has no claim `Knwon`\nhint: did you mean `Known`? it has `Known`, `Lit`, `deadlock`\n",
    );
    const constant = check(light, "--const", "Lmaps=3");
    expect(constant.status).toBe(2);
    expect(constant.stderr).toContain("`Lmaps`");
    expect(constant.stderr).toContain("--> --const:1:1");
  });

  it.each([
    ["--max-states", "0"],
    ["--max-depth", "1.5"],
    ["--time", "soon"],
    ["--format", "xml"],
    ["--unknown"],
    ["more"],
  ])("refuses %s %s as a usage error", (...args) => {
    const { status, stderr, stdout } = check(light, ...args);
    expect(status).toBe(2);
    expect(stdout).toBe("");
    expect(stderr).toMatch(/^error: /);
    expect(stderr).not.toContain("    at ");
  });

  it("shows what is wrong in a constant's value", () => {
    const { status, stderr } = check(light, "--const", "Lamps=(1");
    expect(status).toBe(2);
    expect(stderr).toContain(" --> --const:1:7\n  |\n1 | Lamps=(1\n  |       ^\n");
    expect(stderr).toContain(" --> --const:1:9\n  |\n1 | Lamps=(1\n  |         -\n");
    const type = check(light, "--const", "Lamps=true");
    expect(type.stderr).toContain(" --> --const:1:7\n  |\n1 | Lamps=true\n  |       ^^^^\n");
  });

  it("needs no model", () => {
    const { status, stdout } = check(light.replace(/^model.*\n/gm, ""), "--const", "Lamps=2");
    expect(status).toBe(0);
    expect(stdout.split("\n")[0]).toBe("Light with Lamps = 2");
  });

  it("says as JSON what is wrong with a spec", () => {
    const { status, stdout, stderr } = check("spec Light\nvar on: bool = maybe\ninvariant I: on\n", "--format", "json");
    expect(status).toBe(2);
    expect(stderr).toBe("");
    const document = JSON.parse(stdout);
    expect(document.format).toBe("everystep-diagnostics");
    expect(document.diagnostics[0].at.start).toEqual({ offset: 26, line: 2, column: 16 });
  });

  it.each([
    ["E0701", ["check", "nowhere.steps"]],
    ["E0701", ["trace", "nowhere.run"]],
    ["E0732", ["check", "a.steps", "--claim", "Nowhere"]],
    ["E0650", ["check", "a.steps", "--model", "nowhere"]],
    ["E0603", ["check", "a.steps", "--const", "Nowhere=1"]],
    ["E0730", ["induct", "a.steps", "--claim", "Off", "--const", "N"]],
    ["E0720", ["trace", "a.steps"]],
    ["E0734", ["check", "a.steps", "--workers", "many"]],
    ["E0734", ["check"]],
    ["E0734", ["induct", "a.steps", "--nowhere"]],
  ])("writes %s as one JSON document for %j", (code, args) => {
    const cwd = folderWith({ "a.steps": light });
    const { status, stdout } = everystep([...args, "--format", "json"], { cwd });
    const document = JSON.parse(stdout);
    expect(status).toBe(2);
    expect(violations("diagnostics", document)).toEqual([]);
    expect(document.diagnostics.map((diagnostic: { readonly code: string }) => diagnostic.code)).toEqual([code]);
    expect(everystep(args, { cwd }).stdout).toBe("");
  });

  it("goes on after a violation when asked", () => {
    const { status, stdout } = check(race, "--continue");
    expect(status).toBe(1);
    expect(stdout).not.toContain("so far");
    expect(stdout).toContain("✓ no deadlock   holds\n");
  });

  it.each([
    ["a.steps", long],
    ["A.tla", "---- MODULE A ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = n + 1\n===="],
  ])("puts the advice on an incomplete check of %s into its JSON", (name, spec) => {
    const cwd = folderWith({ [name]: spec, "A.cfg": "INIT Init NEXT Next" });
    const { status, stdout, stderr } = everystep(["check", name, "--max-states", "200", "--format", "json"], { cwd });
    const document = JSON.parse(stdout);
    expect([status, violations("check", document)]).toEqual([3, []]);
    expect(document.advice).toContainEqual(expect.stringMatching(/^Next: /));
    expect(stderr).toContain(document.advice.join("\n"));
  });

  it("shows with --profile where the time went", () => {
    for (const engine of ["generated", "reference"]) {
      const json = check(light, "--profile", "--engine", engine, "--format", "json");
      const document = JSON.parse(json.stdout);
      expect(violations("check", document)).toEqual([]);
      expect(document.profile.engine).toBe(engine);
      expect(document.profile.steps[0]).toMatchObject({ name: "Switch", tried: 2, taken: 2 });
      const text = check(light, "--profile", "--engine", engine);
      expect(text.stdout).toMatch(
        /\nHolds: .*\n\nProfile\n +[\d.]+ m?s {2}starting the program\n.*\n {2}Switch +2 +2/s,
      );
    }
    expect(check(race, "--profile", "--format", "mermaid").stderr).toContain("\nProfile\n");
    expect(check(light, "--format", "json").stdout).not.toContain("profile");
  });

  it("writes ITF and Mermaid of the first behaviour", () => {
    const itf = check(race, "--format", "itf");
    expect(itf.status).toBe(1);
    expect(itf.stderr).toMatch(/^Fails, as expected: Both\.\n/);
    const document = JSON.parse(itf.stdout);
    expect(document.vars).toEqual(["count", "P.at", "P.seen"]);
    expect(document.states).toHaveLength(5);
    expect(document.states[4].count).toEqual({ "#bigint": "1" });
    const mermaid = check(letters, "--format", "mermaid");
    expect(mermaid.status).toBe(1);
    expect(mermaid.stdout).toBe(`sequenceDiagram
    participant p1 as Michael
    participant p2 as John
    Note over p1: 1. Write(Michael) — reads<br/>road[John] = [], read[Michael]:<br/>0 → 1
    p1->>p2: Plan(1)
    Note over p2: 2. John reads letter 1 —<br/>read[John]: 0 → 1
    Note over p1,p2: Never fails
`);
    const nothing = check(
      bounded.replace("n < 5", "true or n < 5").replace("when n < 0", "when false").replace("n + 1", "1 - n"),
      "--format",
      "itf",
    );
    expect(nothing.stderr).toMatch(/^Holds: every reachable state was visited\.\n.*\nThere is no trace to show\.\n$/);
    expect(nothing.stdout).toBe("");
    expect(nothing.status).toBe(0);
  });

  it("warns of steps that are not atomic only when asked", () => {
    const both = race
      .replace("read:  seen := count", "read:  seen := count + twice")
      .replace("count := seen + 1", "count := seen + 1  reset: twice := 0")
      .replace("var count", "var twice: 0..2 = 0\nvar count");
    expect(check(both).stderr).toBe("");
    const { status, stderr } = check(both, "--warn", "atomicity");
    expect(status).toBe(1);
    expect(stderr).toMatch(/^warning W0110: one step from `read` makes several accesses of `count`, `twice`\n/);
    expect(stderr).toMatch(/\n1 warning\n$/);
  });

  it("has no colours when piped, and has them when forced", () => {
    const cwd = folderWith({ "a.steps": light });
    expect(everystep(["check", "a.steps"], { cwd, env: { NO_COLOR: "" } }).stdout).not.toContain("\u001b");
    expect(everystep(["check", "a.steps"], { cwd, env: { NO_COLOR: "", FORCE_COLOR: "1" } }).stdout).toContain(
      "\u001b[",
    );
    expect(everystep(["check", "a.steps"], { cwd, env: { NO_COLOR: "1", FORCE_COLOR: "1" } }).stdout).not.toContain(
      "\u001b",
    );
  });

  it("shows its progress without a terminal only on request", () => {
    // Time passes only when it is read, so a time slice ends between 2 s and four fifths of the limit.
    const noRepeats = preloading("supervisor", "globalThis.setInterval = () => setTimeout(() => {});");
    const env = together(COUNTING_CLOCK, PATIENT_SUPERVISOR, noRepeats);
    const options = { cwd: folderWith({ "a.steps": long }), env };
    const args = ["check", "a.steps", "--time", "3s", "--workers", "1"];
    expect(everystep(args, options).stderr).toBe("");
    expect(everystep([...args, "--progress"], options).stderr).toMatch(/^[\d,]+ states, depth \d+, 2\.\d\d s\n$/);
  });
});

describe("--out", () => {
  it("says when there is no such folder", () => {
    const { cwd, status, stdout, stderr } = check(light, "--out", "runs/a.run");
    expect(stdout).toBe("");
    expect(status).toBe(2);
    expect(stderr).toBe("error E0711: `runs/a.run` cannot be written: there is no folder `runs`\n");
    expect(existsSync(join(cwd, "runs"))).toBe(false);
    expect(check(light, "--out", ".").stderr).toContain("error E0702: `.` is a folder");
  });
});
