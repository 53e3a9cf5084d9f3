import type { Diagnostic } from "../base/diagnostic.js";
import { type StoredFile, storedReader } from "../base/sources/read-log.js";
import { type Compilation, compile } from "../steps/compile.js";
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
  #compilation: Compilation | undefined;

  constructor(readonly input: ProofInput) {}

  /** The model for proofs, or the errors of the spec. */
  get compilation(): Compilation {
    const { text, name = "spec", files = [], model, constants } = this.input;
    this.#compilation ??= compile(text, { name, read: storedReader(files), model, constants });
    return this.#compilation;
  }

  /** @throws ProofRefused if the spec has errors */
  get model(): Model {
    const { model, diagnostics, source } = this.compilation;
    if (model === undefined) throw new ProofRefused(diagnostics.map((each) => ({ source, ...each })));
    return model;
  }

  /** Adds declarations at the end. The variables keep their slots, and the claims their indices. */
  withText(declarations: string): Problem {
    return new Problem({ ...this.input, text: `${this.input.text}\n${declarations}\n` });
  }

  withConstant(name: string, value: number): Problem {
    return new Problem({ ...this.input, constants: { ...this.input.constants, [name]: `${value}` } });
  }
}
