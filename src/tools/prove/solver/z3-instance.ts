/* Z3 as the package z3-solver compiles it to WebAssembly. Node and the explorer differ only in how they load it. */

import type { Context } from "./connection.js";
import { type Solver, SolverError } from "./session.js";
import { instantiateWithInvokers } from "./z3-invokers.js";
import { z3Solver } from "./z3-session.js";

/** The parts of Emscripten's module that are used. The package's own types would make it necessary for a build. */
export interface Z3Instance {
  readonly HEAPU8: Uint8Array;
  _malloc(size: number): number;
  _free(address: number): void;
  _Z3_mk_config(): number;
  _Z3_del_config(config: number): void;
  _Z3_mk_context_rc(config: number): number;
  _Z3_del_context(context: number): void;
  _set_noop_error_handler(context: number): void;
  ccall(name: string, result: "string", types: readonly "number"[], values: readonly number[]): string;
}

/** After a trap or a stack overflow in Z3, its memory may be inconsistent. The solver then refuses all queries. */
export function solverOf(z3: Z3Instance, onCrash?: () => void): Solver {
  let crash: SolverError | undefined;
  function guarded<Result>(call: () => Result): Result {
    if (crash !== undefined) throw crash;
    try {
      return call();
    } catch (error) {
      crash = new SolverError(`Z3 has crashed: ${String(error)}`, { cause: error });
      onCrash?.();
      throw crash;
    }
  }
  return z3Solver(() => {
    const { run, close } = guarded(() => newContext(z3));
    return { run: (commands) => guarded(() => run(commands)), close: () => guarded(close) };
  });
}

function newContext(z3: Z3Instance): Context {
  const config = z3._Z3_mk_config();
  const context = z3._Z3_mk_context_rc(config);
  z3._set_noop_error_handler(context);
  z3._Z3_del_config(config);
  return {
    // The package's own `eval_smtlib2_string` is asynchronous, and can read its text after that has been overwritten.
    run(commands) {
      const bytes = new TextEncoder().encode(`${commands}\0`);
      const address = z3._malloc(bytes.length);
      if (address === 0) return '(error "out of memory")';
      z3.HEAPU8.set(bytes, address);
      const answer = z3.ccall("Z3_eval_smtlib2_string", "string", ["number", "number"], [context, address]);
      z3._free(address);
      return answer;
    },
    close: () => z3._Z3_del_context(context),
  };
}

/** `start` is the function that Emscripten makes for a module. */
export function instantiate<Started>(
  start: (options: object) => Promise<Started>,
  module: WebAssembly.Module,
): Promise<Started> {
  return new Promise((resolve, reject) => {
    const instantiateWasm = (imports: WebAssembly.Imports, receive: (instance: object, module: object) => void) => {
      instantiateWithInvokers(module, imports)
        .then((instance) => receive(instance, module))
        .catch(reject);
      return {};
    };
    start({ print() {}, printErr() {}, instantiateWasm }).then(resolve, reject);
  });
}
