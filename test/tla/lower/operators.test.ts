import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { resultOrFault } from "../../../src/core/contracts/transition-system.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import type { Definition } from "../../../src/tla/core.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Expressions } from "../../../src/tla/lower/expressions/frame.js";
import { equals, Graph, literal, NEVER, type Node } from "../../../src/tla/lower/terms/index.js";
import { merge } from "../../../src/tla/lower/values/merge.js";
import { Run } from "../../../src/tla/lower/values/run.js";
import type { Symbolic } from "../../../src/tla/lower/values/symbolic.js";
import {
  fromBoolean,
  fromInteger,
  functionOf,
  Heap,
  show,
  sortedSetOf,
  type Value,
  valuesOf,
} from "../../../src/tla/values/index.js";
import { numberOf } from "./node-values.js";
import { CASES, DEFINITIONS, type List, VALUES } from "./operator-cases.js";

/* Each expression is lowered once for lists of values of x and y, and compared with the evaluator for all pairs. */

function concrete(heap: Heap, value: Symbolic, get: (node: Node) => number): Value {
  switch (value.form) {
    case "constant":
      return value.value;
    case "boolean":
      return fromBoolean(get(value.node) === 1);
    case "integer":
      return fromInteger(heap, get(value.node));
    case "mixed":
      return concrete(heap, present(value.options.find(({ guard }) => get(guard))).value, get);
    case "set":
      return sortedSetOf(
        heap,
        [...value.members].flatMap(([element, guard]) => (get(guard) ? [element] : [])),
      );
    case "function": {
      const entries = [...value.entries].filter(([, { guard }]) => get(guard));
      const values = entries.map(([, entry]) => concrete(heap, entry.value, get));
      return functionOf(
        heap,
        sortedSetOf(
          heap,
          entries.map(([key]) => key),
        ),
        values,
      );
    }
    default:
      throw new Error("a set is not built");
  }
}

function machineOf(texts: readonly string[]) {
  const module = `---- MODULE M ----
EXTENDS Integers, SequencesExt, BagsExt
CONSTANTS m, P_1, Q_1
VARIABLES x, y ${DEFINITIONS}
${Object.entries(VALUES)
  .map(([name, values]) => `${name} == <<${values}>>`)
  .join("\n")}
${texts.map((text, at) => `E${at} == ${text}`).join("\n")}
Init == x = 0 /\\ y = 0
Next == UNCHANGED <<x, y>>
====`;
  const config = { name: "M.cfg", text: "INIT Init NEXT Next CONSTANTS m = m P_1 = P_1 Q_1 = Q_1" };
  const { model, diagnostics } = compileTla(module, { name: "M.tla", config });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  const { spec } = model as TlaModel;
  return new Machine(spec, Heap.create(spec.order));
}

/** Returns the pairs with a wrong value or a lost error, and those that fail although the evaluator has a value. */
function differences({ evaluator, heap, spec, effects }: Machine, name: string, lists: readonly List[]) {
  const termOf = (each: string) => evaluator.term((spec.names.get(each) as Definition).body);
  const [xs = [], ys = []] = lists.map((list) => valuesOf(heap, evaluator.value(termOf(list))()));
  const run = new Run(heap, new Graph());
  const state = [xs, ys].map((values, slot) => {
    const cell = run.graph.cell({ slot, low: 0, high: values.length - 1 });
    return merge(
      run,
      values.map((value, at) => ({ guard: equals(cell, literal(at)), value: run.constant(value) })),
    );
  });
  const frame = new Expressions(run, evaluator, { depth: 4, enabled: () => NEVER }).frame(state, []);
  const lowered = run.attempt(() => frame.value(termOf(name)));
  const code = evaluator.value(termOf(name));
  const found = { wrong: [] as string[], needless: [] as string[] };
  for (const [i, x] of xs.entries()) {
    for (const [j, y] of ys.entries()) {
      evaluator.now.set([x, y]);
      effects.warnings.clear();
      const result = resultOrFault(code);
      const expected = typeof result === "number" && effects.warnings.size === 0 ? result : undefined;
      const known = new Map<Node, number>();
      const get = (node: Node): number => numberOf(node, [i, j], known);
      const actual = get(lowered.failure) ? undefined : concrete(heap, lowered.value, get);
      if (actual !== expected)
        found[actual === undefined ? "needless" : "wrong"].push(`${show(heap, x)}, ${show(heap, y)}`);
    }
  }
  return found;
}

describe.each(CASES)("%s and %s", (first, second, all) => {
  const texts = all.split(/;\s*/);
  const machine = machineOf(texts);
  const named = texts.map((text, at) => [text, `E${at}`] as const);
  test.each(named)("%s", (_, name) => {
    expect(differences(machine, name, [first, second])).toEqual({ wrong: [], needless: [] });
  });

  test.each(named)("%s, for values of any kind", (_, name) => {
    expect(differences(machine, name, ["anything", "anything"]).wrong).toEqual([]);
  });
});
