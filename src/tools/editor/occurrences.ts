import type { Source, Span } from "../../core/base/source.js";
import { followWrittenPath } from "../../core/language/names/label-paths.js";
import {
  type AnySymbol,
  type ProcessSymbol,
  processNamedBy,
  type ResolvedSpec,
  type Routine,
} from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { labelListsOf } from "../../core/language/syntax/memory.js";
import { branchNamesOf, narratedSteps } from "../../core/language/syntax/narration.js";
import { stepGroupsIn } from "../../core/language/syntax/progress.js";
import {
  declarationsOf,
  definedOnly,
  expressionsIn,
  mappedLabels,
  statementsIn,
  variantsIn,
} from "../../core/language/syntax/visit.js";
import type { Type, TypedSpec } from "../../core/language/typing/typed-spec.js";
import { isOwn } from "./imports.js";
import { bindingsOfChoice, branchesOfRuns, namesInRuns, type StepOfRun, sectionsIn, stepsOfRuns } from "./run-names.js";

/** A label of a process or a procedure. There is one object for each. */
export interface LabelSymbol {
  readonly kind: "label";
  readonly name: string;
  readonly routine: Routine;
  readonly declaration: { readonly name: ast.Name };
}

/** The branches of one name in an action, a process or a procedure. */
export interface BranchSymbol {
  readonly kind: "branch";
  readonly name: string;
  readonly declaration: { readonly name: ast.Name };
}

/** The `Q` of `import "a.steps" as Q`. */
export interface AliasSymbol {
  readonly kind: "alias";
  readonly name: string;
  readonly declaration: ast.ImportDeclaration & { readonly name: ast.Name };
}

/** A model or a run. Each kind has a namespace of its own. */
export type SectionSymbol =
  | { readonly kind: "model"; readonly name: string; readonly declaration: ast.ModelDeclaration }
  | { readonly kind: "run"; readonly name: string; readonly declaration: ast.RunDeclaration };

export type Named = AnySymbol | LabelSymbol | BranchSymbol | FieldSymbol | AliasSymbol | SectionSymbol;

/** How an editor shows each kind of name: as a semantic token, and as an item of a completion. */
export const NAME_KINDS = {
  type: { token: "type", item: "class" },
  variant: { token: "enumMember", item: "enumMember" },
  const: { token: "variable", item: "constant" },
  variable: { token: "variable", item: "variable" },
  channel: { token: "variable", item: "variable" },
  local: { token: "variable", item: "variable" },
  binding: { token: "parameter", item: "variable" },
  definition: { token: "function", item: "function" },
  builtin: { token: "function", item: "function" },
  claim: { token: "function", item: "function" },
  constraint: { token: "function", item: "function" },
  procedure: { token: "function", item: "function" },
  macro: { token: "macro", item: "function" },
  action: { token: "event", item: "event" },
  process: { token: "class", item: "class" },
  label: { token: "label" },
  branch: { token: "label" },
  field: { token: "property" },
  alias: { token: "namespace" },
  model: { token: "namespace" },
  run: { token: "namespace" },
} as const;

export interface Occurrence {
  readonly span: Span;
  /** What the name means. All occurrences of one name share the object. */
  readonly named: Named;
  readonly isDeclaration: boolean;
}

/** Returns the occurrences of all names in a spec's own text, in its order. `Q.x` is two: the alias and the name. */
export function occurrencesIn(resolved: ResolvedSpec, runs: readonly ast.RunDeclaration[] = []): readonly Occurrence[] {
  const { source } = resolved;
  const aliases = aliasesIn(resolved);
  const steps = stepsOfRuns(runs, resolved);
  const uses = usesIn(resolved);
  const all = [
    ...uses,
    ...sectionsIn(resolved, runs),
    ...namesInRuns(runs, resolved, uses),
    ...declarationsIn(resolved),
    ...new LabelOccurrences(resolved, aliases, steps).occurrences,
    ...branchesIn(resolved, steps),
  ];
  const own = all.filter(({ span }) => isOwn(span, source));
  const found = aliases.length === 0 ? own : [...aliases, ...own.flatMap((each) => splitAtDot(each, aliases, source))];
  return found.toSorted((left, right) => left.span.start - right.span.start);
}

/** Returns, for each name after a `with` in the runs, the bindings that it can mean. */
export function choicesOfRuns(resolved: ResolvedSpec, runs: readonly ast.RunDeclaration[] = []): readonly Named[][] {
  const uses = runs.length === 0 ? [] : usesIn(resolved);
  return stepsOfRuns(runs, resolved).flatMap((each) =>
    each.step.choices.map(({ name }) => bindingsOfChoice(name.text, each, uses)),
  );
}

function branchesIn(resolved: ResolvedSpec, steps: readonly StepOfRun[]): readonly Occurrence[] {
  const { globals, spec, symbolOf } = resolved;
  const elsewhere = [...fairBranchesIn(resolved), ...branchesOfRuns(steps)];
  return [...globals.values()].flatMap((owner) => {
    if (owner.kind !== "action" && owner.kind !== "process" && owner.kind !== "procedure") return [];
    const written = statementsIn(owner.declaration.body).flatMap((s) => (s.kind === "either" ? branchNamesOf(s) : []));
    const symbols = new Map<string, BranchSymbol>(
      written.toReversed().map((name) => [name.text, { kind: "branch", name: name.text, declaration: { name } }]),
    );
    const entries = narratedSteps(spec)
      .flatMap((step) => (symbolOf.get(step.owner) === owner ? (step.label ?? []) : []))
      .filter(({ text }) => owner.kind === "action" || !owner.labelIndices.has(text));
    const listed = elsewhere.filter((each) => each.owner === owner).map(({ name }) => name);
    return [...written, ...entries, ...listed].flatMap((name) => {
      const named = symbols.get(name.text);
      return named ? { span: name.span, named, isDeclaration: named.declaration.name === name } : [];
    });
  });
}

/** Returns each `P(i).rpc.reply` of a `fairness`. */
function fairPartsIn({ spec, symbolOf }: ResolvedSpec) {
  const steps = spec.declarations.flatMap(stepGroupsIn).flatMap(({ group }) => group);
  return steps.flatMap(({ name, part }) => (part === undefined ? [] : [{ step: symbolOf.get(name), part }]));
}

/** Returns their last words, each with the declaration in which it may name a branch. */
function fairBranchesIn(resolved: ResolvedSpec) {
  return fairPartsIn(resolved).map(({ step, part }) => {
    const words = part.text.split(".");
    const start = part.span.start + resolved.source.slice(part.span).lastIndexOf(".") + 1;
    const name = { text: words.pop() ?? "", span: { start, end: part.span.end } };
    const owner = step?.kind === "process" ? followWrittenPath(words.join("."), step)[0]?.node : step;
    return { owner, name };
  });
}

function aliasesIn({ spec }: ResolvedSpec): readonly Occurrence[] {
  return declarationsOf(spec.declarations, "import").flatMap((d): readonly Occurrence[] => {
    if (d.alias === undefined) return [];
    const named: AliasSymbol = { kind: "alias", name: d.alias.text, declaration: { ...d, name: d.alias } };
    return [{ span: d.alias.span, named, isDeclaration: true }];
  });
}

function splitAtDot(use: Occurrence, aliases: readonly Occurrence[], source: Source): readonly Occurrence[] {
  const [prefix = "", name] = source.slice(use.span).split(".");
  const alias = name === undefined ? undefined : aliases.find(({ named }) => named.name === prefix.normalize());
  if (alias === undefined) return [use];
  const { start, end } = use.span;
  return [
    { span: { start, end: start + prefix.length }, named: alias.named, isDeclaration: false },
    { ...use, span: { start: start + prefix.length + 1, end } },
  ];
}

function usesIn({ symbolOf, members }: ResolvedSpec): readonly Occurrence[] {
  // `P.j` reads the names of all loops over a `j`, so these count as one name.
  const joined = new Map<AnySymbol | undefined, AnySymbol | undefined>();
  for (const { binders } of members.values()) {
    const symbols = binders.map((binder) => symbolOf.get(binder));
    for (const symbol of symbols) joined.set(symbol, symbols[0]);
  }
  return [...symbolOf].map(([node, named]) => ({
    span: nameSpan(node),
    named: joined.get(named) ?? named,
    isDeclaration: named.kind === "binding" && named.node === node,
  }));
}

/** Returns the span of a name where it is declared; undefined for a built-in function. */
export function spanOfDeclaration(named: Named): Span | undefined {
  if (named.kind === "builtin") return undefined;
  return named.kind === "binding" ? nameSpan(named.node) : named.declaration.name.span;
}

/** Returns the span of the name. A parameter also has a type. */
function nameSpan(node: ast.Node): Span {
  return isParameter(node) ? node.name.span : node.span;
}

function isParameter(node: ast.Node): node is ast.Parameter {
  return "name" in node && "type" in node;
}

function declarationsIn({ globals, processes }: ResolvedSpec): readonly Occurrence[] {
  const locals = [...processes.values()].flatMap((process) => process.locals);
  return [...globals.values(), ...locals].flatMap((named) =>
    "declaration" in named ? [{ span: named.declaration.name.span, named, isDeclaration: true }] : [],
  );
}

/** Labels, and locals that are read from outside, are resolved by their process and not by a scope. */
class LabelOccurrences {
  readonly occurrences: Occurrence[] = [];
  readonly #labels = new Map<ast.Name, LabelSymbol>();

  constructor(
    readonly resolved: ResolvedSpec,
    readonly aliases: readonly Occurrence[],
    steps: readonly StepOfRun[],
  ) {
    const procedures = [...resolved.globals.values()].filter((symbol) => symbol.kind === "procedure");
    for (const routine of [...resolved.processes.values(), ...procedures]) {
      for (const statement of statementsIn(routine.declaration.body)) {
        if (statement.kind === "label") this.#add(statement.name, routine, true);
        else if (statement.kind === "goto") this.#add(statement.label, routine, false);
      }
    }
    for (const { owner, label } of narratedSteps(resolved.spec)) {
      const routine = resolved.symbolOf.get(owner);
      if (label !== undefined && routine !== undefined && "labels" in routine) this.#add(label, routine, false);
    }
    for (const { step, part } of fairPartsIn(resolved)) if (step?.kind === "process") this.#addPath(part, step);
    for (const { step, actor } of steps)
      if (actor.kind === "process") for (const path of definedOnly([step.from, step.to])) this.#addPath(path, actor);
    const lists = declarationsOf(resolved.spec.declarations, "model").flatMap(labelListsOf);
    for (const { owner, path } of lists.flatMap(({ labels }) => labels)) {
      const routine = resolved.symbolOf.get(owner);
      if (path !== undefined && routine !== undefined && "labels" in routine) this.#addPath(path, routine);
    }
    for (const [{ mappings }, abstract] of resolved.abstracts)
      for (const mapping of mappings) this.#addMapping(mapping, abstract);
    for (const e of resolved.spec.declarations.flatMap(expressionsIn)) this.#addExpression(e);
  }

  /** The labels and locals of an abstract process: `P(i) at = L`, `P(i).v = 0`. */
  #addMapping(mapping: ast.Mapping, abstract: ResolvedSpec): void {
    if (mapping.kind === "variable") return;
    const process = abstract.globals.get(mapping.process.text);
    if (process?.kind !== "process") return;
    if (mapping.kind === "at") for (const label of mappedLabels(mapping.value)) this.#add(label, process, false);
    else this.#addLocal(mapping.name, process);
  }

  #addExpression(e: ast.Expr): void {
    if (e.kind === "at") {
      const process = processNamedBy(e.process, this.resolved);
      if (process !== undefined) for (const path of e.labels) this.#addPath(path, process);
    } else if (e.kind === "field") {
      this.#addLocal(e.name, processNamedBy(e.target, this.resolved));
      this.#addMember(e);
    }
  }

  /** Each word of `charge.rpc.await` means what the path up to it does. */
  #addPath(path: ast.Name, from: Routine): void {
    const written = this.resolved.source.slice(path.span);
    for (const { 0: part, 1: word = "", index } of written.matchAll(/([^.[]+)[^.]*/g)) {
      const start = path.span.start + index;
      const name = { text: word.normalize(), span: { start, end: start + word.length } };
      const [end] = followWrittenPath(written.slice(0, index + part.length).normalize(), from);
      if (end === undefined) this.#addAlias(name);
      else if (end.label === undefined) this.#addUse(name, end.node);
      else this.#add(name, end.node, false);
    }
  }

  /** `P(i).j`, `P(i).rpc.tries` or `P(i).Q.rpc.tries` */
  #addMember(e: ast.ExprNode<"field">): void {
    const member = this.resolved.members.get(e);
    const binder = member?.binders[0];
    if (member === undefined || binder === undefined) return;
    this.#addUse(e.name, this.resolved.symbolOf.get(binder));
    if (e.target.kind !== "field") return;
    this.#addUse(e.target.name, member.routine);
    if (e.target.target.kind === "field") this.#addAlias(e.target.target.name);
  }

  #addAlias(name: ast.Name): void {
    this.#addUse(name, this.aliases.find(({ named }) => named.name === name.text)?.named);
  }

  #addUse({ span }: ast.Name, named: Named | undefined): void {
    if (named !== undefined) this.occurrences.push({ span, named, isDeclaration: false });
  }

  #addLocal(name: ast.Name, process: ProcessSymbol | undefined): void {
    const local = process?.locals.find((each) => each.name === name.text);
    this.#addUse(name, local);
  }

  #add({ text, span }: ast.Name, routine: Routine, isDeclaration: boolean): void {
    const name = routine.labels[routine.labelIndices.get(text) ?? -1];
    if (name === undefined) return;
    const named = this.#labels.getOrInsert(name, { kind: "label", name: name.text, routine, declaration: { name } });
    this.occurrences.push({ span, named, isDeclaration });
  }
}

/**
 * A field. Records with the same field names have the same type, so they share their fields. Variants share a field if
 * the spec reads it without `match`, as in `m.from`.
 */
export interface FieldSymbol {
  readonly kind: "field";
  readonly name: string;
  /** The first place in a type, or in a record if no type is written. Imported files come first. */
  readonly declaration: { readonly name: ast.Name; readonly span: Span };
}

interface FieldUse {
  readonly name: ast.Name;
  /** Equal for the uses of one field. */
  readonly key: string;
  readonly declaration?: ast.FieldDeclaration;
}

/** Returns the occurrences of all fields in the order of the text. */
export function fieldsIn(typed: TypedSpec): readonly Occurrence[] {
  const read = readFields(typed);
  const uses = [...read, ...writtenFields(typed, new Set(read.map(({ key }) => key)))].toSorted(
    (one, other) => one.name.span.start - other.name.span.start,
  );
  const symbols = new Map<string, FieldSymbol>();
  const declared = uses.filter(({ declaration }) => declaration !== undefined);
  const imported = declared.filter(({ name }) => !isOwn(name.span, typed.resolved.source));
  for (const { name, key, declaration } of [...imported, ...declared, ...uses])
    symbols.getOrInsert(key, { kind: "field", name: name.text, declaration: declaration ?? { name, span: name.span } });
  return uses.flatMap(({ name, key, declaration }) => {
    const named = symbols.get(key);
    const isDeclaration = declaration !== undefined || named?.declaration.name === name;
    return named === undefined ? [] : [{ span: name.span, named, isDeclaration }];
  });
}

/** `r.f`, `r with {f: 1}` and the pattern `{f: x}` */
function readFields({ typeOf, patternType }: TypedSpec): readonly FieldUse[] {
  const uses: FieldUse[] = [];
  const add = (name: ast.Name, type: Type | undefined): void => {
    const key = keyIn(type, name.text);
    if (key !== undefined) uses.push({ name, key });
  };
  for (const e of typeOf.keys()) {
    if (e.kind === "field") add(e.name, typeOf.get(e.target));
    else if (e.kind === "with")
      for (const update of e.updates) if (update.kind === "field") add(update.name, typeOf.get(e.target));
  }
  for (const [pattern, type] of patternType)
    if (pattern.kind === "record") for (const { name } of pattern.fields) add(name, type);
  return uses;
}

/** The fields of written types, of records, and of `Ask(term: t)` as a value or a pattern. */
function writtenFields(
  { resolved, typeOf, patternType, writtenType }: TypedSpec,
  read: ReadonlySet<string>,
): readonly FieldUse[] {
  const uses: FieldUse[] = [];
  for (const e of typeOf.keys()) {
    if (e.kind !== "record") continue;
    const names = e.fields.map(({ name }) => name.text);
    for (const { name } of e.fields) uses.push({ name, key: recordKey(names, name.text) });
  }
  for (const type of writtenType.keys()) {
    if (type.kind !== "recordType") continue;
    const names = type.fields.map(({ name }) => name.text);
    for (const field of type.fields)
      uses.push({ name: field.name, key: recordKey(names, field.name.text), declaration: field });
  }
  const keyOf = (type: ast.TypeDeclaration, variant: ast.VariantDeclaration, field: ast.Name): string => {
    const shared = sharedKey(type.name.text, field.text);
    return read.has(shared) ? shared : `${shared} of ${variant.name.text}`;
  };
  for (const d of declarationsOf(resolved.spec.declarations, "type")) {
    for (const variant of variantsIn(d))
      for (const field of variant.fields)
        uses.push({ name: field.name, key: keyOf(d, variant, field.name), declaration: field });
  }
  for (const node of [...typeOf.keys(), ...patternType.keys()]) {
    if (node.kind !== "call" && node.kind !== "variant") continue;
    const symbol = resolved.symbolOf.get(node.kind === "call" ? node.callee : node.name);
    if (symbol?.kind !== "variant") continue;
    for (const name of node.fields ?? []) uses.push({ name, key: keyOf(symbol.type, symbol.declaration, name) });
  }
  return uses;
}

function keyIn(type: Type | undefined, name: string): string | undefined {
  if (type?.kind === "option") return keyIn(type.of, name);
  if (type?.kind === "variants") return sharedKey(type.declaration.name.text, name);
  if (type?.kind !== "record") return undefined;
  const names = type.fields.map((field) => field.name);
  return names.includes(name) ? recordKey(names, name) : undefined;
}

function recordKey(names: readonly string[], name: string): string {
  return `{${names.toSorted().join()}}.${name}`;
}

function sharedKey(type: string, name: string): string {
  return `${type}.${name}`;
}
