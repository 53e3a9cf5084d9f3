/* Loads Z3 from the folder z3/ of the site. src/node/z3-files.ts makes its files. */

import type { Solver } from "../../src/tools/prove/solver/session.js";
import { instantiate, solverOf, type Z3Instance } from "../../src/tools/prove/solver/z3-instance.js";
import { type NoSolver, noSolver } from "./no-solver.js";

/** In bytes. Not every server gives the total. */
export interface Download {
  readonly loaded: number;
  readonly total: number | undefined;
}

export interface LoadedSolver {
  readonly kind: "solver";
  readonly solver: Solver;
  /** With this, another worker starts Z3 without downloading and compiling it. */
  readonly module: WebAssembly.Module;
}

const WASM_MAGIC = "0,97,115,109";
const GZIP_MAGIC = "31,139";
const PROGRESS_BYTES = 200_000;

let compiled: WebAssembly.Module | undefined;
let loading: Promise<LoadedSolver | NoSolver> | undefined;

/** Returns the solver of this worker. After a failure or a crash of Z3, the next call starts again. */
export async function loadSolver(
  onProgress?: (download: Download) => void,
  module?: WebAssembly.Module,
): Promise<LoadedSolver | NoSolver> {
  compiled ??= module;
  loading ??= load(onProgress);
  const answer = await loading;
  if (answer.kind === "no solver") loading = undefined;
  return answer;
}

async function load(onProgress: ((download: Download) => void) | undefined): Promise<LoadedSolver | NoSolver> {
  let start: (options: object) => Promise<Z3Instance>;
  let bytes: ArrayBuffer | undefined;
  try {
    if (compiled === undefined) {
      bytes = await download(onProgress);
      if (bytes === undefined) return noSolver("missing");
    }
    start = (await import(/* @vite-ignore */ addressOf("z3.js"))).default;
  } catch {
    return noSolver("download");
  }
  try {
    const module = compiled ?? (await WebAssembly.compile(bytes as ArrayBuffer));
    compiled = module;
    const solver = solverOf(await instantiate(start, module), () => {
      loading = undefined;
    });
    return { kind: "solver", solver, module };
  } catch (error) {
    return noSolver(error instanceof RangeError || /out of memory/i.test(String(error)) ? "memory" : "browser");
  }
}

function addressOf(name: string): string {
  return new URL(`z3/${name}`, new URL(/* @vite-ignore */ "..", import.meta.url)).href;
}

/** Returns undefined if the site has no Z3. Some hosts answer every unknown address with a page. */
async function download(onProgress: ((download: Download) => void) | undefined): Promise<ArrayBuffer | undefined> {
  const { ok, status, body, headers } = await fetch(addressOf("z3.bin"));
  if (status >= 500) throw new Error(`status ${status}`);
  if (!ok || body === null) return undefined;
  const total = headers.has("content-encoding") ? undefined : Number(headers.get("content-length")) || undefined;
  let [loaded, reported] = [0, 0];
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, next) {
      next.enqueue(chunk);
      loaded += chunk.length;
      if (loaded - reported < PROGRESS_BYTES) return;
      reported = loaded;
      onProgress?.({ loaded, total });
    },
  });
  const bytes = await new Response(body.pipeThrough(counter)).arrayBuffer();
  const head = new Uint8Array(bytes.slice(0, 4)).join();
  if (head !== WASM_MAGIC && !head.startsWith(GZIP_MAGIC)) return undefined;
  onProgress?.({ loaded, total: loaded });
  if (head === WASM_MAGIC) return bytes;
  return new Response(new Response(bytes).body?.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}
