import { expect } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile, createStepper, type Followed } from "../../../../src/index.js";
import { oneOf, seeded } from "../../../support/mutations.js";

const STEPS = ["Send", "Send", "Send(1)", "Take", "Take", "Take with m = 1", "Peek", "Pair", "Echo", "lose wire"];
const CHECKS = [
  ...["refused Take", "refused Pair", "refused Peek", "refused Send", "refused lose wire: 2", "fails deadlock"],
  ...[
    "expect got < 2",
    "expect len(wire) <= 2",
    "expect 1 < len(wire)",
    "expect len(wire) == 1",
    "expect 1 in range(wire)",
  ],
  ...[
    "expect wire == []",
    "until got == 2",
    "until wire == []",
    "until 2 in range(wire)",
    "until sent == 2",
    "fails Claim",
  ],
];
const CLAIMS = [
  ...["invariant Claim: true", "invariant Claim: got < 3", "invariant Claim: len(wire) < 3"],
  ...["invariant Claim: sent < 2 or len(wire) > 0", "invariant Claim: forall m in wire: m + got < 4"],
  "invariant Claim: got < 2 or (len(wire) < 1 and 1 div (2 - got) == 0)",
  "step invariant Claim: sent < 2 or sent' + got' != sent + got",
];

/** Small runs have all their states anyway. */
const PADDING = "expect true\n".repeat(101);

function verdictOf(followed: Followed): string {
  return followed.kind === "fails" ? `${followed.reason} at ${followed.line.text}` : followed.kind;
}

/** Compares random runs with those of a twin. A guard of the twin reads the channel, so it has all its states. */
export async function expectCopiesOfSeed(seed: number): Promise<void> {
  const random = seeded(seed);
  const [max, claim] = [oneOf(random, ["", "max 1", "max 2", "max 9"]), oneOf(random, CLAIMS)];
  const more = oneOf(random, ["", "", "constraint Few: len(wire) < 3", "done when len(wire) == 1"]);
  const textWith = (guard: string) => `spec Copies
    var sent: 0..3 = 0
    var got: 0..3 = 0
    channel wire of 1..2 ${max}, lossy, duplicating
    action Send(m in 1..2) { when sent < 3 and ${guard}  sent += 1  send m to wire }
    action Take { receive m from wire  when got < 3  got += 1 }
    action Peek { receive 2 from wire }
    action Pair { receive 1 from wire  receive m from wire  assert got < 3 }
    action Echo { when sent < 3  receive m from wire  sent += 1  send m to wire }
    ${claim}
    ${more}`;
  const runs = Array.from({ length: 6 }, (_, at) => {
    const lines = Array.from({ length: random(5) }, () => oneOf(random, random(5) === 0 ? CHECKS : STEPS));
    return `run r${at} {\n${PADDING}Send\n${lines.join("\n")}\n${oneOf(random, CHECKS)}\n}`;
  });
  const stepperWith = (guard: string) => createStepper(present(compile([textWith(guard), ...runs].join("\n")).model));
  const [stepper, twin] = [stepperWith("true"), stepperWith("len(wire) >= 0")];
  for (const [at, run] of runs.entries()) {
    const context = `seed ${seed}\n${textWith("true")}\n${run.replace(PADDING, "")}`;
    const followed = await stepper.follow(`r${at}`);
    expect(verdictOf(followed), context).toBe(verdictOf(await twin.follow(`r${at}`)));
    if (followed.kind === "invalid") throw new Error(context);
    let last = present(followed.start);
    for (const state of followed.steps.flatMap((step) => step.state ?? [])) {
      const successors = stepper.steps(last).map((step) => step.state?.values);
      expect(successors, context).toContainEqual(state.values);
      last = state;
    }
  }
}
