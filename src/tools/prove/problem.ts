import type { Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { type StoredFile, storedReader } from "../../core/base/sources/read-log.js";
import type { NamedValue } from "../../core/contracts/result.js";
import type { Compilation, Compiler } from "../../core/language/compilation.js";
import type { Model } from "../../core/language/model.js";
import type { Spec } from "../../core/language/syntax/ast.js";
import { createCompiler } from "../../features/assembly/steps/compile.js";
import { boundedOverflowsOf } from "./encode/overflows.js";
import { withPremises } from "./progress/rule/rule.js";

/** All that is needed to compile a spec, as plain data. */
export interface ProofInput {
  readonly text: string;
  /** Name of the source, usually its path. */
  readonly name?: string | undefined;
  /** The files that it imports or refines: `Model.tree.files`. */
  readonly files?: readonly StoredFile[] | undefined;
  readonly model?: string | undefined;
  readonly constants?: Readonly<Record<string, string>> | undefined;
  readonly original?: Spec["original"];
  /** An integer of `every` that stands for infinity, as the bound of choices. */
  readonly cut?: string | undefined;
  /** The constant sets that stay symbolic at every size. */
  readonly sets?: readonly string[] | undefined;
  /** The symbolic constants that have got a value, for one instance of a proof. */
  readonly instantiated?: readonly string[] | undefined;
  /** See `ProofParts.freeChoice`. */
  readonly freeChoice?: string | undefined;
  readonly vocabulary?: VocabularyLimits | undefined;
  /** The claims whose premises each model has, and the index of the first premise in `Model.claims`. */
  readonly argued?: { readonly claims: readonly string[]; readonly position: number } | undefined;
}

/** What found lemmas avoid, because the language of the user cannot say it. */
export interface VocabularyLimits {
  /** Constants that only end a range. */
  readonly cuts: readonly string[];
  readonly nominal: readonly { readonly variable: string; readonly parts: NominalParts }[];
  /** The sets of `--every` whose elements are not numbers. */
  readonly nominalSets?: readonly string[];
}

/** True for a number that is only a name. A list follows `componentsOf` the type. */
export type NominalParts = true | readonly NominalParts[];

/** Values for the integers of `--every`, by name. */
export type Size = Readonly<Record<string, number>>;

const knownSizes = new Map<string, Size>();

/** Returns the same object for equal lists, so that a size can be a key. */
export function sizeFrom(values: readonly (readonly [name: string, value: number])[]): Size {
  return knownSizes.getOrInsertComputed(values.join(), () => Object.fromEntries(values));
}

export function integersOf(size: Size = {}): NamedValue[] {
  return Object.entries(size).map(([name, value]) => ({ name, value }));
}

/** `N = 4, T = 1` */
export function printSize(size: Size): string {
  return Object.entries(size)
    .map(([name, value]) => `${name} = ${value}`)
    .join(", ");
}

/** Thrown if no proof can be attempted. A diagnostic with a span has its `source`. */
export class ProofRefused extends Error {
  constructor(readonly diagnostics: readonly Diagnostic[]) {
    super(diagnostics.map(({ message }) => message).join("\n"));
    this.name = "ProofRefused";
  }
}

export async function unlessProofRefused<T>(run: () => Promise<T>): Promise<T | undefined> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof ProofRefused) return undefined;
    throw error;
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
    this.#compilation ??= this.#withSymbolicOverflows(this.#compile([]));
    return this.#compilation;
  }

  /** @throws ProofRefused if the spec has errors */
  get model(): Model {
    return modelOf(this.compilation);
  }

  /** Returns the model in which these constants stay symbolic too. Throws like `model`. */
  modelForEvery(names: string | readonly string[]): Model {
    return modelOf(this.#compile([names].flat()));
  }

  /** Prepares a proof for every value of some constants. In `model` all are symbolic, and in `problem` the sets. */
  static forEvery(input: ProofInput, every: string | readonly string[] = []) {
    const plain = new Problem(input);
    const model = [every].flat().length === 0 ? plain.model : plain.modelForEvery(every);
    const integers = model.constants.filter(({ isSymbolic }) => isSymbolic).map(({ name }) => name);
    const sets = [every].flat().filter((name) => !integers.includes(name));
    return { problem: sets.length === 0 ? plain : plain.#with({ sets }), model, integers };
  }

  /** The model that a check searches; undefined if a check refuses the spec. */
  get modelForCheck(): Model | undefined {
    return this.#compileWith(undefined).model;
  }

  #compileWith(every: readonly string[] | undefined): Compilation {
    const { text, name = "spec", files = [], model, constants, original } = this.input;
    this.#compiler ??= createCompiler(text, { name, read: storedReader(files) }, original);
    return this.#compiler({ model, constants, every });
  }

  #compile(every: readonly string[]): Compilation {
    const { sets = [], freeChoice, argued } = this.input;
    const compiled = this.#compileWith([...new Set([...every, ...sets])]);
    if (argued !== undefined && compiled.model !== undefined)
      return { ...compiled, model: withPremises(compiled.model, argued.claims, argued.position) };
    if (freeChoice === undefined || compiled.model === undefined) return compiled;
    return { ...compiled, model: { ...compiled.model, proof: { ...present(compiled.model.proof), freeChoice } } };
  }

  /** The symbolic model decides which overflows are errors. Its spans are the same objects. */
  #withSymbolicOverflows(compiled: Compilation): Compilation {
    const { model } = compiled;
    const { instantiated } = this.input;
    if (model === undefined || instantiated === undefined || boundedOverflowsOf(model).size === 0) return compiled;
    const symbolic = this.#compile(instantiated).model;
    const errors = symbolic && boundedOverflowsOf(symbolic);
    const unbounded = new Set([...boundedOverflowsOf(model)].filter((span) => !errors?.has(span)));
    return { ...compiled, model: { ...model, proof: { ...present(model.proof), unbounded } } };
  }

  /** Adds declarations at the end. The variables keep their slots, and the claims their indices. */
  withText(declarations: string): Problem {
    return new Problem({ ...this.input, text: `${this.input.text}\n${declarations}\n` });
  }

  /** Adds the premises of properties or of `deadlock` after the claims of the spec. */
  withPremises(claims: readonly string[]): Problem {
    if (claims.length === 0) return this;
    return this.#with({ argued: { claims, position: this.input.argued?.position ?? this.model.claims.length } });
  }

  /** Gives values, as texts, to symbolic sets. */
  withSets(values: Readonly<Record<string, string>>): Problem {
    const sets = this.input.sets?.filter((name) => !Object.hasOwn(values, name));
    return this.#with({ ...this.#instanceWith(values), sets });
  }

  /** The size is undefined if no integer is symbolic. */
  at(size: Size | undefined): Problem {
    if (size === undefined) return this;
    const values = Object.fromEntries(Object.entries(size).map(([name, value]) => [name, `${value}`]));
    return this.#variants.getOrInsertComputed(printSize(size), () => this.#with(this.#instanceWith(values)));
  }

  /**
   * Like `at`, but a size that confirms a proof has the overflows of a check. The proof is repeated there, so it cannot
   * contradict such an error.
   */
  instanceAt(size: Size, confirming: readonly Size[] = []): Problem {
    const instance = this.at(size);
    if (!confirming.includes(size) || !instance.compilation.model?.proof?.unbounded?.size) return instance;
    return instance.#variants.getOrInsertComputed("as checked", () => instance.#with({ instantiated: undefined }));
  }

  #instanceWith(values: Readonly<Record<string, string>>): Pick<ProofInput, "constants" | "instantiated"> {
    const { constants, instantiated = [] } = this.input;
    return { constants: { ...constants, ...values }, instantiated: [...instantiated, ...Object.keys(values)] };
  }

  #with(changes: Pick<ProofInput, "constants" | "instantiated" | "sets" | "argued">): Problem {
    const variant = new Problem({ ...this.input, ...changes });
    variant.#compiler = this.#compiler;
    return variant;
  }
}

function modelOf({ model, diagnostics, source }: Compilation): Model {
  if (model === undefined) throw new ProofRefused(diagnostics.map((each) => ({ source, ...each })));
  return model;
}
