import { present } from "../../../../src/core/base/present.js";
import type { Truth } from "../../../../src/core/contracts/transition-system.js";
import { State } from "../../../../src/core/interpreter/semantics/frame.js";
import { Runner, statesOf } from "../../../../src/tools/prove/concrete/runner.js";
import { Comparer } from "../../../../src/tools/prove/tla/guard/compare.js";
import { compileInput, TranslatedProof } from "../../../../src/tools/prove/tla/translated-proof.js";
import { inputOf } from "./beside-check.js";

/* Runs many formulas in one module, in the evaluator and as their translation. It needs no solver. */

export interface Formulas {
  /** They include the initial predicate `Start`. */
  readonly definitions: string;
  readonly constants: string;
  readonly every?: readonly string[];
  readonly claims: readonly string[];
  readonly steps: readonly string[];
}

/** For each initial state: "error", the truth of a claim, or the successors of a step. */
export type Outcomes = Record<"evaluator" | "translation", string[]>;

export function modelOf({ definitions, constants, claims, steps }: Formulas) {
  const lines = [
    definitions,
    ...claims.map((claim, at) => `C${at} == ${claim}`),
    ...steps.map((step, at) => `A${at} == ${step}`),
    `Next == ${steps.map((_, at) => `A${at}`).join(" \\/ ")}`,
  ];
  const invariants = claims.map((_, at) => `C${at}`).join(" ");
  return compileInput(
    inputOf(lines.join("\n"), `CONSTANTS ${constants} INIT Start NEXT Next INVARIANTS ${invariants}`),
  );
}

const printTruth = (truth: Truth | undefined): string => (typeof truth === "object" ? "error" : `${truth}`);

function printEnds(ends: readonly (readonly [action: string, end: string])[], action: string): string {
  const own = new Set(ends.flatMap(([name, end]) => (name === action ? end : [])));
  return own.has("error") ? "error" : [...own].sort().join();
}

/** Returns the outcomes by the text of their formula. */
export function outcomesOf(formulas: Formulas): (formula: string) => Outcomes {
  const { claims, steps } = formulas;
  const { model, problem, translation } = new TranslatedProof(modelOf(formulas), { every: formulas.every });
  const [refused] = translation.refusedClaims;
  if (refused) throw new Error(`${claims[Number(refused.name.slice(1))]}: ${refused.what}`);
  const runner = new Runner(problem.model);
  const starts = statesOf(runner.expand(undefined));
  const coverage = { all: new Set<string>(), agreed: new Set<string>(), open: new Set<string>() };
  const comparer = new Comparer(model.spec, translation, problem.model, present(starts[0]), coverage);
  const { original } = comparer;
  const outcomes = new Map(
    [...claims, ...steps].map((each): [string, Outcomes] => [each, { evaluator: [], translation: [] }]),
  );
  const add = (formula: string, evaluated: string, translated: string): void => {
    outcomes.get(formula)?.evaluator.push(evaluated);
    outcomes.get(formula)?.translation.push(translated);
  };
  // A printed state can be shortened, so the ids of its values follow.
  const print = (values: Int32Array): string => `${original.print({ values })} ${values}`;
  for (const { state, image } of comparer.compareSteps(undefined)) {
    original.loops.renew();
    for (const [at, claim] of claims.entries()) {
      const truth = original.truthOf(original.claimOf(present(translation.claims[at]).id), image);
      add(claim, printTruth(truth), printTruth(runner.truthOf(at, undefined, state)));
    }
    const evaluated: [string, string][] = [];
    original.eachBranch(image, (end, at) => {
      const { name } = present(original.machine.transitions[at]);
      evaluated.push([name, end instanceof Int32Array ? print(end) : "error"]);
      return true;
    });
    const translated = runner.expand(state).ends.map(({ transition, result }) => {
      const end = result instanceof State ? comparer.imageOf(result) : "error";
      return [
        present(translation.actions[transition]).name,
        typeof end === "string" ? end : print(end.values),
      ] as const;
    });
    for (const [at, step] of steps.entries())
      add(step, printEnds(evaluated, `A${at}`), printEnds(translated, `A${at}`));
  }
  return (formula) => present(outcomes.get(formula));
}
