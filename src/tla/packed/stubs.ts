import { present } from "../../core/base/present.js";
import type { EmitTarget, EmittedCode } from "../../speed/abi/abi.js";
import type { Callee } from "../../speed/wasm/function-builder.js";
import type { SpecInput } from "../core.js";
import type { Machine, MachineOptions } from "../engine/machine.js";
import type { EffectPlan } from "../engine/run-time-effects.js";
import { layoutOf } from "./layout.js";

/** A spec, and how it is run. */
export interface PackedSpec extends Pick<Machine, "spec" | "options"> {
  /** Those of the reference engine. They receive the warnings of the code. */
  readonly effects: Machine["effects"];
  /** True if states are replaced by the representatives of their orbits. */
  readonly isReduced?: boolean | undefined;
  readonly variableOrder?: readonly number[] | undefined;
  readonly isUnmemoised?: boolean | undefined;
  readonly effectPlan?: EffectPlan | undefined;
}

/** `HostedCode.data` of a module. */
export interface ProgramData {
  /** Selects the `Program` (tla/hosted.ts), which receives `parameters`. */
  readonly program: string;
  readonly parameters: unknown;
  readonly input: SpecInput;
  readonly options: MachineOptions;
  readonly isReduced: boolean;
  readonly variableOrder: readonly number[] | undefined;
  readonly memoises: boolean;
  readonly effectPlan: EffectPlan | undefined;
  /** The address of the state that is emitted. */
  readonly out: number;
}

/** The origin of the code that this thread has written. */
export const written = new WeakMap<ProgramData, PackedSpec>();

/** Writes the functions of hosted code (speed/abi/hosted.ts), and lays out its memory. */
export class Stubs {
  readonly #target: EmitTarget;
  readonly #packed: PackedSpec;
  #free: number;
  #operations = 0;

  constructor(target: EmitTarget, packed: PackedSpec) {
    this.#target = target;
    this.#packed = packed;
    this.#free = target.base;
  }

  /** Returns the address of zeroed memory, a multiple of 8. */
  allocate(bytes: number): number {
    const address = Math.ceil(this.#free / 8) * 8;
    this.#free = address + bytes;
    return address;
  }

  /** Defines a function of 32-bit numbers. The n-th one that is defined runs the n-th operation of the program. */
  define(parameters: 0 | 1 | 2, result: "i32" | "none"): Callee {
    const { module, host } = this.#target;
    const types = Array.from({ length: parameters }, () => "i32" as const);
    const defined = module.function({ parameters: types, results: result === "none" ? [] : [result] });
    const { code } = defined;
    code.i32(this.#operations++);
    for (const parameter of code.parameters) code.get(parameter);
    for (let at = parameters; at < 2; at++) code.i32(0);
    code.call(present(host.evaluate));
    if (result === "none") code.op("drop");
    return defined;
  }

  /** Completes the code. `parameters` must be cloneable. */
  finish(program: string, parameters: unknown): EmittedCode {
    const { module, host } = this.#target;
    const { spec, options, isReduced = false, variableOrder, isUnmemoised } = this.#packed;
    for (const [name, callee] of Object.entries({ emit: host.emit, fault: host.fault, verdict: host.verdict }))
      module.export(`host.${name}`, callee);
    const out = this.allocate(4 * layoutOf(spec, options).words + 8);
    const data: ProgramData = {
      program,
      parameters,
      input: spec.input,
      options,
      isReduced,
      variableOrder,
      memoises: !isUnmemoised,
      effectPlan: this.#packed.effectPlan,
      out,
    };
    written.set(data, this.#packed);
    return { end: this.allocate(0), heap: undefined, hosted: { language: "tla", data } };
  }
}
