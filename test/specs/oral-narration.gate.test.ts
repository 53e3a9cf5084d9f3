import { expect, it } from "vitest";
import { formatTraceLines } from "../../src/check/report/trace.js";
import { present } from "../../src/core/base/present.js";
import { plain } from "../../src/core/report/style.js";
import { check, compile } from "../../src/index.js";
import { textOf } from "../support/models.js";

const FILE = "specs/oral_messages.steps";

async function failureOf(name: string, constants: Record<string, string> = {}) {
  const { model } = compile(textOf(FILE), { name: FILE, model: name, constants });
  const { claims } = await check(present(model), { continue: true });
  const trace = present(claims.find((claim) => claim.name.startsWith("IC") && claim.trace)?.trace);
  const lies = trace.states.flatMap(({ step }) => (step?.mark === "lie" ? [step.says] : []));
  return { lies, lines: formatTraceLines(trace, { style: plain }).map((line) => line.trim()) };
}

it("shows each lie among six generals, and ends with a row for each loyal lieutenant", async () => {
  const { lies, lines } = await failureOf("six");
  expect(lies).toEqual([
    "traitor 4 tells {1} “3 said attack”, but {2} “retreat”",
    "traitor 5 tells {1} “3 said attack”, but {2} “retreat”",
    "traitor 4 tells {1, 2} “0 said attack”, but {3} “retreat”",
    "traitor 5 tells {1, 3} “4 said attack”, but {2} “retreat”",
    "traitor 5 tells {1, 2} “0 said attack”, but {3} “retreat”",
    "traitor 4 tells {1, 3} “5 said attack”, but {2} “retreat”",
  ]);
  expect(lines.slice(-3)).toEqual([
    "lieutenant(1): heard [attack, attack, attack, attack, attack], decides to attack",
    "lieutenant(2): heard [attack, attack, retreat, retreat, retreat], decides to retreat",
    "lieutenant(3): heard [attack, attack, attack, attack, attack], decides to attack",
  ]);
  expect(lines.join("\n")).not.toMatch(/\b(\w+) → \1\b|before this write/);
});

it("marks a lie that is the same for all, but not the true report of a lie", async () => {
  const { lies } = await failureOf("six", { Lies: "{retreat}" });
  expect(lies).toContain("traitor 4 tells {2, 3} “1 said retreat”");
  expect(lies).toContain("traitor 4 tells {1, 2, 3} “0 said retreat”");
  expect(lies.join("\n")).not.toContain("4 said");
});

it("marks a commander who gives two orders", async () => {
  const { lies } = await failureOf("six_one_round");
  expect(lies[0]).toBe("traitor 0 tells {1, 2} “attack”, but {3, 4} “retreat”");
});
