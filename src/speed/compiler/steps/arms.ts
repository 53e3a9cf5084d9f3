/*
 * Sets the bits of the arms that are taken (core/contracts/arms.ts). A guard may still block a branch that has entered
 * an arm, so the bits wait in locals until it ends. Each is bound like a name, so that join points and loops pass it
 * on.
 */

import { masksOf } from "../../../core/contracts/arms.js";
import type { Block, Forking } from "../../../core/model/ir.js";
import { statementsIn } from "../../../core/model/visit.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";

/** The name of the first word. It is above all binding numbers. */
const FIRST_NAME = 2 ** 29;

/** Begins the body of a step. Without this call, an arm counts as soon as it is entered. */
export function deferArms(body: Block, address: number | undefined, f: FunctionContext): void {
  if (address === undefined) return;
  const arms = statementsIn(body).flatMap((each) => ("marks" in each ? (each.marks?.flat() ?? []) : []));
  for (const word of masksOf(arms).keys()) f.names.set(FIRST_NAME + word, f.zeroed("i32"));
}

/** Gives one alternative of a choice its own locals. */
export function copyArms(f: FunctionContext): void {
  for (const [name, local] of deferredWords(f)) {
    f.code.get(local);
    f.names.set(name, f.pop("i32"));
  }
}

export function enterArm({ marks }: Forking, block: number, address: number | undefined, f: FunctionContext): void {
  if (address === undefined) return;
  for (const [word, mask] of masksOf(marks?.[block] ?? [])) {
    const local = f.names.get(FIRST_NAME + word);
    if (local === undefined) setBits(address + 4 * word, mask, f);
    else f.code.get(local).i32(mask).op("i32.or").set(local);
  }
}

/** Ends a branch that has a successor. */
export function commitArms(address: number | undefined, f: FunctionContext): void {
  if (address === undefined) return;
  for (const [name, local] of deferredWords(f)) setBits(address + 4 * (name - FIRST_NAME), local, f);
}

function deferredWords({ names }: FunctionContext): readonly (readonly [name: number, local: Local])[] {
  return [...names].filter(([name]) => name >= FIRST_NAME);
}

function setBits(address: number, bits: number | Local, { code }: FunctionContext): void {
  code.i32(address).i32(address).memory("i32.load").push(bits).op("i32.or").memory("i32.store");
}
