import { COST_ROW_BYTES, costColumns } from "../../abi/abi.js";
import type { Callee, Code, Local } from "../../wasm/function-builder.js";
import type { ModuleContext } from "./module-context.js";

/** One in this many states is timed: the clock is slower than most steps. A prime avoids aliasing. */
const INTERVAL = 61;

export function profilingBytes(transitions: number): number {
  return (transitions + 1) * COST_ROW_BYTES + 24;
}

export class Profiling {
  readonly rows: number;
  readonly #transitions: number;
  readonly #now: Callee;
  /** Cells: states until the next one to be timed, whether one is being timed, and the start time. */
  readonly #countdown: number;
  readonly #timing: number;
  readonly #startTime: number;

  /** @param start address of `profilingBytes` free bytes */
  constructor(context: ModuleContext, now: Callee, transitions: number, start: number) {
    this.#now = now;
    this.#transitions = transitions;
    this.rows = start;
    this.#countdown = start + (transitions + 1) * COST_ROW_BYTES;
    this.#timing = this.#countdown + 8;
    this.#startTime = this.#countdown + 16;
    context.module.data(this.#countdown, Uint8Array.of(1, 0, 0, 0));
    const clock = this.rows + transitions * COST_ROW_BYTES + costColumns.time;
    context.module.data(clock, new Uint8Array(Float64Array.of(Number.POSITIVE_INFINITY).buffer));
  }

  /** Counts an expanded state and decides whether it is timed. */
  beginState(code: Code): void {
    this.#add(code, this.#transitions, "tried");
    code.i32(this.#timing).i32(0).memory("i32.store");
    code.i32(this.#countdown).i32(this.#countdown).memory("i32.load").i32(1).op("i32.sub").memory("i32.store");
    code.i32(this.#countdown).memory("i32.load").op("i32.eqz");
    code.if("none", () => {
      code.i32(this.#countdown).i32(INTERVAL).memory("i32.store");
      code.i32(this.#timing).i32(1).memory("i32.store");
    });
    this.#measureClock(code);
  }

  #measureClock(code: Code): void {
    const least = this.rows + this.#transitions * COST_ROW_BYTES + costColumns.time;
    this.#whileTiming(code, () => {
      code.i32(this.#startTime).call(this.#now).memory("f64.store");
      code.i32(least).call(this.#now).i32(this.#startTime).memory("f64.load").op("f64.sub");
      code.i32(least).memory("f64.load").op("f64.min").memory("f64.store");
      this.#add(code, this.#transitions, "timed");
    });
  }

  countTried(code: Code, transition: number): void {
    this.#add(code, transition, "tried");
  }

  countTaken(code: Code, transition: number): void {
    this.#add(code, transition, "taken");
  }

  /** Counts a branch that is not executed. The local holds its transition. */
  countSkipped(code: Code, transition: Local): void {
    const row = code.local("i32");
    code.get(transition).elementAddress(COST_ROW_BYTES, this.rows).set(row);
    for (const at of [costColumns.tried, costColumns.taken])
      code.get(row).get(row).memory("f64.load", at).f64(1).op("f64.add").memory("f64.store", at);
    code.release(row);
  }

  /** Measures the body, which executes branches of the transition and leaves `stop` on the stack. */
  measure(code: Code, transition: number, body: () => void): void {
    const stop = code.local("i32");
    this.#whileTiming(code, () => code.i32(this.#startTime).call(this.#now).memory("f64.store"));
    body();
    code.set(stop);
    this.#whileTiming(code, () => {
      const time = code.local("f64");
      code.call(this.#now).i32(this.#startTime).memory("f64.load").op("f64.sub").set(time);
      this.#add(code, transition, "time", time);
      this.#add(code, transition, "timed");
      code.release(time);
    });
    code.get(stop).release(stop);
  }

  #whileTiming(code: Code, body: () => void): void {
    code.i32(this.#timing).memory("i32.load").if("none", body);
  }

  #add(code: Code, transition: number, column: keyof typeof costColumns, amount?: Local): void {
    const address = this.rows + transition * COST_ROW_BYTES + costColumns[column];
    code.i32(address).i32(address).memory("f64.load");
    if (amount === undefined) code.f64(1);
    else code.get(amount);
    code.op("f64.add").memory("f64.store");
  }
}
