import { shownValues } from "../../../core/contracts/language/bit-words.js";
import type { TraceVariable } from "../../../core/contracts/result.js";
import { isInScope, valuesInScope } from "../../../core/contracts/scopes.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import type { Block, Context, Scalars } from "./blocks.js";
import { cellOf, compactWidthOf, widthOfCell } from "./cell.js";
import { type Drawn, graphOf, isBranching } from "./graph.js";
import { groupByKeys, keyedTables } from "./keyed.js";
import { elementList, keyList, leafOf } from "./list.js";
import { hasPairsAsKeys, nestedMatrix, pairMatrix, sequenceMatrix } from "./matrix.js";
import { Pointers } from "./pointers.js";
import type { Shape } from "./shape.js";
import { type Part, type State, Survey } from "./survey.js";

/* Chooses a table or a graph for each part of a state. docs/explorer.md#the-state states the rules. */

/** Wider values do not go into the cells of a matrix, or of a row of cells. */
const MAX_CELL_WIDTH = 14;
/** A longer sequence leaves the shared table for one with a column per index. */
const MAX_SEQUENCE_WIDTH = 24;

export interface Choices {
  /** The available width, in characters. */
  readonly room: number;
  /** Ids of the parts to leave out. */
  readonly hidden?: ReadonlySet<string>;
  /** Overrides, by id, whether a part is drawn as a graph. */
  readonly graphs?: ReadonlyMap<string, boolean>;
  readonly hasIdleKeys?: boolean;
}

export interface StateLayout {
  readonly blocks: readonly Block[];
  /** All parts, including the hidden ones. `isGraph` is undefined if a part cannot be drawn as a graph. */
  readonly parts: readonly { readonly id: string; readonly name: string; readonly isGraph: boolean | undefined }[];
}

/** Lays out the states of one model. The more states it has seen, the less the layout changes from step to step. */
export class StateTables {
  readonly #survey: Survey;
  readonly #pointers = new Map<string, Pointers>();

  constructor(readonly variables: readonly TraceVariable[]) {
    this.#survey = new Survey(variables);
  }

  /** Learns the shapes of the values from the states of a run. */
  learn(states: readonly State[]): void {
    this.#survey.addSome(states);
  }

  layOut(state: State, before: State, { room, hidden, graphs, hasIdleKeys = false }: Choices): StateLayout {
    this.#survey.add(before);
    this.#survey.add(state);
    const inScope = (each: State): State => ({
      ...each,
      values: shownValues(valuesInScope(this, each.values, state.values), this.variables),
    });
    const context = { state: inScope(state), before: inScope(before), room, hasIdleKeys };
    // Only some states have the variables of a refined spec.
    const all = this.#survey.parts().filter((part) => part.role !== "mapped" || part.read(state) !== undefined);
    const possible = this.#possibleGraphs(all);
    const drawn = possible.filter((each) => graphs?.get(each.part.id) ?? isDrawnByDefault(each, possible));
    const isVisible = ({ id, variable }: Part): boolean =>
      hidden?.has(id) !== true && (variable === undefined || isInScope(variable, this, state.values));
    const plain = all.filter((part) => isVisible(part) && !drawn.some((each) => each.part === part));
    const details = plain.filter(
      (part) => !possible.some((each) => each.part === part && each.pointers.isLikely(part)),
    );
    const sameNodes = groupBy(
      drawn.filter(({ part }) => isVisible(part)),
      ({ part, pointers }) => (part.keys === undefined ? part.id : [...pointers.nodes].join("\n")),
    );
    const pictures = [...sameNodes.values()].map((group) => graphOf(group, details, context));
    const trees = pictures.filter(({ levels }) => levels !== undefined);
    const visible = groupBy(all.filter(isVisible), ({ role }) => (role === "mapped" ? role : "own"));
    const { shows, fixed, lists } = tablesOf(visible.get("own") ?? [], context);
    const mapped = tablesOf(visible.get("mapped") ?? [], context);
    const isGraph = (part: Part): boolean | undefined =>
      possible.some((each) => each.part === part) ? drawn.some((each) => each.part === part) : undefined;
    return {
      // Lists and other graphs change their height, so they come last. A tree reserves room for all its levels.
      blocks: [
        ...shows,
        ...trees,
        ...fixed,
        ...pictures.filter((graph) => !trees.includes(graph)),
        ...lists,
        ...mapped.fixed,
        ...mapped.lists,
      ],
      parts: all.map((part) => ({ id: part.id, name: part.name, isGraph: isGraph(part) })),
    };
  }

  /** Returns the parts that can be graphs, those with several arrows per node first. */
  #possibleGraphs(parts: readonly Part[]): readonly Drawn[] {
    const possible = parts.flatMap((part) => {
      const pointers = this.#pointers.getOrInsertComputed(part.id, () => new Pointers());
      pointers.update(part, this.#survey.states);
      return pointers.isPossible ? [{ part, pointers }] : [];
    });
    return possible.toSorted((one, other) => Number(isBranching(other.part)) - Number(isBranching(one.part)));
  }
}

function isDrawnByDefault(drawn: Drawn, all: readonly Drawn[]): boolean {
  const earlier = all.slice(0, all.indexOf(drawn)).filter(({ part, pointers }) => pointers.isLikely(part));
  return drawn.pointers.isLikely(drawn.part) && !earlier.some(({ pointers }) => drawn.pointers.isInverseOf(pointers));
}

type Display = "scalar" | "column" | "nested" | "sequences" | "elements" | "keys";

function displayOf({ keys, shape, role }: Part): Display {
  const leaf = leafOf(shape);
  const isList = leaf.is("set", "seq") && hasRows(leaf.element);
  if (keys === undefined) return isList && leaf === shape ? "elements" : "scalar";
  const isSequence = shape.is("seq") && role !== "channel" && compactWidthOf(shape.element) <= MAX_CELL_WIDTH;
  if (isSequence && (shape.element.is("record") || shape.width > MAX_SEQUENCE_WIDTH)) return "sequences";
  if (isList) return "elements";
  const hasFields = [...keys.values()].some(
    ({ key }) => hasForm(key, "record") || (hasForm(key, "variant") && key.arguments !== undefined),
  );
  if (hasFields && role !== "pc" && role !== "local" && role !== "channel") return "keys";
  return shape.is("function") ? "nested" : "column";
}

/** True if each element needs a row of its own. */
function hasRows(element: Shape): boolean {
  if (element.is("record")) return true;
  if (element.is("tuple")) return element.fields.size > 2;
  return element.is("variant", "name") && element.forms.has("variant") && element.width > MAX_CELL_WIDTH;
}

function tablesOf(parts: readonly Part[], context: Context): Record<"shows" | "fixed" | "lists", readonly Block[]> {
  const displays = groupBy(parts, displayOf);
  const withDisplay = (display: Display): readonly Part[] => displays.get(display) ?? [];
  const placed: { readonly part: Part | undefined; readonly blocks: readonly Block[] }[] = [];
  for (const group of groupBy(withDisplay("scalar"), ({ role }) => String(role === "show")).values())
    placed.push({ part: group[0], blocks: [scalarsOf(group, context)] });
  for (const group of groupByKeys(withDisplay("column"))) {
    const isMatrix = group.every((part) => hasPairsAsKeys(part) && fitsMatrix(part));
    const blocks = isMatrix ? group.map((part) => pairMatrix(part, context)) : keyedTables(group, context);
    placed.push({ part: group[0], blocks });
  }
  for (const part of withDisplay("sequences")) placed.push({ part, blocks: [sequenceMatrix(part, context)] });
  for (const part of withDisplay("nested")) placed.push({ part, blocks: [nestedMatrix(part, context)] });
  const lists = [
    ...withDisplay("elements").map((part) => ({ part, blocks: [elementList(part, context)] })),
    ...withDisplay("keys").map((part) => ({ part, blocks: [keyList(part, context)] })),
  ];
  const select = (from: typeof placed, isShow: boolean): readonly Block[] =>
    from.flatMap(({ part, blocks }) => ((part?.role === "show") === isShow ? blocks : []));
  return { shows: select([...placed, ...lists], true), fixed: select(placed, false), lists: select(lists, false) };
}

function fitsMatrix({ shape, role, isProse }: Part): boolean {
  return !isProse && role !== "pc" && (role === "channel" || widthOfCell(shape) <= MAX_CELL_WIDTH);
}

function scalarsOf(parts: readonly [Part, ...Part[]], { state, before, room }: Context): Scalars {
  const isShow = parts[0].role === "show";
  const values = parts.map(({ name, role, isProse, shape, read }) => {
    const sign = role === "pc" ? " " : isProse ? ": " : " = ";
    const width = Math.min(room, name.length + sign.length + widthOfCell(shape));
    return { text: name, sign, isProse, width, cell: cellOf(read(state), read(before)) };
  });
  return {
    kind: "scalars",
    id: `scalars ${isShow || parts[0].role === "mapped" ? parts[0].role : "own"}`,
    name: parts.map(({ name }) => name).join(", "),
    isShow,
    isChanged: values.some(({ cell }) => cell.old !== undefined),
    values,
  };
}
