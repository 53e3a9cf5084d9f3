import { ALWAYS, and, assuming, equals, literal, NEVER, type Node, not, or } from "../terms/index.js";
import { BLOCKED, type Step } from "./steps.js";

/* A guard such as `S \subseteq sent` rules out most rows of a loop. One test of a bit mask then skips such a row. */

/** A row that has this number in this column has no branch and no failure, unless the condition holds. */
export interface Requirement {
  readonly column: number;
  readonly number: number;
  /** It reads no picked cell. */
  readonly condition: Node;
}

export const MAX_REQUIREMENTS = 32;
const MAX_NUMBERS = 8;

export function requirementsOf(cells: readonly Node[], body: Step): readonly Requirement[] {
  let guard = ALWAYS;
  for (let step = body; step.kind === "if" && step.no === BLOCKED; step = step.yes) guard = and(guard, step.condition);
  const known = new Map(cells.map((cell) => [cell, true]));
  const isPicked = (node: Node): boolean => known.getOrInsertComputed(node, () => node.operands.some(isPicked));
  const found: Requirement[] = [];
  for (const [column, cell] of cells.entries()) {
    for (let number = cell.low; number <= cell.high && cell.high - cell.low < MAX_NUMBERS; number++) {
      const condition = weakened(guard, equals(cell, literal(number)), isPicked);
      if (condition !== ALWAYS) found.push({ column, number, condition });
    }
  }
  return found.slice(0, MAX_REQUIREMENTS);
}

/** Returns a condition without picked cells that follows from a guard and a fact. */
function weakened(guard: Node, fact: Node, isPicked: (node: Node) => boolean): Node {
  const [weaker, stronger] = [new Map<Node, Node>(), new Map<Node, Node>()];
  /** @param unknown replaces the parts that the fact does not decide */
  const replace = (node: Node, unknown: Node): Node =>
    (unknown === ALWAYS ? weaker : stronger).getOrInsertComputed(node, () => {
      const { operation, first, second } = node;
      if (!isPicked(node)) return node;
      if (operation === "not") return not(replace(first, not(unknown)));
      if (operation === "and") return and(replace(first, unknown), replace(second, unknown));
      if (operation === "or") return or(replace(first, unknown), replace(second, unknown));
      const truth = assuming(fact, node);
      return truth === ALWAYS || truth === NEVER ? truth : unknown;
    });
  return replace(guard, ALWAYS);
}
