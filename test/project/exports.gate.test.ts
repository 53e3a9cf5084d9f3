import { posix } from "node:path";
import { parseAst } from "vite";
import { describe, expect, it } from "vitest";
import { read } from "./pages.js";

/*
 * An export is a promise. So an entry point exports what the manual shows, and the types in the signatures of those
 * functions and methods. `check(model, options: CheckOptions)` admits `CheckOptions`, but not the types of its members.
 */

const ENTRIES = [
  "src/index.ts",
  "src/node/index.ts",
  "src/features/assembly/tla/index.ts",
  "src/node/conformance/index.ts",
];
const PAGES = ["docs/api.md", "docs/embedding.md", "docs/testing.md"];

interface Export {
  readonly name: string;
  /** Its name in the file that declares it. */
  readonly local: string;
  readonly file: string;
  readonly isType: boolean;
}

const statementsOf = (file: string) => parseAst(read(file), { lang: "ts" }).body;

function exportsOf(entry: string): Export[] {
  return statementsOf(entry).flatMap((statement) => {
    if (statement.type !== "ExportNamedDeclaration" || statement.source === null) return [];
    const file = posix.join(entry, "..", statement.source.value.replace(/\.js$/, ".ts"));
    return statement.specifiers.map(({ exported, local, exportKind }) => ({
      name: "name" in exported ? exported.name : exported.value,
      local: "name" in local ? local.name : local.value,
      file,
      isType: statement.exportKind === "type" || exportKind === "type",
    }));
  });
}

/** Lists the names of types in the signatures of an export: its own, or those of its public methods. */
function typesInSignatures({ local, file }: Export): string[] {
  const names: string[] = [];
  const visit = (node: unknown, isInSignature: boolean): void => {
    if (typeof node !== "object" || node === null) return;
    const { type, typeName, key } = node as { type?: string; typeName?: { name: string }; key?: { type: string } };
    if (type === "BlockStatement" || key?.type === "PrivateIdentifier") return;
    if (type === "TSTypeReference" && typeName && isInSignature) names.push(typeName.name);
    const isSignature = /^(Function|TSDeclareFunction|TSMethodSignature)/.test(type ?? "");
    for (const child of Object.values(node)) visit(child, isInSignature || isSignature);
  };
  for (const statement of statementsOf(file)) {
    const declaration = statement.type === "ExportNamedDeclaration" ? statement.declaration : null;
    if (declaration && "id" in declaration && declaration.id && "name" in declaration.id)
      if (declaration.id.name === local) visit(declaration, false);
  }
  return names;
}

describe("an entry point", () => {
  const code = PAGES.flatMap((page) => read(page).match(/```.*?```|`.*?`/gs) ?? []);
  const shown = new Set(code.join(" ").match(/\w+/g));
  const all = ENTRIES.flatMap(exportsOf);

  it("is one of the package", () => {
    const { exports } = JSON.parse(read("package.json"));
    const built = Object.values<{ default?: string }>(exports).flatMap((entry) => entry.default ?? []);
    expect(built).toEqual(ENTRIES.map((entry) => entry.replace(/^src(.*)ts$/, "./dist$1js")));
  });

  it.each(ENTRIES)("%s only lists names of other files", (entry) => {
    const others = statementsOf(entry).filter((each) => each.type !== "ExportNamedDeclaration" || each.source === null);
    expect(others.map(({ start, end }) => read(entry).slice(start, end))).toEqual([]);
  });

  it("exports only values that the manual shows", () => {
    expect(all.length).toBeGreaterThan(50);
    expect(all.filter(({ name, isType }) => !isType && !shown.has(name)).map(({ name }) => name)).toEqual([]);
  });

  it("exports only types that the manual shows, or that a signature needs", () => {
    const needed = new Set(all.flatMap(typesInSignatures));
    const extra = all.filter(({ name, local, isType }) => isType && !shown.has(name) && !needed.has(local));
    expect(extra.map(({ name }) => name)).toEqual([]);
  });
});
