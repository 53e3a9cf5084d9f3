import type { Cell, Mark } from "./cell.js";
import type { State } from "./survey.js";

/* The description of a state that a page draws. Widths are in characters of a fixed-width font. */

export type Block = Scalars | Table | Graph;

interface Common {
  /** The same in every state. */
  readonly id: string;
  /** The names of the parts in the block. */
  readonly name: string;
  readonly isChanged: boolean;
}

/** Values without rows, side by side. */
export interface Scalars extends Common {
  readonly kind: "scalars";
  readonly isShow: boolean;
  readonly values: readonly Scalar[];
}

export interface Scalar {
  readonly text: string;
  /** Stands between the name and the value. */
  readonly sign: string;
  readonly cell: Cell;
  readonly isProse: boolean;
  readonly width: number;
}

export interface Heading {
  readonly text: string;
  /** The full name, if `text` is only its end. */
  readonly name?: string | undefined;
  readonly isShow?: boolean | undefined;
}

export interface Table extends Common {
  readonly kind: "table";
  /** Undefined if the headings name the parts. */
  readonly title: string | undefined;
  /** True if rows come and go with the elements of a collection. */
  readonly isList?: boolean;
  /** Explains the cells: `term·value`. */
  readonly legend?: string | undefined;
  /** The first column holds the headings of the rows. */
  readonly columns: readonly (Heading & { readonly width: number })[];
  readonly rows: readonly Row[];
  /** Keys that are left out because their values are blank in all known states. */
  readonly idle: readonly string[];
  /** Numbers of rows and columns that are left out because of a limit. */
  readonly omittedRows: number;
  readonly omittedColumns: number;
}

export interface Row extends Heading {
  readonly cells: readonly TableCell[];
  readonly mark?: Mark | undefined;
  /** Fields that have no column. They share the last column if the row has no cell for it. */
  readonly rest?: readonly { readonly name: string; readonly cell: Cell }[];
}

export interface TableCell extends Cell {
  /** The process whose label this is: `P(1)`. */
  readonly process?: string | undefined;
  readonly isProse?: boolean | undefined;
}

export interface Graph extends Common {
  readonly kind: "graph";
  /** For a tree whose nodes have details, the most levels that it is known to reach. */
  readonly levels: number | undefined;
  /** Names the details of the nodes. */
  readonly legend: string;
  /** True if the arrows can form a cycle, so that the nodes keep fixed places on a circle. */
  readonly isRing: boolean;
  readonly nodes: readonly { readonly key: string; readonly details: readonly Cell[] }[];
  readonly edges: readonly Edge[];
}

export interface Edge {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  /** The index of its part among those of the graph. */
  readonly part: number;
  readonly isAdded: boolean;
}

/** What every block is made from. */
export interface Context {
  readonly state: State;
  /** The previous state. In an initial state, that state itself. */
  readonly before: State;
  /** The available width. */
  readonly room: number;
  /** True if keys without values get their rows and columns. */
  readonly hasIdleKeys: boolean;
}

/** Characters that the margins of a cell take. */
export const PADDING = 1.5;

export function hasChange(rows: readonly Row[]): boolean {
  return rows.some(({ mark, cells }) => mark !== undefined || cells.some(({ old }) => old !== undefined));
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

export const widest = (texts: readonly string[]): number => texts.reduce((max, { length }) => Math.max(max, length), 1);

/** Cuts the widest columns down, but not below `least`, until all fit. The result includes the margins. */
export function fitWidths(wanted: readonly number[], least: readonly number[], room: number): readonly number[] {
  const capped = (cap: number) => wanted.map((width, at) => Math.max(least[at] ?? 1, Math.min(width, cap)) + PADDING);
  let cap = Math.min(Math.max(...wanted), Math.floor(room));
  while (cap > 1 && sum(capped(cap)) > room) cap -= 1;
  return capped(cap);
}
