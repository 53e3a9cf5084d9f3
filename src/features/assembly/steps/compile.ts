import { withinStack } from "../../../core/base/limits.js";
import { Source } from "../../../core/base/source.js";
import {
  type Compilation,
  type CompileOptions,
  type Compiler,
  type ProofCompileOptions,
  toCompilation,
} from "../../../core/language/compilation.js";
import { compileInput, type Examined, type Input } from "../../../core/language/compile.js";
import type { Spec } from "../../../core/language/syntax/ast.js";
import { stackTooSmall } from "../../../core/language/syntax/errors.js";
import { steps } from "../languages.js";

/* The core's compiler, with the stages of all features. */

/** Compiles a text to a model, with the constants of one of its models, or returns all errors in it. */
export function compile(text: string, options: ProofCompileOptions = {}): Compilation {
  return createCompiler(text, options)(options);
}

/** Compiles one spec for several of its models. What is the same for all of them is done once. */
export function createCompiler(
  text: string,
  { name, read }: Pick<CompileOptions, "name" | "read">,
  original?: Input["original"],
): Compiler {
  const input = { language: steps, file: new Source(name ?? "spec", text), read, original };
  return (choice) =>
    withinStack(() => compileInput(input, choice)) ?? toCompilation(undefined, [], input.file, [stackTooSmall()]);
}

/** `spec` has no `include`: see `joinParts`. `examined`: the names and types of the spec, if they are known. */
export function createTreeCompiler(spec: Spec, file: Source, read?: Input["read"], examined?: Examined): Compiler {
  const input = { language: steps, file, read, parsed: { spec, source: file }, examined };
  return (choice) => compileInput(input, choice);
}
