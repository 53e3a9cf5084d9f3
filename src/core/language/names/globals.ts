import { declaredTwice, repeatedName, secondDeclaration } from "../errors/names.js";
import type * as ast from "../syntax/ast.js";
import { declarationsOf, labelsIn, repeatedNames, variantsIn } from "../syntax/visit.js";
import { type NameResolver, Scope } from "./scope.js";
import type { AnySymbol, BindingSymbol, LocalSymbol, ProcessSymbol, Routine } from "./symbols.js";

/** Enters every declaration and variant into `r.globals`, and returns the outermost scope. */
export function declareGlobals(r: NameResolver): Scope {
  const scope = new Scope(undefined);
  const declare = (name: ast.Name, symbol: AnySymbol) => {
    const other = scope.find(name.text);
    if (other !== undefined) {
      r.reportClash(other, declaredTwice(name, other, symbol));
      return;
    }
    scope.add(symbol);
    r.globals.set(name.text, symbol);
  };
  for (const declaration of r.spec.declarations) {
    for (const [name, symbol] of symbolsOf(r, declaration)) declare(name, symbol);
  }
  checkSingle(r, "init");
  checkSingle(r, "done");
  checkRepeated(r, "model");
  checkRepeated(r, "show");
  return scope;
}

function symbolsOf(r: NameResolver, d: ast.Declaration): readonly (readonly [ast.Name, AnySymbol])[] {
  switch (d.kind) {
    case "const":
      return [[d.name, { kind: "const", name: d.name.text, declaration: d }]];
    case "type":
      return [[d.name, { kind: "type", name: d.name.text, declaration: d }], ...variantsOf(d)];
    case "var":
      return [[d.name, { kind: "variable", name: d.name.text, declaration: d }]];
    case "def":
      return [[d.name, { kind: "definition", name: d.name.text, declaration: d }]];
    case "macro":
      return [[d.name, { kind: "macro", name: d.name.text, declaration: d }]];
    case "procedure": {
      const symbol = { kind: "procedure", name: d.name.text, declaration: d, ...stepsOf(d.body) } as const;
      r.procedures.set(d, symbol);
      return [[d.name, symbol]];
    }
    case "action":
      return [[d.name, { kind: "action", name: d.name.text, declaration: d }]];
    case "process":
      return [[d.name, declareProcess(r, d)]];
    case "channel":
      return [[d.name, { kind: "channel", name: d.name.text, declaration: d }]];
    case "claim":
    case "refines":
    case "linearizable":
      return [[d.name, { kind: "claim", name: d.name.text, declaration: d }]];
    case "constraint":
      return [[d.name, { kind: "constraint", name: d.name.text, declaration: d }]];
    case "import":
    case "include":
    case "assume":
    case "init":
    case "fairness":
    case "progress":
    case "done":
    case "show":
    case "narration":
    case "model":
      return [];
  }
}

function variantsOf(type: ast.TypeDeclaration): readonly (readonly [ast.Name, AnySymbol])[] {
  return variantsIn(type).map(
    (declaration, index) =>
      [declaration.name, { kind: "variant", name: declaration.name.text, type, index, declaration }] as const,
  );
}

function stepsOf(body: ast.Block): Pick<Routine, "labels" | "labelIndices" | "calls"> {
  const labels = labelsIn(body).map(({ name }) => name);
  const labelIndices = new Map(labels.map(({ text }, index) => [text, index] as const).toReversed());
  return { labels, labelIndices, calls: [] };
}

function declareProcess(r: NameResolver, declaration: ast.ProcessDeclaration): ProcessSymbol {
  const locals = declaration.locals.map(
    (local): LocalSymbol => ({ kind: "local", name: local.name.text, process: declaration, declaration: local }),
  );
  const name = declaration.parameter?.name;
  const parameter: BindingSymbol | undefined =
    name === undefined ? undefined : { kind: "binding", name: name.text, node: name };
  const symbol: ProcessSymbol = {
    kind: "process",
    name: declaration.name.text,
    declaration,
    ...stepsOf(declaration.body),
    locals,
    parameter,
  };
  r.processes.set(declaration, symbol);
  return symbol;
}

function checkSingle(r: NameResolver, kind: "init" | "done"): void {
  const [first, ...others] = r.spec.declarations.filter((d) => d.kind === kind);
  if (first === undefined) return;
  for (const other of others)
    r.report(secondDeclaration(other.span, kind === "init" ? "init" : "done when", first.span));
}

/** Models and shows each have a namespace of their own. */
function checkRepeated(r: NameResolver, kind: "model" | "show"): void {
  const names = declarationsOf(r.spec.declarations, kind).map((declaration) => declaration.name);
  for (const { name, first } of repeatedNames(names)) r.report(repeatedName(kind, name, first.span));
}
