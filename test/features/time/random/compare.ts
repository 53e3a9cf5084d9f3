import { expect } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { present } from "../../../../src/core/base/present.js";
import { datumText } from "../../../../src/core/contracts/datum-text.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import type { State } from "../../../../src/core/interpreter/semantics/frame.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import { modelOf, onlyInitial } from "../../../support/spec.js";
import { drawSpec } from "./generator.js";
import { type Program, successorsOf, type World, withWaits } from "./oracle.js";

/** A drawn spec may have an instant that falls behind, a bound on nothing, or a wait that no guard expresses. */
const EXPECTED_REFUSALS = ["E0543", "E0544", "E0545"];
/** A walk ends if more states than these fit what it has seen. */
const MAX_FITTING = 12;

/** Returns the first spec of a seed that is not refused. */
export function acceptedSpec(random: Random): ReturnType<typeof drawSpec> & { readonly model: Model } {
  for (;;) {
    const spec = drawSpec(random);
    const { model, diagnostics } = compile(spec.text());
    if (model) return { ...spec, model };
    for (const { code, message } of diagnostics)
      expect(EXPECTED_REFUSALS, `${message}\n${spec.text()}`).toContain(code);
  }
}

/** Groups successors by their step, and by what a state shows without its instants. */
function grouped<S>(all: readonly (readonly [seen: string, identity: string, state: S])[]): Map<string, S[]> {
  const groups = new Map<string, Map<string, S>>();
  for (const [seen, identity, state] of all) groups.set(seen, (groups.get(seen) ?? new Map()).set(identity, state));
  return new Map([...groups].map(([seen, states]) => [seen, [...states.values()]]));
}

function stepsOfOracle(worlds: readonly World[], program: Program) {
  return grouped(
    worlds.flatMap((world) =>
      successorsOf(world, program).map(([name, next]) => {
        const lengths = ["w", "x1", "x2"].map((box) => next.boxes[box]?.length);
        return [
          `${name} ${next.cells.n} ${lengths} ${Object.values(next.labels)}`,
          JSON.stringify(next),
          next,
        ] as const;
      }),
    ),
  );
}

/**
 * Walks through the spec and the oracle at once. Both keep all states that fit the steps so far, and must offer the
 * same steps. Returns the number of ticks.
 */
function walk(model: Model, program: Program, random: Random, steps: number, text: string): number {
  const engine = interpret(model, []);
  const seenIn = (name: string, state: State) => {
    const values = engine.values(state);
    const [n, w, x, labels] = ["n", "w", "x", "P"].map(
      (each) => values[engine.variables.findIndex((one) => (one.role === "pc" ? one.process : one.name) === each)],
    );
    const entriesOf = (datum: unknown) =>
      (datum as { function: [unknown, never][] }).function.map(([, value]) => value);
    const lengths = [w, ...entriesOf(x)].map((box) => (box as { seq: unknown[] }).seq.length);
    const names = entriesOf(labels).map((label) => datumText(label).replace("pause.", ""));
    return [`${name} ${n} ${lengths} ${names}`, JSON.stringify(values), state] as const;
  };
  let [worlds, states] = [[withWaits(program.start, program)], [onlyInitial(engine)]];
  const path: string[] = [];
  while (path.length < steps && worlds.length <= MAX_FITTING) {
    const expected = stepsOfOracle(worlds, program);
    const found = grouped(
      states.flatMap((state) => {
        return engine.branches(state).map(({ step, next, fault }) => {
          if (next === undefined) throw new Error(`${fault?.message} after ${path.join("; ")} in\n${text}`);
          const name =
            step.kind === "lose" ? `lose ${step.name}` : step.name + step.arguments.map((each) => `(${each})`).join("");
          return seenIn(step.isCrash ? `${name}!` : name, next);
        });
      }),
    );
    expect([...found.keys()].sort(), `after ${path.join("; ")} in\n${text}`).toEqual([...expected.keys()].sort());
    const tick = [...expected.keys()].find((seen) => seen.startsWith("Tick"));
    const chosen = tick && random(3) === 0 ? tick : oneOf(random, [...expected.keys()]);
    path.push(chosen);
    [worlds, states] = [expected.get(chosen) ?? [], found.get(chosen) ?? []];
  }
  return path.filter((seen) => seen.startsWith("Tick")).length;
}

export function compareWithOracle(seed: number, walks: number): number {
  const random = seeded(seed);
  const { model, program, text } = acceptedSpec(random);
  const always = withIdleTicks(model);
  return Array.from({ length: walks }, () => walk(always, program, random, 40, text())).reduce(
    (sum, ticks) => sum + ticks,
  );
}

/** The model of a proof has another encoding of delays, and no floors. */
export function compareProofWithOracle(seed: number): number {
  const random = seeded(seed);
  const { program, text } = acceptedSpec(random);
  return walk(present(compile(text(), { every: [] }).model), program, random, 40, text());
}

/** The oracle also has the ticks that change nothing. The last statement of `Tick` is the one that drops them. */
function withIdleTicks(model: Model): Model {
  return {
    ...model,
    actions: model.actions.map((each) => (each.isTick ? { ...each, body: each.body.slice(0, -1) } : each)),
  };
}

/** The oracle has run the interpreter. Compiled code has to agree with it, also with symmetry. */
export async function compareEngines(seed: number): Promise<void> {
  const { text } = acceptedSpec(seeded(seed));
  for (const id of ["1..2", "symmetric 2"]) {
    const search = (engine: "reference" | "generated") =>
      checkClaims(modelOf(text(id)), { engine, maxDepth: 5, workers: 1 });
    const [reference, generated] = [await search("reference"), await search("generated")];
    expect([generated.counts, generated.faults], text(id)).toEqual([reference.counts, []]);
  }
}
