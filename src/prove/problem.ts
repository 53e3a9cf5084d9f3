import { cached } from "../base/cached.js";
import type { Diagnostic } from "../base/diagnostic.js";
import { type StoredFile, storedReader } from "../base/sources/read-log.js";
import { type Compilation, type Compiler, createCompiler } from "../steps/compile.js";
import type { Model } from "../steps/model.js";

/** All that is needed to compile a spec, as plain data. */
export interface ProofInput {
  readonly text: string;
  /** Name of the source, usually its path. */
  readonly name?: string | undefined;
  /** The files that it imports or refines: `Model.tree.files`. */
  readonly files?: readonly StoredFile[] | undefined;
  readonly model?: string | undefined;
  readonly constants?: Readonly<Record<string, string>> | undefined;
}

/** Thrown if no proof can be attempted. A diagnostic with a span has its `source`. */
export class ProofRefused extends Error {
  constructor(readonly diagnostics: readonly Diagnostic[]) {
    super(diagnostics.map(({ message }) => message).join("\n"));
    this.name = "ProofRefused";
  }
}

/** A spec that can be compiled again, with other constants or with more declarations. */
export class Problem {
  readonly #variants = new Map<string, Problem>();
  #compiler: Compiler | undefined;
  #compilation: Compilation | undefined;

  constructor(readonly input: ProofInput) {}

  /** The model for proofs, or the errors of the spec. */
  get compilation(): Compilation {
    this.#compilation ??= this.#compile([]);
    return this.#compilation;
  }

  /** @throws ProofRefused if the spec has errors */
  get model(): Model {
    return modelOf(this.compilation);
  }

  /** Returns the model in which a constant stays symbolic. Throws like `model`. */
  modelForEvery(name: string): Model {
    return modelOf(this.#compile([name]));
  }

  #compile(every: readonly string[]): Compilation {
    const { text, name = "spec", files = [], model, constants } = this.input;
    this.#compiler ??= createCompiler(text, { name, read: storedReader(files) });
    return this.#compiler({ model, constants, every });
  }

  /** Adds declarations at the end. The variables keep their slots, and the claims their indices. */
  withText(declarations: string): Problem {
    return new Problem({ ...this.input, text: `${this.input.text}\n${declarations}\n` });
  }

  withConstant(name: string, value: number): Problem {
    return cached(this.#variants, `${name}=${value}`, () => {
      const variant = new Problem({ ...this.input, constants: { ...this.input.constants, [name]: `${value}` } });
      variant.#compiler = this.#compiler;
      return variant;
    });
  }
}

function modelOf({ model, diagnostics, source }: Compilation): Model {
  if (model === undefined) throw new ProofRefused(diagnostics.map((each) => ({ source, ...each })));
  return model;
}
