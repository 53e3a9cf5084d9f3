import type { DeclaredComparison } from "../../../src/core/base/claims.js";
import { unlessThrown } from "../../../src/core/base/unless-thrown.js";
import type { SpecInput } from "../../types.js";
import { VERDICT_MODES, type VerdictMode } from "../result/hidden-verdict.js";

/*
 * A link keeps its content after `#`, so that no server sees it: either the path of a bundled spec, such as
 * `#specs/bakery.steps` or `#specs/byzantine.steps?model=four`, or a version, a full stop, and a snapshot as compressed
 * JSON. The query `?proof&every=N,T&without=Lemma&also=deadlock` opens the proof, `?model=four&scene` the scene,
 * `?play` its game, `?graph` the state graph, and `?run=late` a run in its model. Links are untrusted data.
 * `?diagram` opens the space-time diagram, even if there is a scene, and `&scene=table` the table of the scene.
 * `?run=late&state=6` opens a run in that state, and `?model=hasty&state=8` the trace of a failure.
 */

const VERSION = "1";
/** Maximum number of characters of a spec. */
export const MAX_TEXT = 1_000_000;
/** Maximum number of characters of a link. Firefox opens up to 1 MiB, and Chrome 2 MiB. */
const MAX_LINK = 1_000_000;

export interface LinkedWalk {
  /** The fingerprints of the first state and of each step. */
  readonly names: readonly number[];
  /** A second checksum for each of `names`. Links of releases up to 0.3.0 have none. */
  readonly details?: readonly number[] | undefined;
  /** The name of the outcome whose trace this is. Two outcomes can have the same steps and different loops. */
  readonly outcome?: string | undefined;
  /** How a game has ended: by a stop, or by the step with this `failureFingerprint`. */
  readonly end?: "stop" | number | undefined;
  /** Index of the current state. */
  readonly position: number;
}

export interface ProofChoices {
  /** The constants for all of whose values the proof counts. */
  readonly every?: readonly string[] | undefined;
  /** The claims that the table leaves out. */
  readonly without?: readonly string[] | undefined;
  /** The properties, or `deadlock`, that it tries on request. */
  readonly also?: readonly string[] | undefined;
  /** Links of earlier releases have it. It has no effect: the text says what is a lemma. */
  readonly lemmas?: readonly string[] | undefined;
}

/** Everything that is needed to restore the page. */
export interface Snapshot {
  readonly spec: SpecInput;
  readonly walk?: LinkedWalk | undefined;
  /** The name of the run of the spec that is shown. It takes the place of the walk, except for its position. */
  readonly run?: string | undefined;
  readonly tab?: string | undefined;
  readonly expressions?: readonly string[] | undefined;
  readonly groupBy?: readonly string[] | undefined;
  readonly verdict?: VerdictMode | undefined;
  /** The open comparison. Its first run is the walk. */
  readonly comparison?: DeclaredComparison | undefined;
  readonly proof?: ProofChoices | undefined;
  /** True if the walk is a game in the scene. */
  readonly isPlaying?: true | undefined;
  /** True if the scene is shown as a table. */
  readonly isSceneTable?: true | undefined;
  /** True if the page has only the verdict and a picture. */
  readonly isCalm?: true | undefined;
}

/** Returns a link to the explorer at an address. */
export async function linkTo(snapshot: Snapshot, address: string): Promise<string> {
  // A browser may refuse to parse a long address.
  return new URL("#", address).href + (await pack(snapshot));
}

/** Like `linkTo`, but undefined if the link is too large for a browser or for `readLink`. */
export async function usableLinkTo(snapshot: Snapshot, address: string): Promise<string | undefined> {
  const link = await linkTo(snapshot, address);
  if (link.length > MAX_LINK) return undefined;
  const opened = await readLink(new URL(link).hash).catch(() => undefined);
  return opened && link;
}

/** True for the address of a file, which shows its folders. */
export function isOnDisk(address: string): boolean {
  return !/^https?:/i.test(address);
}

/** Returns the reason why an address works only on this computer; undefined if it may work on others. */
export function whyLocal(address: string): string | undefined {
  if (isOnDisk(address)) return "it points to a file on your disk";
  const { hostname } = new URL(address);
  const isLoopback = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|(.+\.)?localhost\.?)$/.test(hostname);
  return isLoopback ? `every computer takes ${hostname} to mean itself` : undefined;
}

/** Returns the path of a bundled spec with its query, or a snapshot; undefined for an empty fragment. */
export async function readLink(hash: string): Promise<string | Snapshot | undefined> {
  const text = hash.replace(/^#/, "");
  if (text === "") return undefined;
  if (/\.(steps|tla)(\?((model|run)=.+|(proof|scene|play|graph|diagram)(&.+)?))?$/.test(text))
    return unlessThrown([URIError], () => decodeURIComponent(text)) ?? text;
  const [version, packed] = text.split(".");
  if (version !== VERSION || packed === undefined) throw new Error("This version of Everystep cannot open this link.");
  try {
    const data: unknown = JSON.parse(await unpack(packed));
    const snapshot = parseSnapshot(data);
    // A link of 0.3.0 was made from the translation in the file, even from a stale one.
    const isOfFile = hasTranslation(snapshot.spec) && record(record(data).spec).pluscal === undefined;
    return isOfFile ? { ...snapshot, spec: { ...snapshot.spec, pluscal: "file" } } : snapshot;
  } catch (error) {
    if (error instanceof RangeError) throw new Error("This link holds too much. Ask its sender for a saved page.");
    throw new Error("This link is damaged. A part of it may be missing.");
  }
}

interface ShortLink extends Pick<SpecInput, "file" | "model">, Omit<Snapshot, "spec"> {
  /** The index of the state in which the run or the trace opens. */
  readonly position?: number | undefined;
}

/** Splits the path of a bundled spec from its query. */
export function parsePath(path: string): ShortLink {
  const [file = "", text] = path.split("?");
  const query = new URLSearchParams(text);
  const [every, without, also] = ["every", "without", "also"].map((key) => query.get(key)?.split(",").filter(Boolean));
  const model = query.get("model") ?? undefined;
  const run = query.get("run") ?? undefined;
  const state = query.get("state") ?? "";
  const link = { file, model, run, position: /^\d+$/.test(state) ? Number(state) : undefined };
  if (query.has("play")) return { ...link, tab: "Scene", isPlaying: true };
  if (query.has("scene")) return { ...link, tab: "Scene", isSceneTable: query.get("scene") === "table" || undefined };
  if (query.has("graph")) return { ...link, tab: "State graph" };
  if (query.has("diagram")) return { ...link, tab: "Space-time" };
  return { ...link, ...(query.has("proof") && { tab: "Proof", proof: { every, without, also } }) };
}

function hasTranslation({ text, files = {} }: SpecInput): boolean {
  return [text, ...Object.values(files)].some((each) => /BEGIN +TRANSLATION/.test(each));
}

async function pack(snapshot: Snapshot): Promise<string> {
  const { spec } = snapshot;
  const data = hasTranslation(spec) ? { ...snapshot, spec: { ...spec, pluscal: spec.pluscal ?? "auto" } } : snapshot;
  const stream = new Blob([JSON.stringify(data)]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return `${VERSION}.${btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

/** Decompresses no more than a lab and its answer can have: a short link could hold gigabytes. */
async function unpack(text: string): Promise<string> {
  const bytes = Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (each) => each.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw")).getReader();
  const decoder = new TextDecoder();
  let result = "";
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return result + decoder.decode();
    result += decoder.decode(value, { stream: true });
    if (result.length > 3 * MAX_TEXT) throw new RangeError("too long");
  }
}

/** @throws TypeError if the data is not a snapshot */
export function parseSnapshot(data: unknown): Snapshot {
  const { spec, walk, run, tab, expressions, groupBy, verdict, comparison, proof } = record(data);
  return {
    spec: parseSpec(spec),
    walk: optional(walk, parseWalk),
    run: optional(run, string),
    tab: optional(tab, string),
    expressions: optional(expressions, strings),
    groupBy: optional(groupBy, strings),
    verdict: VERDICT_MODES.find((mode) => mode === verdict),
    comparison: optional(comparison, parseComparison),
    proof: optional(proof, parseProof),
    isPlaying: record(data).isPlaying === true || undefined,
    isSceneTable: record(data).isSceneTable === true || undefined,
    isCalm: record(data).isCalm === true || undefined,
  };
}

/** @throws TypeError if the data is not a spec */
export function parseSpec(spec: unknown): SpecInput {
  const {
    file,
    text,
    lab,
    model,
    constants = {},
    allClaims,
    checksDeadlock,
    files,
    sameFiles,
    proposal,
    pluscal,
    isRenewed,
    shownValues,
    data,
    missingData,
    withWholePaths,
  } = record(spec);
  return {
    file: string(file),
    text: string(text),
    ...(lab === undefined ? {} : { lab: string(lab) }),
    model: optional(model, string),
    constants: stringsByName(constants),
    allClaims: allClaims === true,
    ...(checksDeadlock === false && { checksDeadlock }),
    files: optional(files, stringsByName),
    ...(proposal === undefined ? {} : { proposal: string(proposal) }),
    ...(sameFiles === undefined ? {} : { sameFiles: stringsByName(sameFiles) }),
    ...((pluscal === "algorithm" || pluscal === "file") && { pluscal }),
    ...(isRenewed === true && { isRenewed }),
    ...(shownValues !== undefined && { shownValues: stringsByName(shownValues) }),
    ...(data !== undefined && { data: parseData(data) }),
    ...(missingData !== undefined && { missingData: parseDataNames(missingData) }),
    ...(withWholePaths !== undefined && { withWholePaths: parseVerdict(withWholePaths) }),
  };
}

function parseDataNames(data: unknown): SpecInput["missingData"] {
  const { files, variables } = record(data);
  return { files: strings(files), variables: strings(variables) };
}

function parseVerdict(data: unknown): SpecInput["withWholePaths"] {
  const { holds, checksum } = record(data);
  return { holds: holds === true, checksum: Number(checksum) };
}

function parseData(data: unknown): SpecInput["data"] {
  const { files, environment, strings: order } = record(data);
  const parseFile = (file: unknown) => {
    const { path, text } = record(file);
    // A log may be longer than a spec.
    return { path: string(path), ...(typeof text === "string" && { text }) };
  };
  return {
    files: Object.values(record(files)).map(parseFile),
    strings: [...strings(order)],
    ...(environment !== undefined && { environment: stringsByName(environment) }),
  };
}

function parseWalk(data: unknown): LinkedWalk {
  const { names, details, outcome, end, position } = record(data);
  if (!isCount(position)) throw new TypeError("not a walk");
  return {
    names: counts(names),
    details: optional(details, counts),
    outcome: optional(outcome, string),
    ...((end === "stop" || isCount(end)) && { end }),
    position,
  };
}

function parseComparison(data: unknown): DeclaredComparison {
  const { title, model, view, ends } = record(data);
  return {
    title: string(title),
    model: optional(model, string),
    view: optional(view, string),
    ends: optional(ends, string),
  };
}

function parseProof(data: unknown): ProofChoices {
  const { every, without, also, lemmas } = record(data);
  return {
    every: optional(every, strings),
    without: optional(without, strings),
    also: optional(also, strings),
    lemmas: optional(lemmas, strings),
  };
}

function counts(value: unknown): readonly number[] {
  if (!Array.isArray(value) || !value.every(isCount)) throw new TypeError("not a list of counts");
  return value;
}

export function optional<Value>(value: unknown, parse: (value: unknown) => Value): Value | undefined {
  return value === undefined ? undefined : parse(value);
}

export function string(value: unknown): string {
  if (typeof value !== "string" || value.length > MAX_TEXT) throw new TypeError("not a string");
  return value;
}

export function strings(value: unknown): readonly string[] {
  return Object.values(stringsByName(value));
}

function stringsByName(value: unknown): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(record(value)).map(([name, each]) => [name, string(each)]));
}

export function record(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) throw new TypeError("not a record");
  return value as Record<string, unknown>;
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
