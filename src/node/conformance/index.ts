/// <reference types="node" preserve="true" />

/**
 * Tests a program against a spec.
 *
 * @example
 * const { report } = await testProgram("counter.steps", {
 *   start: () => new Counter(),
 *   actions: { Add: (counter, { n }) => counter.add(n) },
 *   observe: (counter) => ({ count: counter.value }),
 * });
 */

export { SpecError } from "../check-file.js";
export { CallError } from "../errors.js";
export type { Coverage } from "./coverage.js";
export type { Driver } from "./driver.js";
export { ConformanceError } from "./failure.js";
export { type TestOptions, testProgram } from "./test-program.js";
