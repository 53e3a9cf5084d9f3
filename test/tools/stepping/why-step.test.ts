import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { plain } from "../../../src/core/report/style.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { createStepper } from "../../../src/tools/stepping/stepper.js";
import { Walk } from "../../../src/tools/stepping/walk.js";

const STEPS = `spec Vote
var votes: 1..6 -> 0..2 = [n in 1..6: 0]
var mail: set of 1..6 = {}
action Stand(n in 1..6) { when votes[n] == 0  votes[n] := 1 }
action Win(n in 1..6) { when votes[n] >= 2  mail += {n} }
action Read(m in mail) { mail -= {m} }
process P(i in 1..2) { wait: when i in mail }`;

const TLA = String.raw`---- MODULE Vote ----
EXTENDS Naturals
VARIABLES votes, mail
Init == votes = [n \in 1..6 |-> 0] /\ mail = {}
Stand(n) == votes[n] = 0 /\ votes' = [votes EXCEPT ![n] = 1] /\ UNCHANGED mail
Win(n) == votes[n] >= 2 /\ mail' = mail \cup {n} /\ UNCHANGED votes
Read(m) == mail' = mail \ {m} /\ UNCHANGED votes
Next == (\E n \in 1..6 : Stand(n) \/ Win(n)) \/ \E m \in mail : Read(m)
====`;

const PLUSCAL = String.raw`---- MODULE Vote ----
(* --algorithm Vote { variable mail = {};
  process (P \in {1, 2}) { wait: await self \in mail; last: skip } } *)
====`;

const ofTla = (text: string) => compileTla(text, { name: "Vote.tla" }).model;

async function answer(model: Outline | undefined, ...lines: string[]): Promise<string> {
  const walk = new Walk(createStepper(present(model)), { style: plain });
  let text = "";
  for (const line of lines) text = (await walk.answer(line)).text;
  return text;
}

describe.each([
  [".steps", () => compile(STEPS).model],
  ["TLA+", () => ofTla(TLA)],
])("`why` in %s", (_, model) => {
  it("names the false condition of one instance, with its values", async () => {
    const text = await answer(model(), "Stand(1)", "why Win(6)");
    expect(text).toMatch(
      /Win\(6\) is not enabled here:\n +Win\(6\), line \d: .*votes\[n\] >= 2 — .*votes\[n\] is 0\b.*\n$/,
    );
    expect(await answer(model(), "Stand(1)", "why Win(_)")).toMatch(/Win\(1\), .* is 1\n/);
  });

  it("names the empty set from which an action chooses", async () => {
    expect(await answer(model(), "why Read")).toMatch(/Read is not enabled here:\n.*in mail/);
    expect(await answer(model(), "why Read(1)")).toMatch(/not enabled here:\n.*in mail/);
  });

  it("says which step takes an enabled action, and invents no condition", async () => {
    expect(await answer(model(), "why Stand(1)")).toContain("is enabled here: step 1 takes it");
    expect(await answer(model(), "why Win(7)")).toContain("no condition of it is reached");
    expect(await answer(model(), "why Lose")).toContain("there is no action, process, invariant or reachable `Lose`");
  });
});

it.each([
  [".steps", () => compile(STEPS).model],
  ["PlusCal", () => ofTla(PLUSCAL)],
])("`why` explains a process of %s", async (_, model) => {
  const text = await answer(model(), "why P(2)");
  expect(text).toMatch(/P\(2\) at wait, line \d+: .*in mail/);
  expect(text).not.toContain("P(1)");
});
