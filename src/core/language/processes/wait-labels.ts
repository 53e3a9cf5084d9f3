import type { LateWait } from "../../base/late-wait.js";
import { present } from "../../base/present.js";
import { isInside, type Source } from "../../base/source.js";
import { applyEdits } from "../../contracts/crash-caveat.js";
import { findObserved } from "../../model/analysis/live-locals.js";
import type * as ir from "../../model/ir.js";
import { type Edit, insertion } from "../errors/fixes.js";
import { type Body, RepairWriter, replaceText } from "../errors/repairs.js";
import { type AnySymbol, isAssignable } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { blocksOf } from "../syntax/visit.js";
import type { TypedSpec } from "../typing/typed-spec.js";
import { findWaitPlaces, macroOf, type Occurrence, type WaitPlace } from "./late-waits.js";

/* Writes the labels that part waits from the writes before them. A macro cannot have one, so it is written out. */

type Labelled = WaitPlace & { readonly label: string };

/** The texts that stand for the names of macros. */
type Substitution = ReadonlyMap<AnySymbol | undefined, string>;

export function listLateWaits(model: ir.Model, typed: TypedSpec): readonly LateWait[] {
  const { processes, source, variables } = model;
  const calls = processes.flatMap(({ labels }) => labels.flatMap(({ copyOf }) => copyOf?.calls ?? []));
  const called = new Set(calls.map(({ declaration }) => declaration.start));
  const suspects = typed.resolved.spec.declarations
    .filter(
      (each): each is Body => each.kind === "process" || (each.kind === "procedure" && called.has(each.span.start)),
    )
    .filter(({ body }) => findWaitPlaces(body, typed.resolved, () => true).length > 0);
  if (suspects.length === 0) return [];
  const slots = findObserved({ ...model, constraints: [], fairness: [], done: undefined }, []);
  const observed = new Set(variables.flatMap(({ name }, slot) => (slots.has(slot) ? name.replace(/.*\./, "") : [])));
  const names = new RepairWriter(typed);
  const writer = new LabelWriter(names, source);
  return suspects.flatMap((body) => {
    const places = findWaitPlaces(body.body, typed.resolved, (name) => observed.has(name));
    const labelled = places.map((place) => ({ ...place, label: names.newLabelAt(body, "waiting") }));
    return [...groupAt(0, labelled)].map(([statement, group]) => writer.describe(statement, group, body));
  });
}

/** `depth` is 0 for the text of the process, and 1 for that of a macro that it uses. */
function statementAt(depth: number, { statement, uses }: Occurrence): ast.Statement {
  return uses[depth] ?? statement;
}

function groupAt(depth: number, places: readonly Labelled[]): ReadonlyMap<ast.Statement, readonly Labelled[]> {
  return Map.groupBy(places, (place) => statementAt(depth, place));
}

class LabelWriter {
  constructor(
    readonly names: RepairWriter,
    readonly source: Source,
  ) {}

  describe(statement: ast.Statement, places: readonly Labelled[], body: Body): LateWait {
    const { wait, writes, uses, label } = present(places[0]);
    const [waiting, written] = [wait, present(writes[0])].map((each) => this.#quote(statementAt(uses.length, each)));
    const write = written === waiting ? "the one before it" : written;
    const edit = this.#editOf(statement, places, 0, new Map());
    return {
      span: statement.span,
      cause: `while ${waiting} waits, ${write} has not happened, because both are in one step`,
      advice: places.some((each) => each.uses.length > 0)
        ? replaceText(inOneLine(this.source.slice(statement.span)), edit.text)
        : `put the label \`${label}:\` before ${this.#quote(statement)}`,
      labels: places.map((each) => ({ label: each.label, body: body.span })),
      edits: [edit],
      waits: places.map((each) => each.wait.statement.span),
      writes: places.flatMap((each) => each.writes).map((each) => each.statement.span),
    };
  }

  #quote(statement: ast.Statement): string {
    if (blocksOf(statement).length > 0) return `the \`${statement.kind}\``;
    return `\`${inOneLine(this.source.slice(statement.span))}\``;
  }

  #editOf(statement: ast.Statement, places: readonly Labelled[], depth: number, outer: Substitution): Edit {
    const own = places.find(({ uses }) => uses.length === depth);
    const inner = places.filter((each) => each !== own);
    const label = own === undefined ? "" : `${own.label}: `;
    if (statement.kind !== "macro" || inner.length === 0) return insertion(statement.span.start, label);
    return { span: statement.span, text: label + this.#expand(statement, inner, depth + 1, outer) };
  }

  #expand(use: ast.StatementNode<"macro">, places: readonly Labelled[], depth: number, outer: Substitution): string {
    const { resolved } = this.names;
    const { parameters, body } = present(macroOf(use, resolved));
    const texts = new Map(outer);
    for (const [, symbol] of this.#namesIn(body))
      if (symbol.kind === "binding" && isInside(symbol.node.span, body.span))
        texts.getOrInsertComputed(symbol, () => this.names.newName(symbol.name));
    const lets = parameters.flatMap((parameter, at) => {
      const argument = present(use.arguments[at]);
      const value = this.#textOf(argument, outer);
      if (parameter.pattern !== undefined) return `let ${this.source.slice(parameter.pattern.span)} = ${value}`;
      const symbol = resolved.symbolOf.get(parameter);
      if (parameter.isVariable || this.#namesIn(argument).every(([, each]) => isFixed(each))) {
        texts.set(symbol, parameter.isVariable || /^\w+$/.test(value) ? value : `(${value})`);
        return [];
      }
      return `let ${texts.getOrInsertComputed(symbol, () => this.names.newName(parameter.name.text))} = ${value}`;
    });
    const edits = [...groupAt(depth, places)].map(([statement, group]) => this.#editOf(statement, group, depth, texts));
    return inOneLine([...lets, this.#textOf(body, texts, edits).slice(1, -1)].join("  "));
  }

  #namesIn({ span }: ast.Node): readonly (readonly [ast.Node, AnySymbol])[] {
    return [...this.names.resolved.symbolOf].filter(([node]) => isInside(node.span, span));
  }

  #textOf(node: ast.Node, texts: Substitution, edits: readonly Edit[] = []): string {
    const renamed = new Map<number, Edit>();
    for (const [{ span }, symbol] of this.#namesIn(node)) {
      const text = texts.get(symbol);
      if (text !== undefined && !edits.some((edit) => isInside(span, edit.span)))
        renamed.set(span.start, { span, text });
    }
    const { start } = node.span;
    const local = [...edits, ...renamed.values()]
      .map(({ span, text }) => ({ span: { start: span.start - start, end: span.end - start }, text }))
      .sort((one, other) => one.span.start - other.span.start);
    return applyEdits(this.source.slice(node.span), local);
  }
}

/** True if no statement can change the value of the name. */
function isFixed(symbol: AnySymbol): boolean {
  return ["const", "type", "variant", "builtin", "binding"].includes(symbol.kind) && !isAssignable(symbol);
}

/** Removes the comments and line breaks of code. */
function inOneLine(code: string): string {
  return code
    .replace(/("(?:[^"\\\n]|\\.)*")|\/\/.*/g, "$1")
    .replace(/\s{2,}|\n/g, "  ")
    .trim();
}
