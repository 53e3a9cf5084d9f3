import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";

/** Returns the exit status, and the outcome of each change by its description. */
function mutate(text: string, ...options: readonly string[]) {
  const file = join(temporaryFolder(), "m.steps");
  writeFileSync(file, text);
  const { status, stdout } = everystep(["mutate", file, "--format", "json", "--workers", "1", ...options]);
  const { mutants, unbroken }: { mutants: { description: string }[]; unbroken: unknown } = JSON.parse(stdout);
  return { status, unbroken, changes: Object.fromEntries(mutants.map((each) => [each.description, each])) };
}

const lot = (mark: string, model: string): string => `spec Lot
var cars: 0..3 in {0}
${mark}
def mayEnter = cars < 2
action Enter { when mayEnter  cars := cars + 1 }
action Leave { when cars == cars  cars := 0 }
invariant Fits: cars <= 2
${model}
`;

describe("everystep mutate", () => {
  it("keeps claims and errors apart, and ignores expected counts", () => {
    const { status, changes } = mutate(lot("", "model m { holds Fits  states 3 }"));
    expect(status).toBe(1);
    expect(changes["`<` to `<=`"]).toMatchObject({ line: 4, column: 21, by: { kind: "claim", name: "Fits" } });
    expect(changes["`+` to `-`"]).toMatchObject({ status: "noticed", by: { kind: "error" } });
    expect(changes["`==` to `!=`"]).toMatchObject({ status: "noticed", by: { kind: "deadlock" } });
    expect(changes["`2` to `1`"]).toMatchObject({ status: "unnoticed", effect: "fewer states", states: 2 });
    expect(changes["`==` to `<=`"]).toMatchObject({ status: "unnoticed", effect: "same counts" });
    expect(changes["`==` to `<=`"]).toMatchObject({ difference: { lost: 0, added: 0 } });
    expect(changes["drop `cars := 0`"]).toMatchObject({ effect: "same counts", difference: { lost: 2, added: 0 } });
  });

  it("tries no change of an endless spec, unless it has a constraint", () => {
    const text = "spec M\nvar n: int = 0\naction Add { n += 1 }\ninvariant Natural: n >= 0\n";
    const file = join(temporaryFolder(), "m.steps");
    writeFileSync(file, text);
    const stderr = expect.stringMatching(/`n` grow for ever.*\nhint: add a `constraint`/);
    expect(everystep(["mutate", file])).toMatchObject({ status: 3, stdout: "", stderr });
    const { changes } = mutate(`${text}constraint Few: n < 5`);
    expect(Object.values(changes)).toContainEqual(expect.objectContaining({ status: "noticed" }));
  });

  it("notices an expected failure that disappears", () => {
    const { status, changes } = mutate(`spec M
      var on: bool in {false}
      action Set { on := true }
      invariant Off: not on
      reachable Dark: not on
      model m { fails Off  holds Dark }`);
    expect(changes["drop `on := true`"]).toMatchObject({ by: { message: "Off holds" } });
    expect(status).toBe(0);
  });

  it("names the claims that no change breaks, but none that another failure hides", () => {
    const text = `spec M
      var n: 0..5 in {0}
      action Add { when n < 2  n := n + 1 }
      invariant First: n <= 2
      invariant Hidden: n != 5
      invariant Empty: n < 9`;
    expect(mutate(text, "--no-deadlock").unbroken).toEqual([{ name: "Empty", undecided: 0 }]);
  });

  it("does not take a change of a claim's own definitions for a violation", () => {
    const text = `spec M
      var on: bool in {false}
      def never = false
      def indirect = never
      action Set { on := never }
      invariant Empty: not never
      invariant Behind: not indirect
      invariant Off: not on`;
    const { unbroken, changes } = mutate(text);
    expect(unbroken).toEqual(["Empty", "Behind"].map((name) => ({ name, undecided: 0, ignored: 1 })));
    expect(changes["`false` to `true`"]).toMatchObject({ status: "noticed" });
  });

  it("does not take a verdict within a constraint for a violation", () => {
    const text = `spec M
      var n: int in {0}
      action Set { n := 1 }
      constraint Small: n < 2
      invariant Empty: n < 9
      model m { holds Empty }`;
    const { unbroken, changes } = mutate(text);
    expect(changes["`1` to `2`"]).toMatchObject({ by: { message: "Empty holds only within Small" } });
    expect(unbroken).toEqual([{ name: "Empty", undecided: 0 }]);
  });

  it("keeps a change that allows more among the gaps, although it empties a claim", () => {
    const refund = "action Refund { when not closed  refunds := min(refunds + 1, 3)  closed := true }";
    const variables = "var refunds: 0..3 = 0  var closed: bool = false";
    const { changes } = mutate(lot("", `${variables}\n${refund}\ninvariant Paid: closed => refunds > 0`));
    expect(changes["drop `closed := true`"]).toMatchObject({ status: "unnoticed", effect: "more states" });
    expect(changes["drop `closed := true`"]).not.toHaveProperty("emptied");
  });

  it("names the claims that a change empties, but none that was empty before", () => {
    const { status, changes } = mutate(
      lot("", "invariant Top: cars > 1 => cars == 2\ninvariant Idle: cars > 2 => cars == 0"),
    );
    expect(changes["`2` to `1`"]).toMatchObject({ status: "unnoticed", effect: "fewer states", emptied: ["Top"] });
    expect(changes["drop `cars := 0`"]).not.toHaveProperty("emptied");
    expect(status).toBe(1);
  });

  it("leaves a change undecided at a limit", () => {
    const text = "spec M\nvar n: int = 0\naction Add { n := min(n + 1, 2) }\ninvariant Any: n == n";
    const endless = mutate(text, "--max-states", "50").changes;
    expect(endless["`min` to `max`"]).toMatchObject({ status: "undecided", reason: "more than 50 states" });
  });

  it("changes only the solution of a lab, and compares its runs", () => {
    const loose = mutate(lot("// @answer", "model m { holds Fits  states 3 }"));
    expect(loose.changes["`+` to `-`"]).toBeUndefined();
    expect(loose.changes["`2` to `1`"]).toMatchObject({ effect: "forbids runs", isRejectedByCount: true });
    const tight = mutate(lot("// @answer", "// @hidden\n// @exact\nmodel m { holds Fits }\nmodel n { holds Fits }"));
    expect(tight.changes["`2` to `1`"]).toMatchObject({ by: { kind: "exact", model: "m" } });
    expect([loose.status, tight.status]).toEqual([1, 0]);
  });
});

describe("everystep mutate with TLA+", () => {
  const lines = [
    "---- MODULE Lot ----",
    "EXTENDS Naturals",
    "VARIABLE n",
    "Init == n = 0",
    "Next == /\\ n < 2",
    "        /\\ n' = n + 1",
    "TypeOK == n \\in 0..2",
    "Hidden == n # 7",
    "Far == n # 150",
    "Parts == n = 0 /\\ [](n < 3)",
    "Top == n > 1 => n = 2",
    "Low == n < 2",
    "====",
  ];
  const run = (config: string, ...options: readonly string[]) => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, "Lot.tla"), lines.join("\n"));
    writeFileSync(join(folder, "Lot.cfg"), `INIT Init NEXT Next ${config}`);
    return everystep(["mutate", join(folder, "Lot.tla"), "--workers", "1", ...options]);
  };

  it("shows diffs, searches beyond the first failure, and admits a limit", () => {
    const { status, stdout } = run("INVARIANTS TypeOK Hidden Far", "--no-deadlock");
    expect(stdout).toContain(
      "Lot.tla:5: `2` to `1` in Next (fewer states: 2, not 3)\n- Next == /\\ n < 2\n+ Next == /\\ n < 1\n",
    );
    expect(stdout).toContain("left them open:\n  Far: undecided for 1 change\n\n4 changes: 2 noticed, 2 unnoticed");
    expect(stdout).not.toContain("No change breaks");
    expect(status).toBe(1);
  });

  it("writes patches, and knows each part of a property", () => {
    const { stdout } = run("PROPERTY Parts INVARIANT Far CONSTRAINT Hidden", "--no-deadlock", "--format", "json");
    const { mutants, unbroken } = JSON.parse(stdout);
    expect(mutants[0]).toMatchObject({ line: 5, within: "Next", by: { name: "Parts" } });
    expect(mutants[0].diff).toContain(`@@ -4,3 +4,3 @@\n ${lines[3]}\n-${lines[4]}\n+Next == /\\ TRUE\n ${lines[5]}\n`);
    expect(unbroken).toEqual([{ name: "Far", undecided: 0 }]);
  });

  it("shows first what a change allows, and folds many changes without an effect", () => {
    const file = join(temporaryFolder(), "Lot.tla");
    const steps = ["Next == /\\ n < 8 /\\ n < 9", "        /\\ n # 3 /\\ n' = (n + 1) % 4", "Any == n < 9", "===="];
    writeFileSync(file, [...lines.slice(0, 4), ...steps].join("\n"));
    writeFileSync(file.replace(/tla$/, "cfg"), "INIT Init NEXT Next INVARIANT Any");
    const { stdout } = everystep(["mutate", file, "--workers", "1", "--no-deadlock"]);
    expect(stdout).toMatch(/\(more steps.*\(fewer states.*their diffs:\n {2}6 {2}in Next, at .*Lot.tla:5\n/s);
  });

  it("lists apart the changes that empty a claim", () => {
    const { status, stdout } = run("INVARIANT Top", "--no-deadlock");
    expect(stdout).toMatch(/These changes empty a claim.*`2` to `1` in Next \(empties Top\).*2 {2}empty claim:/s);
    expect(stdout).not.toContain("No claim notices");
    expect(status).toBe(1);
  });

  it("refuses an original with a deadlock, and says what the option that hides it assumes", () => {
    const { status, stderr } = run("INVARIANT TypeOK");
    expect(stderr).toMatch(/E0831.*it has a deadlock\nhint: correct that first/);
    expect(status).toBe(2);
    const [, option = ""] = /`(--[\w-]+)` assumes that the real system may stop/.exec(stderr) ?? [];
    expect(run("INVARIANT TypeOK", option).stdout).toContain("4 changes");
  });

  it("offers no option that hides a failed claim", () => {
    expect(run("INVARIANTS TypeOK Low").stderr).toMatch(/Low fails\nhint: correct that first: .* how it happens\n/);
  });
});
