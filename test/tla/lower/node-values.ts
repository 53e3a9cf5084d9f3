import { present } from "../../../src/core/base/present.js";
import { compute } from "../../../src/core/model/arithmetic.js";
import { ALWAYS, type Node } from "../../../src/tla/lower/terms/index.js";

/** Returns the value of a node in a state. A condition is 0 or 1. */
export function numberOf(node: Node, cells: readonly number[], known: Map<Node, number>): number {
  const result =
    known.get(node) ??
    Number(
      resultOf(
        node,
        cells,
        node.operands.map((each) => numberOf(each, cells, known)),
      ),
    );
  if (!node.isCondition && (result < node.low || result > node.high)) throw new Error("a node has left its bounds");
  known.set(node, result);
  return result;
}

function resultOf(node: Node, cells: readonly number[], [a = 0, b = 0, c = 0]: number[]): number | boolean | bigint {
  switch (node.operation) {
    case "truth":
      return node === ALWAYS;
    case "literal":
      return node.low;
    case "cell":
    case "nextCell":
      return present(cells[node.slot]);
    case "among":
      return (node.mask >> BigInt(a - node.first.low)) & 1n;
    case "not":
      return !a;
    case "and":
      return a && b;
    case "or":
      return a || b;
    case "iff":
    case "equal":
      return a === b;
    case "less":
      return a < b;
    case "if":
      return a ? b : c;
    case "greatest":
      return Math.max(a, b);
    default:
      return compute(node.operation, a, b);
  }
}
