import { tooLarge } from "./unsupported.js";

/** The "Implementation-defined Limits" of the WebAssembly JavaScript Interface. Engines refuse a module beyond them. */
export const sizeLimits = {
  moduleBytes: 2 ** 30,
  types: 1_000_000,
  functions: 1_000_000,
  globals: 1_000_000,
  imports: 100_000,
  exports: 100_000,
  dataSegments: 100_000,
  parameters: 1000,
  results: 1000,
  functionBytes: 7_654_321,
  /** Includes the parameters. */
  locals: 50_000,
  /** A limit of V8 only. */
  branchTable: 65_520,
  /** Our own limit. To compile a function, V8 needs memory for each local in each block. */
  localsTimesBlocks: 2 ** 26,
};

/** @throws Unsupported if a size exceeds its limit */
export function requireSizes(sizes: Partial<typeof sizeLimits>): void {
  for (const [name, size] of Object.entries(sizes)) {
    if (size > sizeLimits[name as keyof typeof sizeLimits]) throw tooLarge();
  }
}
