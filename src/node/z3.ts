/* Loads Z3 from the optional package z3-solver. */

import { createRequire } from "node:module";
import type { Context } from "../prove/solver/connection.js";
import type { Solver } from "../prove/solver/session.js";
import { z3Solver } from "../prove/solver/z3-session.js";

/** The parts of the package that are used. Its own types would make it necessary for a build. */
interface Z3Package {
  readonly Z3: {
    mk_config(): number;
    del_config(config: number): void;
    mk_context_rc(config: number): number;
    del_context(context: number): void;
    get_full_version(): string;
  };
  readonly em: {
    readonly HEAPU8: Uint8Array;
    _malloc(size: number): number;
    _free(address: number): void;
    ccall(name: string, result: "string", types: readonly "number"[], values: readonly number[]): string;
  };
}

function newContext({ Z3, em }: Z3Package): Context {
  const config = Z3.mk_config();
  const context = Z3.mk_context_rc(config);
  Z3.del_config(config);
  return {
    // The package's own `eval_smtlib2_string` is asynchronous, and can read its text after that has been overwritten.
    run(commands) {
      const bytes = Buffer.from(`${commands}\0`);
      const address = em._malloc(bytes.length);
      if (address === 0) return '(error "out of memory")';
      em.HEAPU8.set(bytes, address);
      const answer = em.ccall("Z3_eval_smtlib2_string", "string", ["number", "number"], [context, address]);
      em._free(address);
      return answer;
    },
    close: () => Z3.del_context(context),
  };
}

async function load(): Promise<Solver | undefined> {
  const require = createRequire(import.meta.url);
  try {
    require.resolve("z3-solver");
  } catch {
    return undefined;
  }
  const { init } = require("z3-solver") as { init(options: object): Promise<Z3Package> };
  const z3 = await init({ print() {}, printErr() {} });
  return z3Solver(`Z3 ${/\d+\.\d+\.\d+/.exec(z3.Z3.get_full_version())?.[0]}`, () => newContext(z3));
}

let loaded: Promise<Solver | undefined> | undefined;

/** Returns the solver of this thread, or undefined if the package is not installed. */
export function loadZ3(): Promise<Solver | undefined> {
  loaded ??= load();
  return loaded;
}
