import type { EmittedFunctions } from "../../../abi/abi.js";
import type { Code, Global } from "../../../wasm/function-builder.js";
import type { Module } from "../../../wasm/module-builder.js";
import { differ, inMemory, loadPacked } from "../../visited/hash.js";
import { type Area, cell, own, type Plan } from "./memory-map.js";

/** What is known about the state that is being expanded. While `probing`, no branch is recorded. */
const phase = { moved: 0, unmoved: 1, probing: 2 } as const;

/** Writes the code that sets `cell.hasStandstill`: see `SearchCounters.standstill`. */
export class StandstillWatch {
  readonly #phase: Global;
  readonly #plan: Plan;
  readonly #area: Area;

  constructor(module: Module, plan: Plan, area: Area) {
    this.#phase = module.global("i32");
    this.#plan = plan;
    this.#area = area;
  }

  /** Writes the beginning of `emit`. */
  intercept(code: Code<["i32", "i32"]>): void {
    const [before, from] = code.locals("i32", "i32");
    code.getGlobal(this.#phase).tee(before);
    code.if("none", () => {
      const successor = loadPacked(code, code.parameters[0], this.#plan);
      this.#state(code).set(from);
      code.i32(phase.moved).get(before);
      differ(code, successor, inMemory(code, from), this.#plan.keyWords64).op("select").setGlobal(this.#phase);
      code.get(before).i32(phase.probing).op("i32.eq");
      code.if("none", () => code.getGlobal(this.#phase).op("i32.eqz", "return"));
    });
  }

  beginState(code: Code): void {
    code.i32(phase.unmoved).setGlobal(this.#phase);
  }

  /** If no emitted branch has moved, one of a process that is asleep still may. */
  endState(code: Code, { expand, mayTerminate }: EmittedFunctions): void {
    if (this.#plan.hasSleepSets)
      code.getGlobal(this.#phase).if("none", () => {
        code.i32(phase.probing).setGlobal(this.#phase);
        code.i32(this.#area.start).i32(0).memory("i32.store", own.sleepSet);
        this.#state(code).call(expand);
      });
    code.getGlobal(this.#phase).if("none", () => {
      code.i32(phase.moved).setGlobal(this.#phase);
      this.#state(code).call(mayTerminate).i32(1).op("i32.ne");
      code.if("none", () => code.i32(0).i32(1).memory("i32.store", cell.hasStandstill));
    });
  }

  #state(code: Code): Code {
    return code.i32(this.#area.start).memory("i32.load", own.state);
  }
}
