import type { ResolvedSpec } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { referencesIn } from "../../core/language/syntax/references.js";
import { placeOfDeclaration } from "./definition.js";
import type { SpecDocument } from "./document.js";
import { choicesOfRuns, type Named, type Occurrence } from "./occurrences.js";

/** A name in the spec that declares it. */
export interface DeclaredName {
  readonly document: SpecDocument;
  readonly named: Named;
}

/** Finds names across the specs that import or refine each other. It is valid for one request. */
export class RelatedSpecs {
  readonly #documents = new Map<string, SpecDocument | undefined>();
  #all: readonly string[] | undefined;

  constructor(
    /** Returns an open document, or one with the text of a file; undefined if there is none. */
    readonly find: (uri: string) => SpecDocument | undefined,
    /** Returns the URIs of all specs that are known. */
    readonly list: () => readonly string[],
  ) {}

  document(uri: string): SpecDocument | undefined {
    return this.#documents.getOrInsertComputed(uri, () => this.find(uri));
  }

  /** Returns the specs that name one in an `import` or a `refines`. */
  #findNaming(uri: string): readonly SpecDocument[] {
    this.#all ??= this.list();
    const file = decodeURIComponent(uri.slice(uri.lastIndexOf("/") + 1));
    return this.#all.flatMap((each) => {
      const document = each === uri ? undefined : this.document(each);
      if (document === undefined || !document.source.text.includes(file)) return [];
      return referencesIn(document.source.text).some(({ path }) => document.uriOf(path) === uri) ? [document] : [];
    });
  }

  /** Returns the specs that import or refine one, directly or not. */
  findDependent(document: SpecDocument): readonly SpecDocument[] {
    const found = new Map([[document.uri, document]]);
    for (const uri of found.keys()) for (const other of this.#findNaming(uri)) found.set(other.uri, other);
    return [...found.values()].slice(1);
  }

  /** Returns a name as the spec has it that declares it. */
  findDeclaration(document: SpecDocument, named: Named): DeclaredName | undefined {
    const place = placeOfDeclaration(document, named);
    if (place === undefined || place.uri === document.uri) return { document, named };
    const other = this.document(place.uri);
    const found = other?.analysis.nameAt(place.span.start);
    return other && found && { document: other, named: found.named };
  }

  /** Returns the occurrences of a name in its own spec, and in those that import or refine it. */
  occurrences({ document, named }: DeclaredName): ReadonlyMap<SpecDocument, readonly Occurrence[]> {
    const own = document.analysis.occurrencesOf(named);
    const starts = new Set(own.map(({ span }) => span.start));
    const found = new Map([[document, own]]);
    for (const other of named.kind === "alias" ? [] : this.findDependent(document)) {
      const same =
        named.kind === "field" ? fieldsAt(other, document.uri, starts) : namesAt(other, document.uri, starts);
      const used = [...same].flatMap((each) => other.analysis.occurrencesOf(each));
      if (used.length > 0) found.set(other, used);
    }
    return found;
  }

  /**
   * Returns a name with all that have to keep the same name, because a refinement without a mapping relates them: `x`
   * of the abstract spec is `x` of the one that refines it.
   */
  findNamesakes(first: DeclaredName): readonly DeclaredName[] {
    const found = [first];
    for (const { document, named } of found) {
      if (named.kind === "field" || named.kind === "binding") {
        const isKnown = (name: DeclaredName): boolean => found.some((each) => each.named === name.named);
        const joined =
          named.kind === "field" ? this.#joinedFields({ document, named }) : this.#joinedChoices({ document, named });
        for (const name of joined) if (!isKnown(name)) found.push(name);
        continue;
      }
      const above = abstractsIn(document).flatMap(({ uri, declaration, resolved }) => {
        const other = isMapped(named, declaration, resolved) ? undefined : this.document(uri);
        return other === undefined ? [] : [other];
      });
      const below = this.#findNaming(document.uri).filter((other) =>
        abstractsIn(other).some(
          ({ uri, declaration, resolved }) => uri === document.uri && !isMapped(named, declaration, resolved),
        ),
      );
      for (const other of [...above, ...below]) {
        const same = other.analysis.occurrences.find((each) => each.isDeclaration && isNamesake(each.named, named));
        const isNew = same && !found.some((each) => each.document === other && each.named === same.named);
        if (isNew) found.push({ document: other, named: same.named });
      }
    }
    return found;
  }

  /** Returns the bindings that some run takes for one: `with v = 1` fits the `v` of each branch of its step. */
  #joinedChoices({ document, named }: DeclaredName): readonly DeclaredName[] {
    const start = placeOfDeclaration(document, named)?.span.start;
    return [document, ...this.findDependent(document)].flatMap((user) => {
      const isNamed = (binding: Named): boolean => {
        const place = placeOfDeclaration(user, binding);
        return place?.uri === document.uri && place.span.start === start;
      };
      return choicesOfRuns(user.analysis.resolved, user.analysis.parsed.spec.runs)
        .filter((bindings) => bindings.some(isNamed))
        .flatMap((bindings) => bindings.flatMap((binding) => this.findDeclaration(user, binding) ?? []));
    });
  }

  /** Returns the fields that some spec takes for one: `m.from` joins `from` of all variants of an imported type. */
  #joinedFields({ document, named }: DeclaredName): readonly DeclaredName[] {
    const starts = new Set(document.analysis.occurrencesOf(named).map(({ span }) => span.start));
    return [document, ...this.findDependent(document)].flatMap((user) => {
      const { allFields, resolved } = user.analysis;
      const same = user === document ? new Set([named]) : fieldsAt(user, document.uri, starts);
      return allFields.flatMap(({ span, named: field }) => {
        const { path, start } = resolved.source.fileAt(span.start);
        const other = same.has(field) && path !== undefined ? this.document(user.uriOf(path)) : undefined;
        const found = other?.analysis.nameAt(span.start - start);
        return other && found ? [{ document: other, named: found.named }] : [];
      });
    });
  }
}

/** Returns the names of a document that another file declares at some offsets. */
function namesAt(document: SpecDocument, uri: string, starts: ReadonlySet<number>): readonly Named[] {
  return [...new Set(document.analysis.occurrences.map(({ named }) => named))].filter((named) => {
    const place = placeOfDeclaration(document, named);
    return place?.uri === uri && starts.has(place.span.start);
  });
}

/** Returns the fields of a document that occur in an imported file at some offsets. Several files can declare one. */
function fieldsAt(document: SpecDocument, uri: string, starts: ReadonlySet<number>): ReadonlySet<Named> {
  const { allFields, resolved } = document.analysis;
  const file = resolved.source.others.find(({ path }) => path !== undefined && document.uriOf(path) === uri);
  return new Set(allFields.flatMap(({ span, named }) => (file && starts.has(span.start - file.start) ? [named] : [])));
}

interface Abstract {
  readonly uri: string;
  readonly declaration: ast.RefinesDeclaration;
  readonly resolved: ResolvedSpec;
}

function abstractsIn(document: SpecDocument): readonly Abstract[] {
  return [...document.analysis.resolved.abstracts].map(([declaration, resolved]) => ({
    uri: document.uriOf(declaration.file.text),
    declaration,
    resolved,
  }));
}

function isNamesake(one: Named, other: Named): boolean {
  return one.kind === other.kind && one.name === other.name && processOf(one) === processOf(other);
}

function processOf(named: Named): string | undefined {
  if (named.kind === "label") return named.routine.name;
  return named.kind === "local" ? named.process.name.text : undefined;
}

/** True if a refinement does not relate a name to the one of the same name. */
function isMapped(named: Named, { mappings }: ast.RefinesDeclaration, abstract: ResolvedSpec): boolean {
  const isLabelMapped = (process: string | undefined): boolean =>
    mappings.some((each) => each.kind === "at" && each.process.text === process);
  const isLocalMapped = (process: string | undefined, name: string): boolean =>
    mappings.some((each) => each.kind === "local" && each.process.text === process && each.name.text === name);
  switch (named.kind) {
    case "const":
    case "type":
    case "variant":
      return false;
    case "variable":
    case "channel":
      return mappings.some((each) => each.kind === "variable" && each.name.text === named.name);
    case "label":
      return isLabelMapped(processOf(named));
    case "local":
      return isLocalMapped(processOf(named), named.name);
    case "process": {
      const process = abstract.globals.get(named.name);
      const locals = process?.kind === "process" ? process.locals : [];
      return isLabelMapped(named.name) && locals.every(({ name }) => isLocalMapped(named.name, name));
    }
    default:
      return true;
  }
}
