import { expect, it } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import { modelOf } from "../../../support/spec.js";

/*
 * The twin of a spec has a pulse, so each of its ticks changes the state, and its properties can say themselves that
 * time goes on. The pulse touches nothing else, so both have the same verdicts.
 */

const PULSE = `var pulse: time = now  var beat: bool = false
  action Pulse within 1 { when now > pulse  pulse := now  beat := not beat }`;
const GOES_ON = "(always eventually beat) and (always eventually not beat) =>";

const TESTS = ["on[i]", "not on[i]", "n == 0", "n == 1", "now > t", "now <= t", "now >= t + 2", "now < t"];
const EFFECTS = ["on[i] := not on[i]", "n := 1 - n", "n := 1", "t := now", "t := now + 1", "t := now - 3"];
const GOALS = ["n == 1", "n == 0", "now > t", "now <= t", "c == []", "(exists i in Id: on[i])"];

function drawSpec(random: Random): (more: string, premise: string) => string {
  const of = (...choices: readonly string[]) => oneOf(random, choices);
  const effect = () => of(of(...EFFECTS), of(...EFFECTS), `if ${of(...TESTS)} { ${of(...EFFECTS)} }`);
  const actions = ["A", "B", "C"].map((name) => {
    const opening = of("", "", "", "send true to c", "receive _ from c");
    const within = opening.startsWith("receive") ? "" : of("", "", "within 1", "within 2");
    const head = `${of("", "fair", "fair", "strongly fair")} action ${name}(i in Id) ${within}`;
    return `${head} { ${of("", `when ${of(...TESTS)}`)}  ${opening}  ${effect()}  ${effect()} }`;
  });
  // With this pair, an instant ages only in some states of a loop.
  const pair = `var since: time? = none
    fair action Open { when since == none  since := now }
    fair action Close { when since != none  if now > since { n := 1 }  since := none }`;
  actions.splice(0, 2, ...oneOf(random, [[pair], actions.slice(0, 2)]));
  const goal = () => of(...GOALS);
  const properties = [1, 2].flatMap(() => [
    `eventually ${goal()}`,
    `always eventually ${goal()}`,
    `eventually always ${goal()}`,
    `${goal()} ~> ${goal()}`,
    `eventually (${goal()} and ${goal()})`,
  ]);
  const head = `spec T  type Id = ${of("1..1", "1..1", "symmetric 2")}
    var on: Id -> bool = [_: false]  var n: 0..1 = 0  var t: time = now
    channel c of bool max 1${of("", ", delay 1", ", delay 2")}  done when true`;
  return (more, premise) =>
    [head, ...actions, more, ...properties.map((each, at) => `property P${at}: ${premise} (${each})`)].join("\n");
}

async function verdictsOf(text: string, engine: "reference" | "generated"): Promise<readonly string[]> {
  const { claims } = await checkClaims(modelOf(text), { engine, continue: true, workers: 1 });
  return claims.map(({ name, status }) => `${name} ${status}`);
}

const seeds = Array.from({ length: Number(process.env.SPECS ?? 20) }, (_, at) => at + 1);

it.each(seeds)("a random timed spec has the liveness of its twin with a pulse: seed %i", async (seed) => {
  const random = seeded(seed);
  let write = drawSpec(random);
  while (compile(write("", "")).diagnostics.some(({ code }) => code === "E0545")) write = drawSpec(random);
  const found = await verdictsOf(write("", ""), seed % 2 === 0 ? "reference" : "generated");
  expect(found, write("", "")).toEqual(await verdictsOf(write(PULSE, GOES_ON), "generated"));
});
