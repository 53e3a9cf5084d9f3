import type { EmittedParts } from "../../abi/abi.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import type { Chunk } from "../layout/state-layout.js";
import { defineRepresentative } from "../symmetry/canonicalize.js";
import { defineIntern } from "../values/intern.js";
import { keepNodes } from "../values/passes.js";

/*
 * Converts between states in frames and packed states. If the layout has chunks (compiler/layout/state-layout.ts), each
 * chunk is a heap node and the packed state holds its number. Most steps leave most chunks unchanged.
 */

export function unpackState(state: Local, frame: number, f: FunctionContext): void {
  const { code } = f;
  const { chunks, words } = f.context.layout;
  if (chunks.length === 0) {
    f.copyState(state, frame);
    return;
  }
  const node = f.local("i32");
  chunks.forEach((chunk, at) => {
    code
      .get(state)
      .memory("i32.load", 4 * at)
      .i32(2)
      .op("i32.shl")
      .set(node);
    forEachPair(chunk, (word, type) => {
      code.i32(frame + 4 * word).get(node);
      code.memory(`${type}.load`, 8 + 4 * (word - chunk.first));
      code.memory(`${type}.store`);
    });
  });
  const first = firstUnchunked(chunks);
  forEachPair({ first, words: words - first }, (word, type) => {
    code.i32(frame + 4 * word).get(state);
    code.memory(`${type}.load`, 4 * (word - first + chunks.length));
    code.memory(`${type}.store`);
  });
}

/** Unpacks the state to expand. `pushPacked` reuses the node numbers of its chunks. */
export function unpackSource(state: Local, f: FunctionContext): void {
  const { code, context } = f;
  unpackState(state, f.frames.at(0), f);
  context.layout.chunks.forEach((_, at) => {
    code.copyWord(state, 4 * at, sourceNodesOf(context) + 4 * at);
  });
}

/** Pushes the address of the packed state for the frame. */
export function pushPacked(f: FunctionContext, isInitial: boolean): void {
  const { code, context, frame } = f;
  code.i32(frame);
  if (context.symmetry !== undefined) code.call(defineRepresentative(context, context.symmetry));
  if (context.layout.chunks.length > 0) code.call(defineCollapse(context, isInitial));
}

/** See `EmittedParts`. */
export function writePacking(context: ModuleContext): Omit<EmittedParts, "expand"> {
  const whole = context.allocate(context.frames.bytes);
  const unpack = context.beginFunction(["i32"], []);
  unpackState(unpack.code.parameters[0], whole, unpack.f);
  const pack = context.beginFunction([], ["i32"]);
  pack.f.frame = whole;
  pushPacked(pack.f, true);
  keepNodes(pack.f);
  return { unpack: unpack.defined, pack: pack.defined, whole };
}

/** Address of the node numbers of the expanded state's chunks. */
function sourceNodesOf(context: ModuleContext): number {
  return context.heap.region("source", 4 * context.layout.chunks.length);
}

function defineCollapse(context: ModuleContext, isInitial: boolean): DefinedFunction {
  return context.define(isInitial ? "collapse initial" : "collapse", ["i32"], ["i32"], ({ code }, frame) => {
    const { chunks, words } = context.layout;
    const first = firstUnchunked(chunks);
    const into = context.heap.region("packed", 4 * (chunks.length + words - first) + 8);
    chunks.forEach((chunk, at) => {
      const internChunk = (): void => {
        code.i32(into + 4 * at).get(frame);
        code
          .i32(4 * chunk.first)
          .op("i32.add")
          .i32(chunk.words)
          .call(defineIntern(context))
          .memory("i32.store");
      };
      if (isInitial) {
        internChunk();
        return;
      }
      const source = context.frames.at(0);
      code.block("none", (done) => {
        code.block("none", (changed) => {
          forEachPair(chunk, (word, type) => {
            const load = `${type}.load` as const;
            code.get(frame).memory(load, 4 * word);
            code.i32(source + 4 * word).memory(load);
            code.op(`${type}.ne`).brIf(changed);
          });
          code.i32(into + 4 * at).i32(sourceNodesOf(context) + 4 * at);
          code.memory("i32.load").memory("i32.store").br(done);
        });
        internChunk();
      });
    });
    forEachPair({ first, words: words - first }, (word, type) => {
      code.i32(into + 4 * (word - first + chunks.length)).get(frame);
      code.memory(`${type}.load`, 4 * word).memory(`${type}.store`);
    });
    code.i32(into);
  });
}

function firstUnchunked(chunks: readonly Chunk[]): number {
  return chunks.reduce((sum, chunk) => sum + chunk.words, 0);
}

/** Visits the words of a chunk in pairs, and a single last word. */
function forEachPair({ first, words }: Chunk, visit: (word: number, type: "i32" | "i64") => void): void {
  for (let word = first; word < first + words; word += 2) visit(word, word + 1 < first + words ? "i64" : "i32");
}
