import type { SpecInput } from "../../../src/tla/core.js";

/** Returns a module with the variable x. */
export function moduleOf(body: string, entries = "INVARIANT Inv"): SpecInput {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSetsExt, TLC\nVARIABLE x\n${body}\n====`;
  const config = { name: "M.cfg", text: `INIT Init NEXT Next ${entries}` };
  return { name: "M.tla", text, config, modules: [], constants: {}, claims: [] };
}
