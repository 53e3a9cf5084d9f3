import { parse } from "node:path";
import { isError } from "../base/diagnostic.js";
import type { OtherModel } from "../check/vacuity/taken-elsewhere.js";
import type { Outline } from "../engine/outline.js";
import { createFileCompiler, type FileCompilation } from "../node/compile-file.js";
import { CallError, noModels, orCallError } from "../node/errors.js";
import { createFileReader } from "../node/files.js";
import { moduleOf } from "../node/tested-configs.js";
import { readWithin } from "../node/text-memory.js";
import { formatDiagnostics } from "../report/diagnostics.js";
import { isDoubt } from "../report/strict.js";
import { plain } from "../report/style.js";
import { type Compilation, declaredModels } from "../steps/compile.js";
import { importOf } from "../steps/service/imports.js";
import { includesIn, specOfPart } from "../steps/syntax/references.js";
import { textsWithParts } from "../steps/syntax/spec-graph.js";
import { withoutLibraries } from "./libraries.js";
import type { Shard } from "./option-values.js";
import { readSpec } from "./read-spec.js";

/** One model to check. Without a model, the errors of the spec. */
export interface TestCase {
  readonly file: string;
  readonly model: string | undefined;
  readonly line: number | undefined;
  /** True for a TLA+ configuration. `model` is then the name of its module. */
  readonly isConfig?: boolean;
  /** Undefined if the spec has errors, and for a configuration. */
  readonly compilation: (() => FileCompilation) | undefined;
  /** The other models of its spec, also those of other shards. */
  readonly others?: readonly OtherModel[];
  readonly error: string | undefined;
}

export type TestSuite = Pick<TestFile, "file" | "names" | "cases">;

/** A file with those of its models that belong to this shard. It is compiled once, when its cases are needed. */
export class TestFile {
  /** @param isInShard true if the case at an index belongs to this shard */
  private constructor(
    readonly file: string,
    private readonly text: string | CallError,
    private readonly models: readonly (string | undefined)[],
    private readonly isInShard: (at: number) => boolean,
    private readonly read: typeof readSpec,
  ) {}

  /** Reads the files, and leaves out libraries. Their models, in order, are distributed among the shards in turn. */
  static all(
    paths: readonly string[],
    configs: readonly string[],
    { part, parts }: Shard = { part: 1, parts: 1 },
    memory?: number,
    root?: string,
  ): readonly TestSuite[] {
    let before = 0;
    const found = paths.map((path) => {
      const read = readWithin(memory, readSpec);
      const text = orCallError(() => read(path));
      return { path, text, read, declared: typeof text === "string" ? modelsIn(path, text, root, read) : [] };
    });
    const specs = withoutLibraries(found).map(({ path, text, read, declared }) => {
      const models = declared.length === 0 ? [undefined] : declared;
      const first = before;
      before += models.length;
      return new TestFile(path, text, models, (at) => (first + at) % parts === part - 1, read);
    });
    return [...specs, ...configs.filter((_, at) => (before + at) % parts === part - 1).map(configSuite)];
  }

  /** The models, found without compiling the text. */
  get names(): readonly Pick<TestCase, "file" | "model">[] {
    return this.models.filter((_, at) => this.isInShard(at)).map((model) => ({ file: this.file, model }));
  }

  cases(root: string | undefined): readonly TestCase[] {
    const { names } = this;
    if (names.length === 0) return [];
    const cases = orCallError(() => this.#all(root));
    const all = cases instanceof CallError ? [errorCase(this.file, errorText(cases), undefined)] : cases;
    return all.filter((_, at) => this.isInShard(at));
  }

  #all(root: string | undefined): readonly TestCase[] {
    const { file } = this;
    if (typeof this.text !== "string") throw this.text;
    const compile = createFileCompiler(file, this.text, root, this.read);
    const first = compile({});
    const errors = errorsIn(first);
    const hasSameErrors = (model: string): boolean => errorsIn(compile({ model })) === errors;
    // An error that occurs with every model is reported once.
    if (errors !== undefined && first.models.slice(1).every(hasSameErrors))
      return [errorCase(file, errors, lineOf(first))];
    if (first.models.length === 0) throw noModels(file);
    const all = first.models.map((model) => () => compile({ model }).model);
    return first.models.map((model, at) => {
      const others = all.toSpliced(at, 1);
      return { file, model, line: undefined, compilation: () => compile({ model }), others, error: undefined };
    });
  }
}

/** Returns the names of the models of a spec and its parts, without compiling it. A part by itself has none. */
function modelsIn(path: string, text: string, root: string | undefined, read: typeof readSpec): readonly string[] {
  if (specOfPart(text) !== undefined) return [];
  if (includesIn(text).length === 0) return declaredModels(text);
  return textsWithParts({ name: path, text }, { read: createFileReader(path, root, read) }).flatMap(declaredModels);
}

function configSuite(file: string): TestSuite {
  const model = parse(moduleOf(file)).name;
  const names = [{ file, model, line: undefined, isConfig: true, compilation: undefined, error: undefined }];
  return { file, names, cases: () => names };
}

function errorCase(file: string, errors: string, line: number | undefined): TestCase {
  return { file, model: undefined, line, compilation: undefined, error: errors };
}

export function errorText({ diagnostic }: CallError): string {
  return formatDiagnostics([diagnostic], undefined, plain).trimEnd();
}

export function errorsIn({ diagnostics, source }: FileCompilation<Outline>): string | undefined {
  const errors = diagnostics.filter(isError);
  return errors.length === 0 ? undefined : formatDiagnostics(errors, source, plain).trimEnd();
}

/** Returns the warnings that a verdict may be about something else. */
export function doubtsIn({ diagnostics, source }: FileCompilation<Outline>): string | undefined {
  const doubts = diagnostics.filter(isDoubt);
  return doubts.length === 0 ? undefined : formatDiagnostics(doubts, source, plain).trimEnd();
}

/** Returns the line of the chosen model, or of the first error. That of a model in a part is the line of `include`. */
export function lineOf({ model, diagnostics, source }: Compilation): number | undefined {
  const error = diagnostics.find((each) => each.severity === "error" && each.source === undefined);
  const span = model?.chosen?.span ?? error?.span;
  const { path } = source.fileAt(span?.start ?? 0);
  const own = path === undefined ? span : importOf(path, source);
  return own && source.position(own.start).line;
}
