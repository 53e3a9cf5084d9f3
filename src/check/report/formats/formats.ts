/*
 * The formats of `check`, `simulate` and `trace`, and of `formatReport` and `formatTrace`. To add one, add a row. The
 * type checker then points to each `switch` that needs a case.
 *
 * `everystep --help` loads this file, so it imports nothing.
 */

export type FormatKind =
  /** The whole result of a check or a simulation. See format-result.ts. */
  | "result"
  /** One trace, for another tool. A simulation has no such format. See format-result.ts. */
  | "trace"
  /** The explorer with the result of a check. Only the command writes it. See cli/format-html.ts. */
  | "page"
  /** A TLA+ module with which TLC reaches a violation. Only the command writes it. See cli/tlc/replay.ts. */
  | "replay"
  /** One trace, in columns. A column that is an expression needs the model. See tools/pictures/figures.ts. */
  | "table"
  /** A drawing of one trace. It needs the model. See tools/pictures/figures.ts. */
  | "picture";

/** Help and error messages list the formats in this order. */
const FORMATS = {
  text: "result",
  json: "result",
  itf: "trace",
  tlc: "replay",
  mermaid: "trace",
  html: "page",
  markdown: "table",
  csv: "table",
  svg: "picture",
  scene: "picture",
} as const satisfies Record<string, FormatKind>;

export type Format = keyof typeof FORMATS;
export type FormatOfKind<Kind extends FormatKind> = {
  [Name in Format]: (typeof FORMATS)[Name] extends Kind ? Name : never;
}[Format];

/** The formats of a trace that may need the model. `formatFigure` writes them. */
export type FigureFormat = FormatOfKind<"table" | "picture">;
/** Only the command writes a scene, because an exported type must not get wider. */
export type ReportFormat = Exclude<FormatOfKind<"result" | "trace"> | FigureFormat, "scene">;

export const formats = Object.keys(FORMATS) as readonly Format[];
/** The formats for which a user can choose the columns. */
export const columnFormats: readonly string[] = ["text", ...formatsOfKind("table")];
export const simulationFormats = formatsOfKind("result", "table", "picture");
export const reportFormats = formatsOfKind("result", "trace", "table", "picture");
/** The formats of a trace that comes without a result. */
export const traceFormats = ["text", ...formatsOfKind("trace", "table", "picture")] as const;

function formatsOfKind<Kind extends FormatKind>(...kinds: Kind[]): readonly FormatOfKind<Kind>[] {
  return formats.filter((format) => isOfKind(format, ...kinds));
}

/** True if the name is that of a format of one of the kinds. */
export function isOfKind<Kind extends FormatKind>(
  name: string | undefined,
  ...kinds: Kind[]
): name is FormatOfKind<Kind> {
  return formats.some((format) => format === name && kinds.some((kind) => kind === FORMATS[format]));
}

export function isFigureFormat(format: string): format is FigureFormat {
  return isOfKind(format, "table", "picture");
}
