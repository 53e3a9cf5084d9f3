import { startSearch } from "../../../src/check/choose-engine.js";
import type { NamedGroups } from "../../../src/check/liveness/fairness.js";
import type { PredicateTable } from "../../../src/check/liveness/product.js";
import type { Graph } from "../../../src/check/liveness/state-graph.js";
import { type CheckOptions, splitOptions } from "../../../src/check/options.js";
import type { StartedSearch } from "../../../src/check/search.js";
import { assumedOn } from "../../../src/check/temporal/assumed-fairness.js";
import { present } from "../../../src/core/base/present.js";
import type { Datum } from "../../../src/core/contracts/datum.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { ClaimResult } from "../../../src/core/contracts/result.js";
import { engineFactoryOf } from "../../../src/speed/language.js";
import { resultOf } from "../../check/liveness/graphs.js";
import { checkWith } from "../../support/check-with.js";
import { type Claim, range, type Step, type System, verdictAlong } from "./liveness-oracle.js";

/* Runs whole checks for the sweeps of liveness. */

/** What a check gives to src/check/liveness/ for its first property. */
export interface CheckedGraph {
  readonly graph: Graph;
  readonly steps: readonly Step[];
  readonly fair: NamedGroups;
  readonly truths: PredicateTable;
  /** By atom. */
  readonly areOfSteps: readonly boolean[];
  valuesOf(state: number): readonly Datum[];
}

function stepsOf({ states, offsets, targets, actors }: Graph): Step[] {
  const steps: Step[] = [];
  for (const from of range(states))
    for (let at = offsets.at(from); at < offsets.at(from + 1); at++)
      steps.push({ from, to: targets.at(at), actor: actors.at(at) });
  return steps;
}

export async function checkAndKeepGraph(model: Outline, given: CheckOptions) {
  const options = { continue: true, ...given };
  const claim = model.claims.findIndex(({ kind }) => kind === "property");
  let read: (() => CheckedGraph) | undefined;
  const watch = <S>(started: StartedSearch<S>, values: (state: S) => readonly Datum[]): StartedSearch<S> => {
    const { search, lowerable } = started;
    const build = present(search.buildGraph).bind(search);
    search.buildGraph = (claims, semantics, stop) => {
      const built = present(build(claims, semantics, stop));
      read = () => {
        const { graph, predicates } = built;
        const property = semantics.property(claim);
        const assumed = resultOf(assumedOn(graph, claim, property, predicates));
        return {
          graph,
          steps: stepsOf(graph),
          fair: assumed?.named ?? semantics.fairness,
          truths: assumed?.truths ?? predicates.tableFor(claim, property),
          areOfSteps: property.atoms.map((_, atom) => property.isStep(atom)),
          valuesOf: (state) => values(graph.state(state)),
        };
      };
      return built;
    };
    return {
      ...started,
      lowerable: lowerable && { ...lowerable, start: (...all) => watch(lowerable.start(...all), values) },
    };
  };
  const result = await checkWith(engineFactoryOf(model, options.engine), model, options, (engine, ...rest) =>
    watch(startSearch(splitOptions(options), engine, ...rest), (state) => engine.values(state)),
  );
  return { result, ...present(read)() };
}

const SPELLINGS: Readonly<Record<"steps" | "tla", Readonly<Record<string, string>>>> = {
  steps: { "~": "not ", "[]": "always ", "<>": "eventually ", "&": "and", "|": "or", U: "until" },
  tla: { "&": "/\\", "|": "\\/" },
};

export function textOf(claim: Claim, language: "steps" | "tla", atomText: (atom: string) => string): string {
  const spell = (operator: string): string => SPELLINGS[language][operator] ?? operator;
  const write = (part: Claim): string => textOf(part, language, atomText);
  if ("atom" in claim) return atomText(claim.atom);
  if ("prefix" in claim) return `(${spell(claim.prefix)}${write(claim.operand)})`;
  return `(${write(claim.left)} ${spell(claim.infix)} ${write(claim.right)})`;
}

/** Returns the status of a claim. For one that fails, returns the verdict that the oracle gives its trace. */
export function confirmedStatus(
  { status, trace }: ClaimResult,
  system: System,
  claim: string,
  stateOf: (values: readonly Datum[]) => number,
): string {
  if (status !== "fails" || trace === undefined) return status;
  const states = trace.states.map(({ values }) => stateOf(values));
  const verdict = verdictAlong({ states, start: trace.loop?.start ?? states.length }, system, claim);
  if (verdict === "prefix" && trace.lassoSteps !== undefined) return "lasso";
  return verdict === "holds" ? `no counterexample: ${states}` : verdict;
}
