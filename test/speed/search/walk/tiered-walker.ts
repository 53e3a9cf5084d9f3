import { expect, vi } from "vitest";
import { withLowering } from "../../../../src/check/simulation/lowered-walks.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { engineFactoryOf, languageOf } from "../../../../src/speed/language.js";
import { CompiledWalker } from "../../../../src/speed/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../../../src/speed/search/walk/interpreted-walker.js";
import { Walk, type Walker, type WalkSettings } from "../../../../src/speed/search/walk/random-walk.js";
import { walkCode } from "../../../../src/speed/search/walk/walk-code.js";

export const POLICIES: readonly Partial<WalkSettings>[] = [
  { picksActionFirst: true },
  { picksActionFirst: true, isGenerating: true },
  { isMixed: true },
  { calmShare: 1 },
];

/** Returns the branches of each state of some walks, the origin of each step, and the endings. */
export function logOf(walker: Walker, policy: Partial<WalkSettings>, runs = 20): string[] {
  const log: string[] = [];
  const { move } = Object.getPrototypeOf(walker) as Walker;
  let walk: Walk;
  walker.move = (branch) => {
    const { transition, actor, alternative } = walker.originOf(branch);
    log.push(walk.draws === 1 ? `start ${branch}` : `${branch}: ${transition} ${actor} ${alternative}`);
    move.call(walker, branch);
  };
  for (let [run, start] = [0, 0]; run < runs; run++, start += walk.draws) {
    walk = new Walk(walker, { seed: 7, length: 30, ...policy }, start);
    walk.advance(100);
    log.push(`${walk.ending} after ${walk.draws}, with ${walker.violations.length > 0} violations`);
  }
  return log;
}

export function walkersOf(model: Outline) {
  const claims = [...model.claims.keys()];
  const hosted = () => new CompiledWalker(walkCode(languageOf(model).compile(model, claims, { effects: "thrown" })));
  const { system } = engineFactoryOf(model, "reference")(model, claims);
  return {
    interpreted: new InterpretedWalker(system),
    hosted,
    tiered: () => withLowering(hosted(), model, claims, { isCounting: true }),
  };
}

/** Returns how many steps interned code has taken, and how many states it has left to hosted code. */
export function expectWalksOfInterpreter(model: Outline, runs?: number) {
  vi.stubEnv("EVERYSTEP_FORCE", "interning");
  const [moves, copies] = [vi.spyOn(CompiledWalker.prototype, "move"), vi.spyOn(CompiledWalker.prototype, "copyFrom")];
  const { interpreted, tiered } = walkersOf(model);
  for (const policy of POLICIES) expect(logOf(tiered(), policy, runs)).toEqual(logOf(interpreted, policy, runs));
  const isHosted = (walker: unknown) => (walker as CompiledWalker).code.hosted !== undefined;
  const lowered = moves.mock.contexts.filter((each) => !isHosted(each)).length;
  return { lowered, left: copies.mock.contexts.filter(isHosted).length };
}

/** The number of branches of `Pick` depends on all earlier steps, so a wrong copy of a state changes the walk. */
export function specWith(action: string, init = "0") {
  return String.raw`VARIABLES x, log
    Init == x \in {0, ${init}} /\ log = <<[at |-> {x}, by |-> "init"]>>
    Note(v) == x' = v /\ log' = Append(IF Len(log) > 3 THEN Tail(log) ELSE log, [at |-> {x, 1}, by |-> "step"])
    Pick == \E v \in UNION {log[i].at : i \in DOMAIN log} : Note((v + Len(log)) % 7)
    Up(p) == x % 3 # p /\ (Note((x + p) % 11) \/ Note(p))
    Next == Pick \/ (\E p \in 0..2 : Up(p)) \/ (${action})
    Other == x # 9
    Keeps == x' # 8 \/ x # 6
    Steps == [][Keeps]_x
    Seen == x
    Known == 1 \div (x - 10) < 2`;
}
