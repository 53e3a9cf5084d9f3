import { parse } from "node:path";
import type { OtherModel } from "../check/further/taken-elsewhere.js";
import { isDoubt } from "../check/report/strict.js";
import type { TestOutcome } from "../check/report/test-results.js";
import { isError } from "../core/base/diagnostic.js";
import type { Source, Span } from "../core/base/source.js";
import type { Combination } from "../core/contracts/language/combinations.js";
import type { Outline } from "../core/contracts/outline.js";
import type { Compilation } from "../core/language/compilation.js";
import { unknownModel } from "../core/language/errors/claims.js";
import { declaredModels } from "../core/language/syntax/declared-models.js";
import { declaredRuns } from "../core/language/syntax/declared-runs.js";
import { includesIn, specOfPart } from "../core/language/syntax/references.js";
import { textsWithParts } from "../core/language/syntax/spec-graph.js";
import { formatDiagnostics } from "../core/report/diagnostics.js";
import { plain } from "../core/report/style.js";
import { createFileCompiler, type FileCompilation, type SpecOptions } from "../node/compile-file.js";
import { CallError, noModels, orCallError } from "../node/errors.js";
import { createFileReader } from "../node/files.js";
import { moduleOf } from "../node/tested-configs.js";
import { readWithin } from "../node/text-memory.js";
import { importOf } from "../tools/editor/imports.js";
import { withoutLibraries } from "./libraries.js";
import type { Shard } from "./option-values.js";
import { readSpec } from "./read-spec.js";

/** One model to check, or one of its runs. Without a model, the errors of the spec. */
export interface TestCase {
  readonly file: string;
  readonly model: string | undefined;
  readonly run?: string | undefined;
  readonly line?: number | undefined;
  readonly origin?: TestOutcome["origin"];
  /** True for a TLA+ configuration. `model` is then the name of its module. */
  readonly isConfig?: boolean;
  /** Undefined if the spec has errors, and for a configuration. */
  readonly compilation?: (constants?: Combination) => FileCompilation;
  /** Present for one of the combinations of a model with `N in …`. */
  readonly constants?: Combination | undefined;
  /** The other models of its spec, also those of other shards. */
  readonly others?: readonly OtherModel[] | undefined;
  readonly error?: string;
}

type TestName = Pick<TestCase, "model" | "run">;

/** A file with those of its models that belong to this shard. It is compiled once, when its cases are needed. */
export interface TestSuite {
  readonly file: string;
  /** The models and runs, found without compiling the text. */
  readonly names: readonly Pick<TestCase, "file" | "model" | "run">[];
  cases(): readonly TestCase[];
}

interface SuiteOptions extends Pick<SpecOptions, "memory" | "root" | "model"> {
  readonly shard?: Shard | undefined;
}

/** Reads the files, and leaves out libraries. Their models and runs are dealt to the shards in turn. */
export function readSuites(
  paths: readonly string[],
  configs: readonly string[],
  { shard: { part, parts } = { part: 1, parts: 1 }, memory, root, model: wanted }: SuiteOptions,
): readonly TestSuite[] {
  const isWanted = ({ model }: TestName): boolean => wanted === undefined || model === wanted;
  const inShard = <T>(all: readonly T[], first: number): T[] =>
    all.filter((_, at) => (first + at) % parts === part - 1);
  let before = 0;
  const found = paths.map((path) => {
    const read = readWithin(memory, readSpec);
    const text = orCallError(() => read(path));
    return { path, text, read, declared: typeof text === "string" ? testsIn(path, text, root, read) : [] };
  });
  const specs = withoutLibraries(found).map(({ path: file, text, read, declared }) => {
    const tests = (declared.length === 0 ? [{ model: undefined }] : declared).filter(isWanted);
    const first = before;
    before += tests.length;
    const names = inShard(tests, first).map((test) => ({ file, ...test }));
    const cases = (): readonly TestCase[] => {
      if (names.length === 0) return [];
      const all = typeof text === "string" ? orCallError(() => casesOf(file, text, root, read)) : text;
      const cases = all instanceof CallError ? [{ file, model: undefined, error: errorText(all) }] : all;
      return inShard(
        cases.filter((each) => each.error !== undefined || isWanted(each)),
        first,
      );
    };
    return { file, names, cases };
  });
  // As in `check`, the name of a configuration is that of its file.
  const chosen = configs.filter((file) => isWanted({ model: parse(file).name }));
  if (wanted !== undefined && before + chosen.length === 0) {
    const models = found.flatMap(({ declared }) => declared.flatMap(({ model }) => model ?? []));
    const unknown = unknownModel(wanted, [...models, ...configs.map((file) => parse(file).name)]);
    throw new CallError({ ...unknown, message: `there is no model or configuration \`${wanted}\`` });
  }
  return [...specs, ...inShard(chosen, before).map(configSuite)];
}

/** Returns a case for each combination of a model. A step that one of them takes is no finding in the others. */
export function expandCase(whole: TestCase, combinations: readonly Combination[]): readonly TestCase[] {
  const models = combinations.map((constants) => () => whole.compilation?.(constants).model);
  const othersOf = (at: number) => whole.others && [...whole.others, ...models.toSpliced(at, 1)];
  return combinations.map((constants, at) => ({ ...whole, constants, others: othersOf(at) }));
}

function casesOf(file: string, text: string, root: string | undefined, read: typeof readSpec): readonly TestCase[] {
  const compile = createFileCompiler(file, text, root, read);
  const first = compile({});
  const errors = errorsIn(first);
  const hasSameErrors = (model: string): boolean => errorsIn(compile({ model })) === errors;
  // An error that occurs with every model is reported once.
  if (errors !== undefined && first.combinations === undefined && first.models.slice(1).every(hasSameErrors))
    return [{ file, model: undefined, ...placeOf(first), error: errors }];
  const all = first.models.map((model) => () => compile({ model }).model);
  const compiled = first.model ?? all.map((each) => each()).find((model) => model !== undefined);
  const runs = compiled?.tree.spec.runs ?? [];
  if (first.models.length + runs.length === 0) throw noModels(file);
  const caseOf = (model: string | undefined): TestCase => ({
    file,
    model,
    compilation: (constants) => compile({ model, constants, isListing: true }),
  });
  return [
    ...first.models.map((model, at) => ({ ...caseOf(model), others: all.toSpliced(at, 1) })),
    ...runs.map(({ name, model }) => ({ ...caseOf(model?.text ?? first.models[0]), run: name.text })),
  ];
}

/** Returns the models and runs of a spec and its parts, without compiling it. A part by itself has none. */
export function testsIn(path: string, text: string, root: string | undefined, read = readSpec): readonly TestName[] {
  if (specOfPart(text) !== undefined) return [];
  const hasParts = includesIn(text).length > 0;
  const texts = hasParts ? textsWithParts({ name: path, text }, { read: createFileReader(path, root, read) }) : [text];
  const models = texts.flatMap(declaredModels);
  return [
    ...models.map((model) => ({ model })),
    ...texts.flatMap(declaredRuns).map(({ name, model = models[0] }) => ({ model, run: name })),
  ];
}

function configSuite(file: string): TestSuite {
  const model = parse(moduleOf(file)).name;
  const names = [{ file, model, isConfig: true }];
  return { file, names, cases: () => names };
}

export function errorText({ diagnostic }: CallError): string {
  return formatDiagnostics([diagnostic], undefined, plain).trimEnd();
}

export function errorsIn({ diagnostics, source }: Pick<Compilation, "diagnostics" | "source">): string | undefined {
  const errors = diagnostics.filter(isError);
  return errors.length === 0 ? undefined : formatDiagnostics(errors, source, plain).trimEnd();
}

/** Returns the warnings that a verdict may be about something else. */
export function doubtsIn({ diagnostics, source }: FileCompilation<Outline>): string | undefined {
  const doubts = diagnostics.filter(isDoubt);
  return doubts.length === 0 ? undefined : formatDiagnostics(doubts, source, plain).trimEnd();
}

type Place = Pick<TestOutcome, "line" | "origin">;

/** Returns the place of the chosen model, or of the first error. */
export function placeOf({ model, diagnostics, source }: Compilation): Place {
  const errors = diagnostics.filter(isError);
  const place = placeInSpec(model?.chosen?.span ?? errors.find((each) => each.source === undefined)?.span, source);
  // A syntax error in another file has that file as its source.
  const [{ source: own, span } = {}] = errors;
  if (own === undefined || span === undefined) return place;
  return { ...place, origin: { file: own.name, line: own.position(span.start).line } };
}

/** If the span is in another file, `line` is that of the declaration that names the file. */
export function placeInSpec(span: Span | undefined, source: Source): Place {
  if (span === undefined) return {};
  const { path, source: own } = source.fileAt(span.start);
  const { line } = source.position(span.start);
  if (path === undefined) return { line };
  const reference = importOf(path, source);
  return { line: reference && source.position(reference.start).line, origin: { file: own.name, line } };
}
