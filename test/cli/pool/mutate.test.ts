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
  const mutants: { description: string }[] = JSON.parse(stdout).mutants;
  return { status, changes: Object.fromEntries(mutants.map((each) => [each.description, each])) };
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
