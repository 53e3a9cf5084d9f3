import type { CompletionItem } from "../../core/base/editor/protocol.js";
import { characterAt, isInside } from "../../core/base/source.js";
import { builtins, FLUSHED, hidesBuiltin, NOW } from "../../core/language/names/builtin-names.js";
import { followWrittenPath } from "../../core/language/names/label-paths.js";
import { isLinearizable } from "../../core/language/names/linearizable.js";
import { hasResult } from "../../core/language/names/macro-results.js";
import type { AnySymbol, ProcedureSymbol, ResolvedSpec, Routine } from "../../core/language/names/symbols.js";
import { isTimed } from "../../core/language/names/time.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { isReserved } from "../../core/language/syntax/errors.js";
import { hasMemoryModel } from "../../core/language/syntax/memory.js";
import { branchNamesOf } from "../../core/language/syntax/narration.js";
import { DEADLOCK, NO_DEADLOCK } from "../../core/language/syntax/progress.js";
import { findOpenBracket, lineBefore, lineStart, type Token } from "../../core/language/syntax/tokens.js";
import { declarationsOf, expressionsIn, statementsIn, variantsIn } from "../../core/language/syntax/visit.js";
import type { Type } from "../../core/language/typing/typed-spec.js";
import { boundAt, boundIn } from "./bindings.js";
import { closersOf } from "./brackets.js";
import type { Analysis, SpecDocument } from "./document.js";
import { type Expected, expectedAt, expectedInSentence } from "./expected.js";
import { fittingFirst } from "./expected-values.js";
import { docOf, kindText } from "./hover.js";
import { aliasBefore, visibleNames } from "./imports.js";
import { findCondition, isNarration } from "./narration.js";
import { NAME_KINDS } from "./occurrences.js";
import { membersAfter, pathPartsAfter } from "./path-completion.js";
import { RUN_LINE_WORDS } from "./runs.js";
import { withoutConditions } from "./sentences.js";
import { statementKeywordsAt } from "./statement-keywords.js";

/** Values of `CompletionItemKind` in the protocol. */
const KIND = {
  function: 3,
  field: 5,
  variable: 6,
  class: 7,
  keyword: 14,
  enumMember: 20,
  constant: 21,
  event: 23,
} as const;

const DECLARATIONS =
  "const assume type var init def action fair process channel fairness invariant inductive step property reachable " +
  "always done constraint show refines model import include narration procedure progress linearizable atomic run";
const EXPRESSIONS =
  "not forall exists if let match fold the enabled taken true false none always eventually and or in union intersect " +
  "subset div mod with until at";
const TYPES = "bool int set seq symmetric time";
const EXPECTATIONS =
  "holds fails proved deadlock states steps depth reduced within in and for compare view ends " +
  "memory except max up atomic fence";

const OPERATORS =
  "and or in not union intersect subset div mod until at is with then else for when says from to of max";
const PATTERNS = "none true false _";

/** A name that no spec has. It stands where the next name will, so that the text around it has a tree. */
const PLACEHOLDER = "zzz9";

/** What can follow a sentence: the rest of an action, of a statement with a label, or of a branch. */
const SENTENCE_ENDS = ["", ": skip", " { skip }", " { skip } or { skip }"];

/** Returns what can stand at an offset. The editor selects from it by the letters that are already there. */
export function completionAt(document: SpecDocument, offset: number): readonly CompletionItem[] {
  const { text } = document.source;
  const start = offset - (/[\p{L}\d_\p{M}]*$/u.exec(text.slice(0, offset))?.[0].length ?? 0);
  const end = offset + (/^[\p{L}\d_\p{M}]*/u.exec(text.slice(offset))?.[0].length ?? 0);
  const alias = text[start - 1] === "." ? aliasBefore(text, start, document.analysis.parsed.spec) : "";
  // `Q.x` is one name, so it can stand wherever a name can.
  const prefix = alias.normalize();
  return [...itemsFor(document, start - alias.length, end), ...variantFieldsAt(document.analysis, start)]
    .filter(({ label }) => label.startsWith(prefix))
    .map((item) => ({ ...item, label: item.label.slice(prefix.length) }));
}

/** Returns the fields that can be named after `Ask(` or `Ask(term: t,`. */
function variantFieldsAt({ parsed, resolved, source }: Analysis, start: number): readonly CompletionItem[] {
  const before = parsed.tokens.filter(({ span }) => span.start < start);
  const last = before.at(-1);
  if (last?.text !== "(" && last?.text !== ",") return [];
  const open = findOpenBracket(before);
  if (before[open]?.text !== "(" || source.text.slice(last.span.end, start).includes("//")) return [];
  const written = before.slice(open - (before[open - 2]?.text === "." ? 3 : 1), open);
  const symbol = resolved.globals.get(written.map(({ text }) => text).join(""));
  const inside = before.slice(open + 1);
  if (symbol?.kind !== "variant" || (inside.length > 0 && inside[1]?.text !== ":")) return [];
  const named = inside.filter((_, at) => inside[at + 1]?.text === ":").map(({ text }) => text);
  const fields = symbol.declaration.fields.map(({ name }) => name.text).filter((name) => !named.includes(name));
  return fields.map((label) => ({ label, kind: KIND.field, detail: `a field of ${symbol.name}` }));
}

/** Returns what can replace a word, which may be empty. */
function itemsFor(document: SpecDocument, start: number, end: number): readonly CompletionItem[] {
  const { text } = document.source;
  const analysis = document.probe(text.slice(0, start) + PLACEHOLDER + text.slice(end));
  const { tokens, pieces, spec } = analysis.parsed;
  if (spec.comments.some(({ span }) => span.start < start && start <= span.end)) return [];
  const piece = pieces.findLast((each) => each.start < start) ?? { start: 0, end: start };
  const written = tokens.filter(({ span, kind }) => span.start < start && span.start >= piece.start && kind !== "end");
  const { tokens: before, condition } = isNarration(written)
    ? findCondition(written, text, start)
    : withoutConditions(written);
  const last = written.at(-1);
  const isInString = last?.kind === "open string" || (last?.kind === "string" && last.span.end > start);
  const isInCondition = condition !== undefined && text[start - 1] !== "\n";
  const hole = isInString ? holeBefore(text, start) : isInCondition ? text.slice(condition, start) : undefined;
  if (isInString && hole === undefined) return [];
  const expected = hole === undefined ? expectedAt(before, analysis.source, start) : expectedInSentence(hole);
  if (expected === "declaration" || hasTree(analysis, start)) {
    const items = new Completion(analysis, start, []).items(expected);
    // The tree of a text with errors may lack the part around the name.
    if (items.length > 0 || analysis.parsed.diagnostics.length === 0) return items;
  }
  const rest = analysis.source.text.slice(piece.end);
  const ends = SENTENCE_ENDS.map((each) => (isInString ? `}"${each}` : each));
  for (const filler of hole === undefined ? fillers(expected) : ends) {
    const closed = document.probe(text.slice(0, start) + PLACEHOLDER + filler + closersOf(before) + rest);
    if (hasTree(closed, start)) return new Completion(closed, start, []).items(expected);
  }
  // The line itself has no tree yet. That of the lines above it has the other names.
  const line = lineStart(text, start);
  const above = before.filter(({ span }) => span.end <= line);
  const without = document.probe(`${text.slice(0, line)}${" ".repeat(start - line)}${closersOf(above)}${rest}`);
  const unread = hasTree(without, start) ? before.slice(above.length) : before;
  return new Completion(without, start, writtenNames(unread)).items(expected);
}

/** What makes a name a whole field, mapping or statement. */
function fillers(expected: Expected): readonly string[] {
  if (expected === "updated field" || (typeof expected === "object" && "fieldBeside" in expected)) return [": 0"];
  if (expected === "mapped name" || (typeof expected === "object" && "mapped" in expected)) return ["", " = 0"];
  const mayBeTarget = expected === "field" || (typeof expected === "string" && expected.endsWith("statement"));
  return mayBeTarget ? ["", " := 0"] : [""];
}

function hasTree({ declarations }: Analysis, offset: number): boolean {
  return declarations.some(({ span }) => span.start < offset && offset <= span.end);
}

/**
 * Returns the names that tokens bind: the parameters of a `def`, those in front of each `in`, and those between `let`
 * or `fold` and `=`.
 */
function writtenNames(tokens: readonly Token[]): readonly string[] {
  const names = tokens.flatMap(({ text }, index) => {
    if (text === "let" || text === "fold") {
      const end = tokens.findIndex((each, at) => at > index && each.text === "=");
      return tokens.slice(index + 1, Math.max(end, index + 1));
    }
    if (text === "def" && tokens[index + 2]?.text === "(") {
      const parameters = tokens.slice(index + 3);
      return parameters.slice(
        0,
        parameters.findIndex((each) => each.text === ")"),
      );
    }
    return text === "in" ? tokens.slice(patternStart(tokens, index), index) : [];
  });
  return names.filter(({ kind, text }) => kind === "word" && !isReserved(text)).map(({ text }) => text);
}

/** Returns the index of the first token of the patterns in front of an `in`: `forall (p, n), q in`. */
function patternStart(tokens: readonly Token[], end: number): number {
  let open = 0;
  for (let index = end - 1; index >= 0; index--) {
    const { kind, text } = tokens[index] as Token;
    if (text === ")") open += 1;
    else if (text === "(" && open > 0) open -= 1;
    else if ((kind !== "word" || isReserved(text)) && text !== "," && text !== "_") return index + 1;
  }
  return 0;
}

/** Returns what stands in front of an offset in the braces of a `says` sentence; undefined outside of them. */
function holeBefore(text: string, offset: number): string | undefined {
  const line = lineBefore(text, offset);
  let depth = 0;
  for (let index = line.length - 1; index >= 0; index--) {
    if (line[index] === '"') return undefined;
    if (line[index] === "}") depth += 1;
    else if (line[index] === "{" && --depth < 0) return line.slice(index + 1);
  }
  return undefined;
}

class Completion {
  constructor(
    readonly analysis: Analysis,
    readonly start: number,
    /** Names that the line seems to bind, if it has no tree. */
    readonly written: readonly string[],
  ) {}

  items(expected: Expected): readonly CompletionItem[] {
    if (typeof expected === "object") {
      if ("words" in expected) return keywords(expected.words);
      if ("labelOf" in expected) return this.#pathParts(expected.labelOf, expected.path);
      if ("partOf" in expected) return this.#fairParts(expected.partOf, expected.path);
      if ("listedOf" in expected) return this.#listedParts(expected.listedOf, expected.path);
      if ("stepOf" in expected) return this.#narratable(expected.stepOf);
      if ("branchOf" in expected) return this.#branches(expected.branchOf);
      if ("fieldBeside" in expected) return this.#recordFields(expected.fieldBeside);
      const process = this.#abstract()?.globals.get(expected.of);
      if (process?.kind !== "process") return [];
      return expected.mapped === "local"
        ? process.locals.map(itemOf)
        : [...this.#labels(process), ...keywords("if match")];
    }
    switch (expected) {
      case "new name":
        return [];
      case "declaration":
        return keywords(
          /^(spec|part)$/.test(this.analysis.parsed.tokens[0]?.text ?? "") ? DECLARATIONS : `spec ${DECLARATIONS}`,
        );
      case "operator or declaration":
        return keywords(`${OPERATORS} ${DECLARATIONS}`);
      case "initial value":
        return [...this.items("expression"), ...keywords("any")];
      case "expectation":
        return keywords(EXPECTATIONS);
      case "type":
        return [...this.#symbols("type", "const"), ...keywords(TYPES)];
      case "process or procedure":
        return this.#symbols("process", "procedure");
      case "variable":
      case "claim":
      case "channel":
        return this.#symbols(expected);
      case "constraint": {
        const hasBound = visibleNames(this.analysis.resolved).some(isLinearizable);
        const hasMemory = hasMemoryModel(this.analysis.whole);
        return [
          ...this.#symbols("constraint"),
          ...(hasBound ? keywords("pending") : []),
          ...(hasMemory ? keywords("memory") : []),
        ];
      }
      case "operation":
        return this.#symbols("procedure");
      case "operator or clause":
        return keywords(`pick becomes returns pending ${OPERATORS}`);
      case "proved claim": {
        const { globals } = this.analysis.resolved;
        const claims = this.#symbols("claim").filter(({ label }) => !isLinearizable(globals.get(label)));
        return [...claims, { label: NO_DEADLOCK, kind: KIND.keyword }];
      }
      case "property":
        return [...visibleNames(this.analysis.resolved).filter(isProperty).map(itemOf), ...keywords(DEADLOCK)];
      case "constant":
        return this.#symbols("const");
      case "step":
        return this.#symbols("action", "process");
      case "line of a run":
        return [...this.items("step"), ...keywords(RUN_LINE_WORDS.join(" "))];
      case "step of a run":
        return [...this.items("step"), ...keywords("lose")];
      case "broken claim":
        return [...visibleNames(this.analysis.resolved).filter(isClaimOfRuns).map(itemOf), ...keywords(DEADLOCK)];
      case "step or clause":
        return [...this.items("step"), ...this.#symbols("procedure"), ...keywords("says marks by else")];
      case "step or operator":
        return [...this.items("step"), ...(this.analysis.resolved.globals.has("taken") ? this.items("operator") : [])];
      case "label of this body":
        return this.#labels(this.#routine());
      case "field":
      case "updated field":
        return this.#fields();
      case "pattern":
        return fittingFirst([...this.#symbols("variant"), ...keywords(PATTERNS)], this.analysis, this.start);
      case "variant":
        return fittingFirst(this.#symbols("variant"), this.analysis, this.start);
      case "model": {
        const models = declarationsOf(this.analysis.resolved.spec.declarations, "model");
        const others = models.filter(({ span }) => this.start < span.start || span.end < this.start);
        return others.map(({ name }) => ({ label: name.text, kind: KIND.constant, detail: "a model" }));
      }
      case "mapped name":
        return mappedNames(this.#abstract());
      case "operator":
        return keywords(OPERATORS);
      case "operator or statement":
        return [...keywords(OPERATORS), ...this.items("statement")];
      case "rest of a label":
        return [...keywords("within"), ...this.items("operator or statement")];
      case "branch or statement":
        return [...keywords("else or"), ...this.items("statement")];
      case "statement":
        return [
          ...this.#bound(boundAt),
          ...this.#symbols("variable", "macro"),
          ...this.#callable().map(itemOf),
          ...statementKeywordsAt(this.#declaration(), this.start).map((label) => ({ label, kind: KIND.keyword })),
        ];
      case "element":
        return [...this.items("expression"), ...this.#recordFields([])];
      case "sentence":
      case "expression": {
        const all = [
          ...this.#bound(boundAt),
          ...(expected === "sentence" ? this.#bound(boundIn, this.#narrated()) : []),
          ...(this.#declaration()?.kind === "linearizable"
            ? this.#symbols("const", "variant", "definition", "type")
            : this.#symbols("variable", "const", "variant", "definition", "type", "channel", "process")),
          ...this.#callsWithResult(),
          ...(this.#isInRun() ? this.#symbols("claim") : []),
          ...[...builtins.keys()]
            .filter((name) => !hidesBuiltin(this.analysis.resolved.globals.get(name)))
            .map((name) => itemOf({ kind: "builtin", name })),
          ...(this.#mayUseFlushed() ? [itemOf(FLUSHED)] : []),
          ...(isTimed(this.analysis.resolved) && !this.analysis.resolved.globals.has(NOW.name) ? [itemOf(NOW)] : []),
          ...keywords(EXPRESSIONS),
        ];
        return fittingFirst(all, this.analysis, this.start);
      }
    }
  }

  /** The spec that the `refines` around the place names. */
  #abstract(): ResolvedSpec | undefined {
    const around = this.#declaration();
    return around?.kind === "refines" ? this.analysis.resolved.abstracts.get(around) : undefined;
  }

  #symbols(...kinds: readonly AnySymbol["kind"][]): readonly CompletionItem[] {
    const globals = visibleNames(this.analysis.resolved).filter(({ name }) => name !== PLACEHOLDER);
    return kinds.flatMap((kind) => globals.filter((symbol) => symbol.kind === kind).map(itemOf));
  }

  #declaration(): ast.Declaration | undefined {
    return this.analysis.declarations.findLast(({ span }) => span.start <= this.start);
  }

  /** The declaration that the entry of a `narration` around the place describes. */
  #narrated(): ast.Declaration | undefined {
    const around = this.#declaration();
    const steps = around?.kind === "narration" ? around.steps : [];
    const owner = steps.findLast(({ span }) => span.start <= this.start)?.owner;
    const symbol = owner && this.analysis.resolved.symbolOf.get(owner);
    return symbol !== undefined && (symbol.kind === "action" || "labels" in symbol) ? symbol.declaration : undefined;
  }

  #bound(names: typeof boundAt, around = this.#declaration()): readonly CompletionItem[] {
    const bound = around === undefined ? [] : names(around, this.start, this.analysis.resolved);
    return [...new Set([...this.written, ...bound])]
      .filter((name) => name !== PLACEHOLDER && !this.analysis.resolved.globals.has(name))
      .map((label) => ({ label, kind: KIND.variable, detail: "a name of this declaration" }));
  }

  /** The process or procedure around the place. */
  #routine(): Routine | undefined {
    const around = this.#declaration();
    const symbol = around && "name" in around ? this.analysis.resolved.globals.get(around.name.text) : undefined;
    return symbol && "labels" in symbol && symbol.kind === around?.kind ? symbol : undefined;
  }

  #callable(): readonly ProcedureSymbol[] {
    const caller = this.#routine();
    const procedures = visibleNames(this.analysis.resolved).filter((symbol) => symbol.kind === "procedure");
    return caller === undefined ? [] : procedures.filter((procedure) => procedure !== caller);
  }

  /** The call of a procedure is the whole value of its statement. A macro can also begin a condition. */
  #callsWithResult(): readonly CompletionItem[] {
    const before = this.analysis.parsed.tokens.findLast(({ span }) => span.start < this.start);
    const procedures = [":=", "=", "return"].includes(before?.text ?? "") ? this.#callable() : [];
    const mayUseMacro = /^(:?=|\(|return|if|while|when|match|not|and|or)$/.test(before?.text ?? "");
    const isInStep = ["action", "process", "procedure", "macro", "init"].includes(this.#declaration()?.kind ?? "");
    const visible = mayUseMacro && isInStep ? visibleNames(this.analysis.resolved) : [];
    const macros = visible.filter((symbol) => symbol.kind === "macro" && hasResult(symbol.declaration));
    return [...procedures.filter(({ declaration }) => declaration.result !== undefined), ...macros].map(itemOf);
  }

  #pathParts(name: string, path: string): readonly CompletionItem[] {
    const process = this.analysis.resolved.globals.get(name);
    if (process?.kind !== "process") return this.#labels(undefined);
    const { labels, procedures } = pathPartsAfter(path, process);
    return [...labels.map(labelItem), ...procedures.map(itemOf)];
  }

  #fairParts(name: string, path: string): readonly CompletionItem[] {
    const step = this.analysis.resolved.globals.get(name);
    if (step?.kind !== "process") return this.#narratable(name);
    const [end] = followWrittenPath(path.slice(0, -1), step);
    const statements = end === undefined || end.label !== undefined ? [] : statementsIn(end.node.declaration.body);
    return [...this.#pathParts(name, path).filter(({ label }) => label !== "done"), ...branchItems(statements)];
  }

  #isInRun(): boolean {
    return this.analysis.parsed.spec.runs?.some(({ span }) => isInside(characterAt(this.start), span)) ?? false;
  }

  #branches(owner: string): readonly CompletionItem[] {
    const symbol = this.analysis.resolved.globals.get(owner);
    const statements =
      symbol?.kind === "action" || symbol?.kind === "process" ? statementsIn(symbol.declaration.body) : [];
    const crash = statements.some(({ kind }) => kind === "crash") ? keywords("crash") : [];
    return [...branchItems(statements), ...crash];
  }

  #listedParts(owner: string, path: string): readonly CompletionItem[] {
    const routine = this.analysis.resolved.globals.get(owner);
    if (routine === undefined || !("labels" in routine)) return [];
    const { labels, procedures } = pathPartsAfter(path, routine);
    return [...labels.filter((label) => label !== "done").map(labelItem), ...procedures.map(itemOf)];
  }

  #mayUseFlushed(): boolean {
    const { spec, globals } = this.analysis.resolved;
    const isAboutStates = ["claim", "def", "show", "constraint", "done"].includes(this.#declaration()?.kind ?? "");
    return isAboutStates && hasMemoryModel(spec) && !globals.has(FLUSHED.name);
  }

  #labels(routine: Routine | undefined): readonly CompletionItem[] {
    const names = routine?.labels.map(({ text }) => text).filter((name) => name !== PLACEHOLDER) ?? [];
    return [...new Set(routine?.kind === "procedure" ? names : [...names, "done"])].map(labelItem);
  }

  /** The labels and branches that can follow the dot in an entry of a `narration`. */
  #narratable(owner: string): readonly CompletionItem[] {
    const symbol = this.analysis.resolved.globals.get(owner);
    if (symbol?.kind !== "action" && symbol?.kind !== "process" && symbol?.kind !== "procedure") return [];
    const names = statementsIn(symbol.declaration.body).flatMap(branchNamesOf);
    const labels = symbol.kind === "action" ? [] : this.#labels(symbol);
    const branches = new Set(names.map(({ text }) => text));
    for (const { label } of labels) branches.delete(label);
    return [...labels, ...[...branches].map(branchItem)];
  }

  /** The members of a process or a procedure, or the fields of a record or of every variant. */
  #fields(): readonly CompletionItem[] {
    let target: ast.Expr | undefined;
    const isHere = ({ span }: ast.Name): boolean => span.start === this.start;
    for (const e of this.analysis.declarations.flatMap(expressionsIn)) {
      if (e.kind === "field" && isHere(e.name)) target = e.target;
      if (e.kind === "with" && e.updates.some((each) => each.kind === "field" && isHere(each.name))) target = e.target;
    }
    if (target === undefined) return [];
    const members = membersAfter(target, this.analysis.resolved);
    if (members !== undefined) return members.map(itemOf);
    const type = this.analysis.typed.typeOf.get(target);
    return (type === undefined ? [] : fieldsOf(type)).map(fieldItem);
  }

  /** The other fields of all written record types that have these. */
  #recordFields(beside: readonly string[]): readonly CompletionItem[] {
    const names = [...this.analysis.typed.writtenType.keys()].flatMap((type) => {
      const fields = type.kind === "recordType" ? type.fields.map(({ name }) => name.text) : [];
      return beside.every((name) => fields.includes(name)) ? fields : [];
    });
    return [...new Set(names)].filter((name) => !beside.includes(name)).map(fieldItem);
  }
}

function isProperty(symbol: AnySymbol): boolean {
  return symbol.kind === "claim" && symbol.declaration.kind === "claim" && symbol.declaration.claim === "property";
}

function isClaimOfRuns(symbol: AnySymbol): boolean {
  return (
    symbol.kind === "claim" &&
    (symbol.declaration.kind !== "claim" || /(invariant|property)$/.test(symbol.declaration.claim))
  );
}

function mappedNames(abstract: ResolvedSpec | undefined): readonly CompletionItem[] {
  const parts = [...(abstract?.globals.values() ?? [])];
  return parts.filter(({ kind }) => ["variable", "channel", "process"].includes(kind)).map(itemOf);
}

function labelItem(label: string): CompletionItem {
  return { label, kind: KIND.constant, detail: "a label" };
}

function branchItems(statements: readonly ast.Statement[]): readonly CompletionItem[] {
  const names = statements.filter(({ kind }) => kind === "either").flatMap(branchNamesOf);
  return [...new Set(names.map(({ text }) => text))].map(branchItem);
}

function branchItem(label: string): CompletionItem {
  return { label, kind: KIND.constant, detail: "a branch" };
}

function fieldItem(label: string): CompletionItem {
  return { label, kind: KIND.field, detail: "a field" };
}

function fieldsOf(type: Type): readonly string[] {
  if (type.kind === "option") return fieldsOf(type.of);
  if (type.kind === "record") return type.fields.map(({ name }) => name);
  if (type.kind !== "variants") return [];
  const [first, ...others] = variantsIn(type.declaration).map(({ fields }) => fields.map(({ name }) => name.text));
  return (first ?? []).filter((name) => others.every((fields) => fields.includes(name)));
}

function keywords(words: string): readonly CompletionItem[] {
  return words.split(" ").map((label) => ({ label, kind: KIND.keyword }));
}

function itemOf(symbol: AnySymbol): CompletionItem {
  const documentation = docOf(symbol);
  const item = { label: symbol.name, kind: KIND[NAME_KINDS[symbol.kind].item], detail: kindText(symbol) };
  return documentation === undefined ? item : { ...item, documentation };
}
