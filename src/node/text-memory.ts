import { getHeapStatistics } from "node:v8";
import { MemoryWatch } from "../check/memory-watch.js";
import { CallError, callError, DATA_EXCEEDS_MEMORY, SPEC_EXCEEDS_MEMORY } from "../core/base/call-error.js";
import type { Diagnostic } from "../core/base/diagnostic.js";
import { languageOfFile } from "../core/contracts/language.js";
import { formatSize } from "../core/report/phrases.js";
import { fitsWithoutGarbage } from "../speed/search/storage/garbage.js";
import { defaultMemory } from "./free-memory.js";
import { collectGarbage, isHeapExhausted } from "./heap-watch.js";

/* The memory for data files, and for compiling a spec, which is estimated from the number of its tokens. */

const MIB = 2 ** 20;
/** Fewer characters are read without a look at the memory. */
const SMALL_SPEC = 2 ** 16;

/** `least` is below all that was measured, so that no spec that fits is refused. `ample` is above it. */
const BYTES = {
  process: { least: 64 * MIB, ample: 128 * MIB },
  steps: { least: 250, ample: 1200 },
  tla: { least: 90, ample: 800 },
};

/** The errors to report if a large spec turns out not to fit. */
export interface LargeSpec {
  /** In resident bytes. */
  readonly limit: number;
  readonly atLimit: Diagnostic;
  readonly atFullHeap: Diagnostic;
}

export interface ReadText {
  (path: string): string;
  /** For `withMemoryObserver`, while the texts are compiled. */
  readonly observer?: () => void;
}

const CALLS_BETWEEN_LOOKS = 2048;
/** A `MemoryWatch` keeps a reserve, which a refusal does not need. */
const WITHOUT_RESERVE = 1.06;

function observerOf({ limit, atLimit, atFullHeap }: LargeSpec): () => void {
  const watch = new MemoryWatch({ resident: process.memoryUsage.rss, collectGarbage }, WITHOUT_RESERVE * limit);
  let calls = 0;
  return () => {
    if (++calls % CALLS_BETWEEN_LOOKS !== 0) return;
    if (watch.isFull()) throw new CallError(atLimit);
    if (isHeapExhausted()) throw new CallError(atFullHeap);
  };
}

/**
 * Returns a reader for the files of one spec. It throws E0709 if they cannot fit. If they might, it leaves the watch to
 * `onLarge`, or else to its observer.
 */
export function readWithin(memory: number | undefined, read: ReadText, onLarge?: (spec: LargeSpec) => void): ReadText {
  const files = new Map<string, { readonly path: string; readonly text: string; tokens?: number }>();
  let observe: (() => void) | undefined;
  const readFitting = (path: string): string => {
    const text = read(path);
    files.getOrInsert(path, { path, text });
    const all = [...files.values()].sort((one, other) => other.text.length - one.text.length);
    const size = all.reduce((sum, file) => sum + file.text.length, 0);
    if (size < SMALL_SPEC) return text;
    const language = languageOfFile(path);
    let tokens = 0;
    for (const file of all) {
      file.tokens ??= countTokens(language === "tla" ? codeOfModule(file.text) : codeOfSteps(file.text));
      tokens += file.tokens;
    }
    const { least, ample } = BYTES[language];
    const spec = describe(all[0]?.path ?? path, size, memory ?? defaultMemory().bytes, ample * tokens);
    if (BYTES.process.least + least * tokens > spec.limit) throw new CallError(spec.atLimit);
    const heap = getHeapStatistics().heap_size_limit;
    if (least * tokens > heap) throw new CallError(spec.atFullHeap);
    if (BYTES.process.ample + ample * tokens <= Math.min(spec.limit, heap)) return text;
    if (onLarge === undefined) observe = observerOf(spec);
    else onLarge(spec);
    return text;
  };
  return Object.assign(readFitting, { observer: () => observe?.() });
}

function describe(path: string, size: number, limit: number, ample: number): LargeSpec {
  const cause = `the spec with \`${path}\` has ${formatSize(size)} of text, and does not fit into`;
  const mebibytesAbove = (bytes: number): number =>
    100 * Math.ceil(Math.max(BYTES.process.ample + ample, 1.5 * bytes) / (100 * MIB));
  const ofProcess = `it needs up to about \`--memory ${mebibytesAbove(limit)}m\``;
  const heap = mebibytesAbove(getHeapStatistics().heap_size_limit);
  const ofHeap = `it needs up to about \`NODE_OPTIONS=--max-old-space-size=${heap}\``;
  return {
    limit,
    atLimit: callError(SPEC_EXCEEDS_MEMORY, `${cause} ${formatSize(limit)} of memory`, ofProcess).diagnostic,
    atFullHeap: callError(SPEC_EXCEEDS_MEMORY, `${cause} the heap of Node`, ofHeap).diagnostic,
  };
}

/** Counts adjacent signs as one token, and so never too many. */
function countTokens(code: string): number {
  let count = 0;
  for (const _ of code.matchAll(/\\?[\w\u0080-\uffff]+|[^\s\w]+/g)) count += 1;
  return count;
}

function codeOfSteps(text: string): string {
  return text.replace(/"[^"\n]*"|\/\/[^\n]*/g, " ");
}

/** Leaves out the text of strings and comments, and that around the module. */
function codeOfModule(text: string): string {
  const module = text.slice(Math.max(0, text.search(/----\s*MODULE/)));
  const inCode = /\(\*|"(?:[^"\\\n]+|\\.)*"?|\\\*[^\n]*|====|$/g;
  const inComment = /\(\*|\*\)|$/g;
  const pieces: string[] = [];
  for (let at = 0, depth = 0; at < module.length;) {
    const pattern = depth === 0 ? inCode : inComment;
    pattern.lastIndex = at;
    const { 0: sign, index } = pattern.exec(module) as RegExpExecArray;
    if (depth === 0) pieces.push(module.slice(at, index), sign.startsWith('"') ? "s" : "");
    if (sign === "====") break;
    depth += Number(sign === "(*") - Number(sign === "*)");
    at = index + sign.length;
  }
  return pieces.join(" ");
}

/** Returns `DataHost.reserve` for a limit on the resident bytes of the process, by default that of `--memory`. */
export function reserveWithin(memory: number | undefined): (path: string, bytes: number) => void {
  let limit = memory;
  return (path, bytes) => {
    limit ??= defaultMemory().bytes;
    const most = limit - bytes;
    if (fitsWithoutGarbage(() => process.memoryUsage.rss() <= most, collectGarbage)) return;
    const message = `the data of \`${path}\` does not fit into ${Math.round(limit / 2 ** 20)} MiB of memory`;
    throw callError(DATA_EXCEEDS_MEMORY, message, "allow more memory, or check a part of the file");
  };
}
