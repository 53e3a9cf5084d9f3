import { present } from "../../../src/core/base/present.js";
import type { Definition } from "../../../src/tla/core.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Expressions } from "../../../src/tla/lower/expressions/frame.js";
import { equals, Graph, literal, NEVER, type Node } from "../../../src/tla/lower/terms/index.js";
import { merge } from "../../../src/tla/lower/values/merge.js";
import { Run } from "../../../src/tla/lower/values/run.js";
import type { Symbolic } from "../../../src/tla/lower/values/symbolic.js";
import { elementsOf, force, Heap, tupleOf, type Value, valuesOf } from "../../../src/tla/values/index.js";
import { fromInteger, fromString, kindOf, toBoolean, toInteger, toText } from "../../../src/tla/values/scalars.js";
import { numberOf } from "../../tla/lower/node-values.js";
import { modelOf } from "./checker.js";

export type Operand = number | string | readonly Operand[];
/** An array has the elements of a set, or the values of a function, in their stored order. */
export type Plain = boolean | number | string | readonly Plain[];

function intern(heap: Heap, operand: Operand): Value {
  if (typeof operand === "number") return fromInteger(heap, operand);
  if (typeof operand === "string") return fromString(heap, operand);
  const items = operand.map((item) => intern(heap, item));
  return tupleOf(heap, items);
}

function plain(heap: Heap, value: Value): Plain {
  const kind = kindOf(heap, value);
  if (kind === "integer") return toInteger(heap, value);
  if (kind === "boolean") return toBoolean(heap, value);
  if (kind === "string") return toText(heap, value);
  return (kind === "set" ? elementsOf : valuesOf)(heap, force(heap, value)).map((part) => plain(heap, part));
}

function plainIn(heap: Heap, value: Symbolic, get: (node: Node) => number): Plain {
  switch (value.form) {
    case "constant":
      return plain(heap, value.value);
    case "boolean":
      return get(value.node) === 1;
    case "integer":
      return get(value.node);
    case "mixed":
      return plainIn(heap, present(value.options.find(({ guard }) => get(guard))).value, get);
    case "set":
      return [...value.members].filter(([, guard]) => get(guard)).map(([element]) => plain(heap, element));
    case "function":
      return [...value.entries.values()]
        .filter(({ guard }) => get(guard))
        .map((each) => plainIn(heap, each.value, get));
    default:
      throw new Error("a set is not built");
  }
}

/** Computes expressions in the variables x and y, whose ranges are X and Y. */
export function calculatorOf(texts: readonly string[]) {
  const module = String.raw`---- MODULE M ----
EXTENDS Integers, SequencesExt, BagsExt
VARIABLES x, y
X == {x[i] : i \in DOMAIN x}
Y == Range(y)
${texts.map((text, at) => `E${at} == ${text}`).join("\n")}
Init == x = 0 /\ y = 0
Next == UNCHANGED <<x, y>>
====`;
  const { spec } = modelOf({ "M.tla": module, "M.cfg": "INIT Init NEXT Next" }) as TlaModel;
  const { evaluator, heap } = new Machine(spec, Heap.create(spec.order));
  const termOf = (text: string) => evaluator.term((spec.names.get(`E${texts.indexOf(text)}`) as Definition).body);
  return {
    evaluated(text: string): (x: Operand, y: Operand) => Plain {
      const code = evaluator.value(termOf(text));
      return (x, y) => {
        evaluator.now.set([intern(heap, x), intern(heap, y)]);
        return plain(heap, code());
      };
    },
    /** Lowers the expression for an x among `xs`, and a constant y. */
    lowered(text: string, xs: readonly number[], y: number): (x: number) => Plain {
      const run = new Run(heap, new Graph());
      const cell = run.graph.cell({ slot: 0, low: Math.min(...xs), high: Math.max(...xs) });
      const constant = (n: number) => run.constant(intern(heap, n));
      const cases = xs.map((x) => ({ guard: equals(cell, literal(x)), value: constant(x) }));
      const expressions = new Expressions(run, evaluator, { depth: 4, enabled: () => NEVER });
      const frame = expressions.frame([merge(run, cases), constant(y)], []);
      const { value, failure } = run.attempt(() => frame.value(termOf(text)));
      return (x) => {
        const known = new Map<Node, number>();
        const get = (node: Node): number => numberOf(node, [x], known);
        return get(failure) ? "failure" : plainIn(heap, value, get);
      };
    },
  };
}
