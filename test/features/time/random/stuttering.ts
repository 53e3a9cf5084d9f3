import { expect } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import { modelOf } from "../../../support/spec.js";

/*
 * If no step reads the time, `within` only says that an enabled step is eventually taken, unless it can stutter. So a
 * twin without time has the same verdicts, and nothing that the rewriting adds can be visible to them.
 */

const TESTS = ["true", "true", "on", "not on", "n == 0", "n < 2"];

/** Each with the condition under which it stutters. */
const BRANCHES: readonly (readonly [code: string, stutters: string])[] = [
  ["skip", "true"],
  ["on := not on", "false"],
  ["on := true", "on"],
  ["n := 0", "n == 0"],
  ["n := 1", "n == 1"],
  ["n := min(n + 1, 2)", "n == 2"],
];

function drawTwins(random: Random): readonly [timed: string, untimed: string] {
  const of = <T>(...choices: readonly T[]): T => oneOf(random, choices);
  const steps = ["A", "B", "C"].map((name) => {
    const branches = [of(...BRANCHES), ...of([], [of(...BRANCHES)])];
    const [fairness, within, test] = [of("", "fair", "fair", "strongly fair"), of(0, 1, 2), of(...TESTS)];
    const body = `when ${test}  ${branches.length > 1 ? `either { ${branches[0]?.[0]} } or { ${branches[1]?.[0]} }` : branches[0]?.[0]}`;
    const isProcess = of(true, false);
    const write = (bound: string) =>
      isProcess
        ? `${fairness} process ${name} ${bound} { l: ${body}  goto l }`
        : `${fairness} action ${name} ${bound} { ${body} }`;
    const forced = `fairness weak: ${name} when not (${branches.map(([, stutters]) => stutters).join(" or ")})`;
    return within === 0 ? [write(""), write("")] : [write(`within ${within}`), `${write("")}\n${forced}`];
  });
  const relay = `init { send true to c }
    ${of("", "fair")} action Relay { receive m from c  send m to c  either { skip } or { ${of(...BRANCHES)[0]} } }`;
  const step = () => `taken ${of("A", "B", "C", "Relay")}`;
  const claims = [
    `step invariant S0: on' != on => ${step()}`,
    `step invariant S1: ${step()} => n' != n`,
    `property P0: eventually n == ${of(1, 2)}`,
    `property P1: always eventually ${of("on", "not on", "n == 0")}`,
    ...of([], [`property P2: always eventually ${step()}`, `property P3: ${of(...TESTS)} ~> ${step()}`]),
  ];
  const write = (twin: number) =>
    [
      `spec T  var on: bool = false  var n: 0..2 = 0  channel c of bool max 1${twin === 0 ? ", delay 2" : ""}`,
      ...steps.map((each) => each[twin]),
      relay,
      "done when true",
      ...claims,
    ].join("\n");
  return [write(0), write(1)];
}

export async function compareWithUntimedTwin(seed: number, engine: "reference" | "generated"): Promise<void> {
  const [timed, untimed] = drawTwins(seeded(seed));
  const verdictsOf = async (text: string, own: typeof engine) => {
    const { claims } = await checkClaims(modelOf(text), { engine: own, continue: true, workers: 1 });
    return claims.map(({ name, status }) => `${name} ${status}`);
  };
  expect(await verdictsOf(timed, engine), timed).toEqual(await verdictsOf(untimed, "reference"));
}
