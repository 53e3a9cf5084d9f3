import { present } from "../../../../src/core/base/present.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import type { State } from "../../../../src/core/interpreter/semantics/frame.js";
import type { Model } from "../../../../src/core/language/model.js";
import type { Progress, ProgressLine } from "../../../../src/core/model/ir.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { blockOf, withPremises } from "../../../../src/tools/prove/progress/rule/rule.js";
import { initialOf, stateText, successorsOf } from "../../../support/spec.js";
import type { RandomSpec } from "./random-specs.js";

/*
 * Tries to get a property past the rule, whether it is true or not. It takes each line whose premise holds and that
 * rules out a state or a step. It only evaluates the premises, so it exploits any that is too weak.
 */

type Draft = Pick<Progress, "wait" | "lines">;

interface Graph {
  readonly states: readonly State[];
  readonly steps: readonly (readonly [State, State])[];
}

export interface GreedyBlock {
  /** The spec with the block. */
  readonly text: string;
  /** Has the premises of `Served` and of `deadlock`. */
  readonly model: Model;
}

/** If no block reaches the end, it returns one that has got stuck. */
export function greedyBlock({ text, candidates, state }: RandomSpec): GreedyBlock {
  // Both the set and the measure of the probe change, so it still works if the rule ignores one of them.
  const { model } = new Problem({ text: withBlock(text, [`decreases(k in {${state}}): {${state}}`, ...candidates]) });
  const [probe, ...pool] = present(blockOf("Served", model)).lines;
  const draft = new Search(model, present(probe), pool).run();
  const wait = draft.wait ? [`while ${model.source.slice(draft.wait.span)}`] : [];
  return {
    text: withBlock(text, [...wait, ...draft.lines.map((line) => line.text)]),
    model: withPremises(withDraft(model, draft), ["Served", "deadlock"]),
  };
}

function withBlock(spec: string, lines: readonly string[]): string {
  return [spec, "progress Served {", ...lines.map((line) => `  ${line}`), "}"].join("\n");
}

function withDraft(model: Model, draft: Draft): Model {
  const proof = present(model.proof);
  const progress = present(proof.progress).map((each) => (each.claim === "Served" ? { ...each, ...draft } : each));
  return { ...model, proof: { ...proof, progress } };
}

class Search {
  readonly #graph: Graph;

  /** @param probe a line that each change of the state breaks, unless the lines above it rule that step out */
  constructor(
    private readonly model: Model,
    private readonly probe: ProgressLine,
    private readonly pool: readonly ProgressLine[],
  ) {
    this.#graph = graphOf(model);
  }

  run(): Draft {
    const start = this.#bestStart();
    if (start === undefined) return { wait: undefined, lines: [] };
    let { draft, left } = start;
    const unused = new Set(this.pool);
    for (let size = Number.POSITIVE_INFINITY; sizeOf(left) < size;) {
      size = sizeOf(left);
      for (const line of unused) {
        if (left.states.length === 0) return draft;
        const longer = { ...draft, lines: [...draft.lines, line] };
        const rest = this.#leftBy(longer, left, [`${longer.lines.length}`]);
        if (rest === undefined) continue;
        unused.delete(line);
        if (sizeOf(rest) === sizeOf(left) && line.kind !== "least") continue;
        draft = longer;
        left = rest;
      }
    }
    return draft;
  }

  /** Chooses the `while` that leaves the least, among the Boolean measures. */
  #bestStart() {
    const waits = this.pool.flatMap((line) =>
      line.kind === "decreases" && line.binders.length === 0 && line.measure.type.kind === "bool"
        ? { condition: line.measure, span: line.span }
        : [],
    );
    const starts = [undefined, ...waits].flatMap((wait) => {
      const draft: Draft = { wait, lines: [] };
      const left = this.#leftBy(draft, this.#graph, ["start", "wait"]);
      return left ? { draft, left } : [];
    });
    return starts.toSorted((one, other) => sizeOf(one.left) - sizeOf(other.left))[0];
  }

  /** Returns what breaks the end or the probe. Undefined if the draft is refused, or a named premise is broken. */
  #leftBy(draft: Draft, graph: Graph, premises: readonly string[]): Graph | undefined {
    const lines = [...draft.lines, this.probe];
    const model = withPremises(withDraft(this.model, { ...draft, lines }), ["Served"]);
    if (model.claims.length === this.model.claims.length) return undefined;
    const testsOf = (suffix: string | number) => {
      const claims = model.claims.flatMap(({ name }, index) => (name === `Served.${suffix}` ? index : []));
      const { system } = interpret(model, claims);
      return {
        isBadState: (state: State) => system.invariants > 0 && system.invariant(0, state) !== true,
        isBadStep: (step: readonly [State, State]) =>
          system.stepInvariants > 0 && system.stepInvariant(0, ...step) !== true,
      };
    };
    const { states, steps } = graph;
    if (premises.map(testsOf).some((each) => states.some(each.isBadState) || steps.some(each.isBadStep)))
      return undefined;
    return { states: states.filter(testsOf("end").isBadState), steps: steps.filter(testsOf(lines.length).isBadStep) };
  }
}

function sizeOf({ states, steps }: Graph): number {
  return states.length + steps.length;
}

function graphOf(model: Model): Graph {
  const engine = interpret(model, []);
  const states = new Map((initialOf(engine) as State[]).map((state) => [stateText(engine, state), state]));
  const steps = new Map<string, readonly [State, State]>();
  for (const [from, before] of states) {
    for (const after of successorsOf(engine, before).map(({ state }) => present(state))) {
      const to = stateText(engine, after);
      states.set(to, after);
      steps.set(`${from} to ${to}`, [before, after]);
    }
  }
  return { states: [...states.values()], steps: [...steps.values()] };
}
