import type { Diagnostic } from "../base/diagnostic.js";
import { Source, type Span } from "../base/source.js";
import { locateDiagnostic } from "../base/sources/locate.js";
import { unknownModel } from "./errors/claims.js";
import type * as ast from "./syntax/ast.js";
import { parseExpression } from "./syntax/parse.js";

export interface ModelChoice {
  /** The name of the model. Undefined means the first one of the spec, if there is any. */
  readonly model?: string | undefined;
  /** Additional constants, as text of the language. They override those of the model. */
  readonly constants?: Readonly<Record<string, string>> | undefined;
}

export interface EachChoice extends ModelChoice {
  /** Sets of values for further constants, as after `in` in a model. */
  readonly each?: ModelChoice["constants"];
}

export interface Chosen {
  /** The spec with the additional constants added to the chosen model. */
  readonly spec: ast.Spec;
  readonly model: ast.ModelDeclaration | undefined;
  /** The file table, with a text `N=3` for each additional constant, so that messages can show it. */
  readonly source: Source;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Chooses the model of a spec. Additional constants become part of that model, so that the later phases check them like
 * any others. For a spec without models, they become a new one.
 */
export function chooseModel(spec: ast.Spec, file: Source, choice: EachChoice): Chosen {
  const models = spec.declarations.filter((declaration) => declaration.kind === "model");
  const named = models.find((model) => model.name.text === choice.model);
  if (choice.model !== undefined && named === undefined) {
    const names = models.map((model) => model.name.text);
    const unknown = unknownModel(choice.model, names);
    return { spec, model: undefined, source: file, diagnostics: [unknown] };
  }
  const model = named ?? models[0];
  const values = readValues(spec, file, choice);
  if (values.constants.length === 0) return { spec, model, source: values.source, diagnostics: values.diagnostics };
  const completed = withConstants(model, values.constants, spec);
  const others = spec.declarations.filter((declaration) => declaration !== model);
  const declarations = [...others, completed];
  const changed = { ...spec, declarations, original: spec.original ?? spec.declarations };
  return { spec: changed, model: completed, source: values.source, diagnostics: values.diagnostics };
}

type ConstantValue = ast.ModelDeclaration["constants"][number];

/** Parses the values, each at its offsets in the file table. */
function readValues(
  spec: ast.Spec,
  file: Source,
  { constants, each: sets }: EachChoice,
): Pick<Chosen, "source" | "diagnostics"> & { readonly constants: readonly ConstantValue[] } {
  const read: ConstantValue[] = [];
  const diagnostics: Diagnostic[] = [];
  let source = file;
  for (const [name, value] of Object.entries({ ...sets, ...constants })) {
    const isEach = !Object.hasOwn(constants ?? {}, name);
    const start = source.nextStart;
    const from = start + name.length + 1;
    source = source.withFile(new Source(isEach ? "--each" : "--const", `${name}=${value}`));
    const parsed = parseExpression(new Source(file.name, " ".repeat(from) + value), spec);
    diagnostics.push(...parsed.diagnostics.map((each) => locateDiagnostic(each, source)));
    const span = { start, end: start + name.length };
    if (parsed.expr !== undefined)
      read.push({ name: { text: name, span }, value: parsed.expr, ...(isEach && { isEach }) });
  }
  return { constants: read, source, diagnostics };
}

function withConstants(
  model: ast.ModelDeclaration | undefined,
  values: readonly ConstantValue[],
  spec: ast.Spec,
): ast.ModelDeclaration {
  const span: Span = { start: spec.span.end, end: spec.span.end };
  const empty: ast.ModelDeclaration = {
    kind: "model",
    name: { text: "", span },
    doc: undefined,
    constants: [],
    expectations: [],
    span,
  };
  const base = model ?? empty;
  const replaced = new Set(values.map((value) => value.name.text));
  const remaining = base.constants.filter((constant) => !replaced.has(constant.name.text));
  return { ...base, constants: [...remaining, ...values] };
}
