// `node write-types.mjs PACKAGE > RELEASE/types.ts` writes out the exported types of a built package, as a program reads
// them: members, elements and the results of functions. That file stops compiling if one of them gets wider.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";

// TypeScript 7 has no stable API for types. The schema generator brings an earlier release.
const ts = createRequire(import.meta.resolve("ts-json-schema-generator"))("typescript");

/** Exported types such as `Model` reach the compiler's own trees and tables, which may change. */
const INTERNAL = /\/dist\/(typed\/ir|wasm|engine\/language|steps\/(syntax\/ast|model)|tla\/(core|engine|values))/;
const CONTAINERS = { Array: "ReadonlyArray", Map: "ReadonlyMap", Set: "ReadonlySet", Promise: "Promise" };

const folder = resolve(process.argv[2]);
const { exports } = JSON.parse(readFileSync(resolve(folder, "package.json"), "utf8"));
const entries = Object.entries(exports).filter(([, { types }]) => types !== undefined);
const files = entries.map(([, { types }]) => resolve(folder, types));
const program = ts.createProgram(files, {
  strict: true,
  exactOptionalPropertyTypes: true,
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ES2023,
  types: [],
});
const checker = program.getTypeChecker();
/** The name of each type that is declared in the output. */
const names = new Map();
const declarations = [];

function print(type) {
  if (type.flags & (ts.TypeFlags.Any | ts.TypeFlags.Instantiable | ts.TypeFlags.Void)) return "unknown";
  if (!(type.flags & ts.TypeFlags.StructuredType)) return checker.typeToString(type);
  if (checker.isTupleType(type) && type.target.minLength === type.target.elementFlags.length)
    return `readonly [${checker.getTypeArguments(type).map(print).join(", ")}]`;
  if (checker.isTupleType(type)) return `ReadonlyArray<${print(type.getNumberIndexType())}>`;
  const container = CONTAINERS[type.symbol?.name.replace("Readonly", "")];
  if (container) return `${container}<${checker.getTypeArguments(type).map(print).join(", ")}>`;
  const symbol = type.aliasSymbol ?? type.symbol;
  const file = symbol?.declarations?.[0]?.getSourceFile().fileName ?? "";
  const isForeign = file.includes("/node_modules/") && !(type.objectFlags & ts.ObjectFlags.Mapped);
  if (isForeign || (INTERNAL.test(file) && !/^(DataHost|WriteMode)$/.test(symbol.name))) return "{}";
  return symbol === undefined || /^(__|[a-z])/.test(symbol.name) ? printBody(type) : declare(type, symbol.name);
}

function declare(type, stem) {
  if (!names.has(type)) {
    const taken = new Set(names.values());
    let name = `Old${stem}`;
    for (let count = 2; taken.has(name); count++) name = `Old${stem}${count}`;
    names.set(type, name);
    declarations.push(`type ${name} = ${printBody(type)};`);
  }
  return names.get(type);
}

function printBody(type) {
  if (type.isUnion()) return [...new Set(type.types.map(print))].join(" | ").replace("false | true", "boolean");
  if (type.isIntersection()) return type.types.map(print).join(" & ");
  const call = type.getCallSignatures().at(-1);
  if (call) return `((...args: never) => ${print(call.getReturnType())})`;
  const members = type.getProperties().filter(isPublic).map(printMember);
  const index = type.getStringIndexType();
  if (index) members.push(`[key: string]: ${print(index)}`);
  return `{ ${members.join("; ")} }`;
}

function isPublic(member) {
  const flags = member.valueDeclaration ? ts.getCombinedModifierFlags(member.valueDeclaration) : 0;
  return !/^(#|__|prototype$)/.test(member.name) && !(flags & ts.ModifierFlags.NonPublicAccessibilityModifier);
}

function printMember(member) {
  const key = /^\w+$/.test(member.name) ? member.name : JSON.stringify(member.name);
  return `${key}${member.flags & ts.SymbolFlags.Optional ? "?" : ""}: ${print(checker.getTypeOfSymbol(member))}`;
}

/** Returns the checks of an export: a class has one as a value, and one as a type. */
function checksOf(entry, exported) {
  const statement = ts.findAncestor(exported.declarations[0], ts.isStatement);
  if (statement.getFullText().includes("It can change in any release")) return [];
  const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  const name = `${entry}.${exported.name}`;
  const checks = [];
  if (symbol.flags & ts.SymbolFlags.Value) checks.push([`typeof ${name}`, checker.getTypeOfSymbol(symbol)]);
  if (symbol.flags & ts.SymbolFlags.Type) {
    const required = (symbol.declarations[0].typeParameters ?? []).filter((each) => each.default === undefined);
    const parameters = required.length === 0 ? "" : `<${required.map(() => "never").join(", ")}>`;
    checks.push([name + parameters, checker.getDeclaredTypeOfSymbol(symbol)]);
  }
  return checks.map(([today, type]) => `  Reads<${print(type)}, ${today}>,`);
}

const imports = [];
const checks = entries.flatMap(([path], index) => {
  const entry = path.slice(2) || "main";
  imports.push(`import type * as ${entry} from "everystep${path.slice(1)}";`);
  const module = checker.getSymbolAtLocation(program.getSourceFile(files[index]));
  return checker.getExportsOfModule(module).flatMap((each) => checksOf(entry, each));
});
console.log(`// Written by ../write-types.mjs. An error means that an exported type is wider than in this release.
${imports.join("\n")}

type Reads<Then, Today extends Then> = Today;

export type Exports = [
${checks.join("\n")}
];

${declarations.sort().join("\n")}`);
