import { expect, it } from "vitest";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import { CompiledWalker } from "../../../../src/speed/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../../../src/speed/search/walk/interpreted-walker.js";
import { Simulation } from "../../../../src/speed/search/walk/simulation.js";
import { walkCode } from "../../../../src/speed/search/walk/walk-code.js";
import { folderWith } from "../../../cli/specs.js";
import { everystep } from "../../../support/command.js";
import { modelOf } from "../../../support/spec.js";
import { ReadyThreads } from "../../../support/threads.js";

const AUCTION = `spec Auction
var bid: 1..3 -> 0..9 = [_: 0]
var open: bool = true
action Raise(b in 1..3) { when open and bid[b] < 9  bid[b] += 1 }
action Close { when open  open := false }
done when not open
invariant Bounded: forall b in 1..3: bid[b] <= 9
`;
const TIE = "not open and bid[1] == bid[2] and bid[1] > 0";
const REACHABLES = `reachable Tie: ${TIE}
reachable Start: open
reachable Never: bid[1] > 9
reachable Broken: 1 div (1 - bid[3]) == 1 and bid[1] == 1
`;

it.each(["reference", "generated"] as const)("the %s engine counts, and keeps the runs of a seed", async (engine) => {
  const options = { engine, seed: 3, runs: 200, mix: true };
  const { reached, unchecked, ...rest } = await simulate(modelOf(AUCTION + REACHABLES), options);
  expect({ ...rest, unchecked: [] }).toEqual(await simulate(modelOf(AUCTION), options));
  expect(unchecked).toHaveLength(4);
  // A tie is the last state of its run, so an invariant against it changes no run.
  const { endings } = await simulate(modelOf(`${AUCTION}invariant NoTie: not (${TIE})`), options);
  expect(endings.violation).toBeGreaterThan(0);
  expect(reached?.slice(0, 3)).toEqual([
    { name: "Tie", runs: endings.violation, errors: 0 },
    { name: "Start", runs: 200, errors: 0 },
    { name: "Never", runs: 0, errors: 0 },
  ]);
  expect(reached?.[3]?.errors).toBeGreaterThan(0);
  expect(reached).toEqual((await simulate(modelOf(AUCTION + REACHABLES), { ...options, engine: undefined })).reached);
});

it.each([
  ["outside a constraint", "constraint Low: n < 2", "no violation found"],
  ["with a violation", "invariant Low: n < 2", "fails"],
])("a last state %s counts", async (_, line, status) => {
  const model = modelOf(`spec T  var n: 0..9 = 0  action Up { n += 1 }  reachable Two: n == 2\n${line}`);
  for (const engine of ["reference", "generated"] as const)
    expect(await simulate(model, { engine, runs: 5 })).toMatchObject({ status, reached: [{ runs: 5, errors: 0 }] });
});

it("a `reachable` is counted beside the monitor of `linearizable`", async () => {
  const model = modelOf(`spec Disk  var disk: 0..1 = 0
    procedure save(v: 0..1) { flush: disk := v }
    process W { go: save(1) }
    linearizable Atomic from r: 0..1 = 0 { save(v) becomes v }
    reachable Saved: disk == 1`);
  expect((await simulate(model, { runs: 5 })).reached).toEqual([{ name: "Saved", runs: 5, errors: 0 }]);
});

it("the walks of other workers count", () => {
  const model = modelOf(AUCTION + REACHABLES);
  const all = [...model.claims.keys()];
  const code = walkCode(compileModel(programOf(model), all));
  const simulated = (count: number): Simulation => {
    const helpers = count === 0 ? undefined : { threads: new ReadyThreads(), count };
    const interpreted = new InterpretedWalker(interpret(model, all).system, 1, true);
    const settings = { seed: 5, runs: 20_000, length: 100, helpers };
    const simulation = new Simulation(interpreted, new CompiledWalker(code), settings);
    try {
      while (simulation.advance(3000));
    } finally {
      simulation.endThreads();
    }
    return simulation;
  };
  const [alone, shared] = [simulated(0), simulated(1)];
  expect(shared.skipped).toBeGreaterThan(2000);
  expect(shared.reached).toEqual(alone.reached);
  expect(alone.reached[1]).toEqual({ runs: 20_000, errors: 0 });
});

it("the command prints the counts, and a named claim passes only if it is reached without an error", () => {
  const cwd = folderWith({ "a.steps": AUCTION + REACHABLES });
  const simulated = (options: string) =>
    everystep(`simulate a.steps --seed 1 --runs 1000 --workers 1 ${options}`.trim().split(" "), { cwd });
  const { status, stdout } = simulated("");
  expect(status).toBe(0);
  expect(stdout).toMatch(/^Tie: reached in \d+ of 1,000 runs\nStart: reached in 1,000 of 1,000 runs\n/m);
  expect(stdout).toMatch(/^Never: reached in 0 of 1,000 runs\nBroken: reached in .*, and has an error in \d+$/m);
  expect(stdout).not.toContain("Not checked");
  const tie = simulated("--claim Tie --format json");
  expect([tie.status, JSON.parse(tie.stdout).reached]).toEqual([
    0,
    [{ name: "Tie", runs: expect.any(Number), errors: 0 }],
  ]);
  expect(["Never", "Broken"].map((name) => simulated(`--claim ${name}`).status)).toEqual([3, 3]);
});
