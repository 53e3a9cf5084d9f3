import type { Memory } from "../../wasm/memory.js";
import { importedMemory, Module } from "../../wasm/module-builder.js";
import { Instance, MAX_PAGES } from "../runtime/instance.js";
import { writeGrowth } from "./growth.js";
import { writeLookUps } from "./lookup.js";
import { writeDrain } from "./move-to-disk.js";

/** The exports of the kernel. They are described in lookup.ts, growth.ts and move-to-disk.ts. */
export interface Calls {
  probe(count: number): void;
  add(count: number): void;
  mark(count: number): void;
  unmarked(count: number): void;
  /** Returns 0 at the end. */
  move(slots: number): number;
  putAside(): void;
  take(count: number, all: 0 | 1): number;
  range(count: number): void;
  note(count: number): void;
  keepNoted(count: number): number;
}

const kernels = new Map<string, Uint8Array<ArrayBuffer>>();

export function instantiateKernel(words64: number, isShared: boolean, memory: Memory, keyWords64 = words64): Calls {
  const instance = new Instance(prepareKernel(words64, isShared, keyWords64), memory);
  return instance.functions(
    "probe",
    "add",
    "mark",
    "unmarked",
    "move",
    "putAside",
    "take",
    "range",
    "note",
    "keepNoted",
  );
}

/** Returns the code of a kernel, which each thread writes once. */
export function prepareKernel(words64: number, isShared: boolean, keyWords64 = words64): Uint8Array<ArrayBuffer> {
  return kernels.getOrInsertComputed(`${words64} ${keyWords64} ${isShared}`, () => {
    const module = new Module(importedMemory(MAX_PAGES, isShared));
    writeLookUps(module, words64, keyWords64);
    writeGrowth(module, words64);
    writeDrain(module, words64, keyWords64);
    return module.encode();
  });
}
