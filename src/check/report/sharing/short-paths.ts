import type { SpecData } from "../../../core/base/spec-data.js";
import { checksum } from "../../../core/base/text-checksum.js";
import type { Status } from "../../../core/contracts/result.js";
import { LITERAL, mapData, pathReplacer } from "./replace.js";

/*
 * Removes the folders of the author's computer from a TLA+ model: `/srv/logs/a.json` becomes `.../a.json`. A path is
 * replaced wherever the model has it, and different folders get different marks. So the model finds its files, and
 * equal paths stay equal. A model that looks at the characters of a path can still get another verdict. The page
 * notices that by `withWholePaths`.
 */

export interface SpecWithData {
  readonly text: string;
  readonly files?: Readonly<Record<string, string>> | undefined;
  readonly model: string | undefined;
  readonly constants: Readonly<Record<string, string>>;
  readonly data?: SpecData | undefined;
  /** The verdict before paths were shortened, and the checksum of the spec for which it counts. */
  readonly withWholePaths?: { readonly holds: boolean; readonly checksum: number } | undefined;
}

/** The end of a text, from a path that is absolute or goes through `..`. Addresses like `https://a` have none. */
const OUTER_PATH = /(?<=^|[\s=,;"']|:(?!\/\/))(?:file:|~|[A-Za-z]:|(?:[\w.-]+[\\/])*\.\.)?[\\/]+[^\s\\/].*/s;
const FILE_ACCESS = /Serialize|Deserialize|\bCSV[A-Z]/;
const DATA_ENDING = /\.(json|ndjson|jsonl|csv|tsv|log|txt)$/i;
/** The start of a string that a message has cut off. */
const CUT_STRING = /(?<=")[^"…\n]+(?=…)/g;

/**
 * Returns the spec with short paths, and a function that shortens the same paths in its results and states.
 *
 * @param status that of a check of this spec, if it is known
 */
export function withShortPaths<Spec extends SpecWithData>(spec: Spec, status: Status | undefined) {
  const paths = shortPathsOf(spec);
  if (paths.size === 0) return { spec, shorten: <Data>(data: Data): Data => data };
  const replace = pathReplacer(paths);
  const startsPath = (start: string) => [...paths.keys()].some((path) => JSON.stringify(path).startsWith(start, 1));
  const inMessage = (text: string) => replace(text).replace(CUT_STRING, (start) => (startsPath(start) ? "" : start));
  const shorten = <Data>(data: Data): Data => mapStrings(data, inMessage);
  // The padding keeps the columns of bullet lists, and the spans of a result.
  const inLiterals = (text: string) => text.replace(LITERAL, (literal) => replace(literal).padEnd(literal.length));
  const { text, files, constants, data } = spec;
  const short: Spec = {
    ...spec,
    ...mapStrings({ text, files, constants }, inLiterals),
    data: mapStrings(data, replace),
  };
  const isDecided = status === "holds" || status === "fails";
  const withWholePaths = isDecided ? { holds: status === "holds", checksum: checksumOf(short) } : undefined;
  return { spec: { ...short, withWholePaths }, shorten };
}

/** Returns the verdict that this very spec had before its paths were shortened, if that is known. */
export function statusWithWholePaths(spec: SpecWithData): Status | undefined {
  const known = spec.withWholePaths;
  if (known === undefined || known.checksum !== checksumOf(spec)) return undefined;
  return known.holds ? "holds" : "fails";
}

function checksumOf({ text, files, model, constants }: SpecWithData): number {
  return checksum(JSON.stringify([text, files, model, constants]));
}

function mapStrings<Data>(data: Data, change: (text: string) => string): Data {
  return mapData(data, (value) => (typeof value === "string" ? change(value) : undefined));
}

/** Maps each path to its short form. */
function shortPathsOf(spec: SpecWithData): ReadonlyMap<string, string> {
  const paths = new Map<string, string>();
  const texts = [spec.text, ...Object.values(spec.files ?? {})];
  const usesFiles = texts.some((text) => /----\s*MODULE/.test(text) && FILE_ACCESS.test(text));
  if (spec.data === undefined && !usesFiles) return paths;
  const data = spec.data ?? { files: [], strings: [] };
  const files = data.files.map(({ path }) => path);
  const marks = new Map<string, string>();
  // A string of PlusCal has only ASCII characters.
  const markOf = (folder: string) =>
    marks.getOrInsertComputed(folder, () => `...${marks.size === 0 ? "" : marks.size + 1}`);
  for (const path of outerPathsOf(spec, data).sort((one, other) => one.length - other.length)) {
    if ([...paths.keys()].some((known) => isBelow(path, known))) continue;
    const isFolder = files.some((file) => isBelow(file, path));
    const isFile = !isFolder && (files.some((file) => file.startsWith(path)) || /\.\w{1,6}$/.test(path));
    const folder = path.replace(isFile ? /[\\/][^\\/]*$/ : /[\\/]$/, "");
    if (/[^.\\/]/.test(folder)) paths.set(path, markOf(folder) + path.slice(folder.length));
  }
  return paths;
}

function isBelow(path: string, folder: string): boolean {
  return path.startsWith(folder) && /[\\/]/.test(path.slice(folder.length - 1, folder.length + 1));
}

/** Returns the paths in variables and `--const`, and the other strings that are or begin the path of a data file. */
function outerPathsOf({ text, files = {}, constants }: SpecWithData, data: SpecData): string[] {
  const outer = data.files.map(({ path }) => path).filter((path) => OUTER_PATH.test(path));
  const startsFile = (string: string): boolean => outer.some((path) => path.startsWith(string));
  const isInsideFile = (string: string): boolean => data.files.some(({ path }) => path.includes(string));
  const given = [...Object.values(data.environment ?? {}), ...Object.values(constants).flatMap(literalsIn)];
  const literals = [text, ...Object.values(files)].flatMap(literalsIn);
  const written = [...literals, ...data.strings];
  // A default that was not read, or a file that is written.
  const named = literals.filter((string) => DATA_ENDING.test(string) && OUTER_PATH.exec(string)?.index === 0);
  const strings = [
    ...[...given, ...named].filter((string) => startsFile(string) || !isInsideFile(string)),
    ...written.filter((string) => OUTER_PATH.test(string) && startsFile(string)),
  ];
  const paths = [...new Set(strings.flatMap((string) => OUTER_PATH.exec(string)?.[0] ?? []))];
  // `data.strings` lacks those that only the search has read.
  const others = outer.filter((file) => !paths.some((path) => file.startsWith(path)));
  return [...paths, ...others.filter((path) => data.files.some((file) => file.text?.includes(path)))];
}

function literalsIn(text: string): string[] {
  return (text.match(LITERAL) ?? []).map((literal) => literal.slice(1, -1).replace(/\\(.)/g, "$1"));
}
