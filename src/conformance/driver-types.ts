import { statSync } from "node:fs";
import { present } from "../base/present.js";
import type { Parameter, Signature } from "../engine/calls.js";
import type { Outline } from "../engine/outline.js";
import { isInternal } from "../engine/scopes.js";
import type { Type } from "../engine/types.js";
import { languageOf } from "../languages.js";
import { attempt } from "../node/attempt.js";
import { readBytes, writeOutput } from "../node/files.js";
import { groupBy } from "../report/plain-data.js";
import { foreignFile } from "./errors.js";
import { viewOf } from "./shown-values.js";

const MARK = "// Written by `everystep types`";

/** @throws CallError if the file cannot be written, or has another content than such types */
export function writeTypes(model: Outline, path: string): void {
  const old = attempt(() => statSync(path));
  if (old?.isFile() && old.size > 0 && readBytes(path, Infinity).indexOf(MARK) !== 0) throw foreignFile(path);
  writeOutput(path, formatDriverTypes(model));
}

/** Returns a TypeScript module with the types of a driver. It imports nothing. */
export function formatDriverTypes(model: Outline): string {
  const engine = languageOf(model).engine(model, []);
  const calls = engine.calls();
  const { signatures: chains, definitions } = calls;
  const variables = engine.variables.filter((variable) => !isInternal(variable));
  const shown = variables.map((each) => ({ ...each, ...viewOf(engine, calls, engine.variables.indexOf(each)) }));
  const queries = definitions.map((name) => ({ name, ...engine.query(name, "value") }));
  const observed = [...shown, ...queries.filter((query) => "valueIn" in query)];
  const actions = chains.flatMap((chain) => (chain.length === 1 ? chain : []));
  const processes = groupBy(
    chains.filter(({ length }) => length > 1),
    ([, process]) => present(process).name,
  );
  const ofProcesses = [...processes.values()].map((own) => {
    const [labels, process] = [own.map(([label]) => present(label)), present(own[0][1])];
    const byLabels = block([...labels.map((each) => action(each)), action(process, "?")], "    ");
    const byProcess = block([...labels.map((each) => action(each, "?")), action(process)], "    ");
    return `(\n  | ${byLabels}\n  | ${byProcess}\n)`;
  });
  const all = [...(actions.length > 0 || processes.size === 0 ? [block(actions.map((each) => action(each)))] : [])];
  return `${MARK} from the spec ${model.name}. Do not edit.

/** What \`start\` receives. */
export type State = ${block(variables.map(({ name, type }) => `${key(name)}: ${given(present(type))}`))};

/** What \`observe\` returns. */
export type Observed = ${block([
    ...[...groupBy(observed, ({ name }) => name).values()].map(
      ([{ name, type }]) => `${key(name)}?: ${accepted(present(type))}`,
    ),
    `[part: \`\${string}\${"[" | "(" | "."}\${string}\`]: unknown`,
  ])};

export type Actions<System> = ${[...all, ...ofProcesses].join(" & ")};

export type Driver<System> = {
  start(initial: State): System | PromiseLike<System>;
  stop?(system: System): unknown;
  actions: Actions<System>;
  observe(system: System): Observed | PromiseLike<Observed>;
};
`;
}

function block(members: readonly string[], indent = ""): string {
  return `{\n${members.map((each) => `${indent}  ${each};\n`).join("")}${indent}}`;
}

function key(name: string): string {
  return /^[a-z_]\w*$/i.test(name) ? name : JSON.stringify(name);
}

function action({ name, parameters, choices }: Signature, mark = ""): string {
  return `${key(name)}${mark}: (system: System, args: ${members(parameters)}, choices: ${members(choices)}) => unknown`;
}

function members(all: readonly Parameter[]): string {
  const texts = [...groupBy(all, ({ name }) => name)].map(([name, own]) => {
    const types = new Set(
      own.flatMap(({ type, otherTypes = [] }) => (type ? [type, ...otherTypes].map(given) : "string")),
    );
    return `${key(name)}${own.every(({ isOptional }) => isOptional) ? "?" : ""}: ${[...types].join(" | ")}`;
  });
  return texts.length === 0 ? "object" : `{ ${texts.join("; ")} }`;
}

/** Returns the type of the plain form. */
function given(type: Type): string {
  if (type.kind === "option") return `${given(type.of)} | null`;
  if (type.kind === "set") return `Set<${given(type.of)}>`;
  if (type.kind === "seq") return `Array<${given(type.of)}>`;
  return type.kind === "function" ? `Map<${given(type.key)}, ${given(type.value)}>` : shapeOf(type, given);
}

/** Returns the type of the values that can equal one of the spec. */
function accepted(type: Type): string {
  if (type.kind === "option") return `${accepted(type.of)} | null | undefined`;
  if (type.kind === "set" || type.kind === "seq") return `Iterable<${accepted(type.of)}>`;
  if (type.kind === "int" || type.kind === "range") return "number | bigint";
  if (type.kind !== "function") return shapeOf(type, accepted);
  const value = accepted(type.value);
  const array = type.key.kind === "range" ? ` | ReadonlyArray<${value}>` : "";
  return `Iterable<readonly [${accepted(type.key)}, ${value}]> | { readonly [key: string]: ${value} }${array}`;
}

function shapeOf(type: Type, part: (type: Type) => string): string {
  const record = (fields: readonly Parameter[]): string =>
    `{ ${fields.map((field) => `${key(field.name)}: ${part(present(field.type))}`).join("; ")} }`;
  switch (type.kind) {
    case "bool":
      return "boolean";
    case "symmetric":
      return Array.from({ length: type.size }, (_, at) => JSON.stringify(`${type.name}#${at + 1}`)).join(" | ");
    case "variants": {
      const cases = type.variants.map(({ name, fields }) =>
        fields.length === 0 ? JSON.stringify(name) : `{ tag: ${JSON.stringify(name)}; value: ${record(fields)} }`,
      );
      return cases.join(" | ");
    }
    case "record":
      return record(type.fields);
    case "tuple":
      return `readonly [${type.items.map(part).join(", ")}]`;
    default:
      return "number";
  }
}
