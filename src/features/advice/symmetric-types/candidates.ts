import { isInside, LINE_END, type Source, type Span } from "../../../core/base/source.js";
import type { CrashEdit } from "../../../core/contracts/crash-caveat.js";
import type * as ast from "../../../core/language/syntax/ast.js";
import { allTypes, declarationsOf, expressionsIn, typesIn, variantsIn } from "../../../core/language/syntax/visit.js";

/** The spec, or a file that it imports or refines. Each has offsets of its own. */
export interface SpecFile {
  /** Undefined for the spec itself. */
  readonly path: string | undefined;
  readonly source: Source;
  readonly spec: ast.Spec;
}

export interface Place {
  readonly file: SpecFile;
  readonly span: Span;
}

/** A set of values that may become a symmetric type. */
export interface Candidate {
  readonly name: string;
  /** The set as it is written. */
  readonly values: string;
  readonly declaration: string;
  /** Its old declarations. A spec and the one that it refines may both have one. */
  readonly replaced: readonly Place[];
  /** Choices of the places in which `name` replaces `values`, the smallest first. */
  readonly attempts: readonly (readonly Place[])[];
  readonly variants: readonly string[];
  /** True if it indexes a process, a variable or a channel. */
  readonly isIndex: boolean;
}

type Values = ast.TypeExpr | ast.Expr;

/** Lists the named sets, the indices first, and then the indices without a name. */
export function listCandidates(main: SpecFile, files: readonly SpecFile[]): readonly Candidate[] {
  const indices = new Set(files.flatMap((file) => indicesIn(file).map(({ node }) => keyOf(node, file))));
  const named = new Map<string, Candidate>();
  for (const file of files) {
    const repeatsOf = repeatFinder(file);
    for (const d of file.spec.declarations) {
      const node = valuesOf(d);
      const size = node && sizeText(node, file.source);
      if (node === undefined || size === undefined || !("name" in d)) continue;
      const name = d.name.text;
      const key = `${name} ${keyOf(node, file)}`;
      const namesake = named.get(key);
      const { unnamed, aliases } = repeatsOf(node, d);
      const attempts = [[], unnamed, [...unnamed, ...aliases]];
      named.set(key, {
        name,
        values: file.source.slice(node.span),
        declaration: `type ${name} = symmetric ${size}`,
        replaced: [...(namesake?.replaced ?? []), { file, span: d.span }],
        attempts: attempts.map((own, at) => [...(namesake?.attempts[at] ?? []), ...own]),
        variants: d.kind === "type" ? variantsIn(d).map((each) => each.name.text) : [],
        isIndex: indices.has(name),
      });
    }
  }
  const ordered = [...named.values()].sort((one, other) => Number(other.isIndex) - Number(one.isIndex));
  return [...ordered, ...[main, ...files.filter(({ spec }) => spec.partOf)].flatMap(listUnnamed)];
}

function listUnnamed(file: SpecFile): readonly Candidate[] {
  const { source } = file;
  const repeatsOf = repeatFinder(file);
  return indicesIn(file).flatMap(({ node, owner }) => {
    const size = sizeText(node, source);
    if (size === undefined) return [];
    let name = `${owner.charAt(0).toUpperCase()}${owner.slice(1)}Id`;
    while (source.text.includes(name)) name += "2";
    const { unnamed } = repeatsOf(node);
    const inLine = unnamed.filter(({ span }) => source.lineOf(span.start) === source.lineOf(node.span.start));
    return {
      name,
      values: source.slice(node.span),
      declaration: `type ${name} = symmetric ${size}`,
      replaced: [],
      attempts: [inLine, unnamed],
      variants: [],
      isIndex: true,
    };
  });
}

/** Returns the sets of processes, and then the keys of channels and of functions in variables. */
function indicesIn({ spec: { declarations } }: SpecFile): readonly { node: Values; owner: string }[] {
  const members = declarationsOf(declarations, "process").flatMap(({ name, parameter }) =>
    parameter ? { node: parameter.set, owner: name.text } : [],
  );
  const mailboxes = declarationsOf(declarations, "channel").flatMap(({ name, key }) =>
    key ? { node: key, owner: name.text } : [],
  );
  const keys = declarationsOf(declarations, "var").flatMap(({ name, type }) =>
    allTypes([type]).flatMap((each) => (each.kind === "functionType" ? { node: each.key, owner: name.text } : [])),
  );
  return [...members, ...mailboxes, ...keys];
}

function valuesOf(d: ast.Declaration): Values | undefined {
  if (d.kind === "type") return d.definition;
  if (d.kind === "const") return d.value;
  return d.kind === "def" && d.parameters.length === 0 ? d.body : undefined;
}

function keyOf({ span }: ast.Node, { source }: SpecFile): string {
  return source.slice(span).replaceAll(/\s/g, "");
}

/** Finds the places that spell out the same set. No name shadows another, so equal texts have equal values. */
function repeatFinder(file: SpecFile) {
  const { declarations } = file.spec;
  const declared = new Set<Values>(declarationsOf(declarations, "type").map(({ definition }) => definition));
  const nodes = declarations.flatMap((d) => [...allTypes(typesIn(d)), ...expressionsIn(d)]);
  const sets = [...new Set(nodes)].filter((each) => sizeText(each, file.source) !== undefined);
  const placesOf = (found: readonly Values[]): Place[] => found.map(({ span }) => ({ file, span }));
  return (node: Values, own?: ast.Declaration) => {
    const key = keyOf(node, file);
    const same = sets.filter((each) => keyOf(each, file) === key && !(own && isInside(each.span, own.span)));
    return {
      unnamed: placesOf(same.filter((each) => !declared.has(each))),
      aliases: placesOf(same.filter((each) => declared.has(each))),
    };
  };
}

/** Returns an expression for the size of a range, of a plain enumeration or of a set of numerals. */
function sizeText(node: Values, source: Source): string | undefined {
  switch (node.kind) {
    case "rangeType":
      return node.high && rangeSizeText(node.low, node.high, source);
    case "binary":
      return node.operator === ".." ? rangeSizeText(node.left, node.right, source) : undefined;
    case "variantsType":
      return node.variants.every(({ fields }) => fields.length === 0) ? `${node.variants.length}` : undefined;
    case "set": {
      const numbers = new Set(node.elements.map((each) => (each.kind === "int" ? each.value : undefined)));
      return numbers.size > 1 && !numbers.has(undefined) ? `${numbers.size}` : undefined;
    }
    default:
      return undefined;
  }
}

function rangeSizeText(low: ast.Expr, high: ast.Expr, source: Source): string {
  const textOf = ({ span }: ast.Expr): string => source.slice(span).replaceAll(/\s+/g, " ");
  if (low.kind !== "int") return `${textOf(high)} - ${low.kind === "name" ? low.text : `(${textOf(low)})`} + 1`;
  const plus = (e: ast.Expr, added: number): string => {
    const bare = e.kind === "paren" ? e.inner : e;
    if (bare.kind === "int") return `${bare.value + added}`;
    if (bare.kind === "binary" && bare.operator === "-" && bare.right.kind === "int")
      return plus(bare.left, added - bare.right.value);
    return added === 0 ? textOf(e) : `${textOf(e)} ${added > 0 ? "+" : "-"} ${Math.abs(added)}`;
  };
  return plus(high, 1 - low.value);
}

export type Edit = Place & CrashEdit;

/** Returns the edits of one attempt. All lines keep their numbers. */
export function editsOf({ name, declaration, replaced }: Candidate, repeats: readonly Place[], main: SpecFile): Edit[] {
  const replace = (place: Place, text: string): Edit => {
    const lines = place.file.source.slice(place.span).split(LINE_END);
    return { ...place, text: text + "\n".repeat(lines.length - 1) };
  };
  const end = main.source.text.length;
  return [
    ...(replaced.length === 0 ? [{ file: main, span: { start: end, end }, text: `\n${declaration}` }] : []),
    ...replaced.map((place) => replace(place, declaration)),
    ...repeats.map((place) => replace(place, name)),
  ];
}
