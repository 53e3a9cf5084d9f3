import { present } from "../../core/base/present.js";
import type { Calls, Parameter, Signature } from "../../core/contracts/calls.js";
import type { Outline } from "../../core/contracts/outline.js";
import { isInternal } from "../../core/contracts/scopes.js";
import type { Type } from "../../core/contracts/types.js";
import { groupBy } from "../../core/report/plain-data.js";
import { languageOf } from "../../speed/language.js";
import { writeOutput } from "../files.js";
import { refuseOutput } from "../outputs.js";
import { viewOf } from "./shown-values.js";

const MARK = "// Written by `everystep types`";

/** @throws CallError if the file cannot be written, or has another content than such types */
export function writeTypes(model: Outline, path: string): void {
  refuseOutput(path, { isOwn: (start) => start.startsWith(MARK), isExclusive: true });
  writeOutput(path, formatDriverTypes(model));
}

/** Returns a TypeScript module with the types of a driver. It imports nothing. */
export function formatDriverTypes(model: Outline): string {
  const engine = languageOf(model).engine(model, []);
  const calls = engine.calls();
  const { signatures: chains, definitions } = calls;
  const names = new TypeNames(calls.types ?? []);
  const action = (signature: Signature, mark = ""): string => formatAction(signature, mark, names);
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
  const body = `/** What \`start\` receives. */
export type State = ${block(variables.map(({ name, type }) => `${key(name)}: ${given(present(type), names)}`))};

/** What \`observe\` returns. */
export type Observed = ${block([
    ...[...groupBy(observed, ({ name }) => name).values()].map(
      ([{ name, type }]) => `${key(name)}?: ${accepted(present(type), names)}`,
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
  return [`${MARK} from the spec ${model.name}. Do not edit.`, ...names.declarations, body].join("\n\n");
}

/** The names that the module uses itself, and those that TypeScript refuses for a type. */
const TAKEN = /^(State|Observed|Actions|Driver|System|Map|Set|Array|ReadonlyArray|Iterable|PromiseLike|[a-z]+)$/;

/** Gives the declared variants and records their names. */
class TypeNames {
  readonly #texts = new Map<string, string>();

  constructor(readonly declared: NonNullable<Calls<unknown>["types"]>) {}

  get declarations(): string[] {
    return [...this.#texts].map(([name, text]) => `export type ${name} = ${text};`);
  }

  /** Returns the name of a type, or its text if it has none of its own. */
  refer(type: Type, text: string, prefix = ""): string {
    const declared = this.#nameOf(type)?.replaceAll(".", "_");
    if (declared === undefined || !/^[a-z_]\w*$/i.test(declared)) return text;
    const name = prefix + declared + (TAKEN.test(prefix + declared) ? "Value" : "");
    return this.#texts.getOrInsert(name, text) === text ? name : text;
  }

  #nameOf(type: Type): string | undefined {
    if (type.kind === "variants" || type.kind === "symmetric")
      return this.declared.find(({ name }) => name === type.name)?.name;
    if (type.kind !== "record") return undefined;
    const own = type.fields.map(({ name }) => name).toSorted();
    const [only, other] = this.declared.filter(({ fields }) => fields.toSorted().join() === own.join());
    return other === undefined ? only?.name : undefined;
  }
}

function block(members: readonly string[], indent = ""): string {
  return `{\n${members.map((each) => `${indent}  ${each};\n`).join("")}${indent}}`;
}

function key(name: string): string {
  return /^[a-z_]\w*$/i.test(name) ? name : JSON.stringify(name);
}

function formatAction({ name, parameters, choices }: Signature, mark: string, names: TypeNames): string {
  const [args, chosen] = [members(parameters, names), members(choices, names)];
  return `${key(name)}${mark}: (system: System, args: ${args}, choices: ${chosen}) => unknown`;
}

function members(all: readonly Parameter[], names: TypeNames): string {
  const texts = [...groupBy(all, ({ name }) => name)].map(([name, own]) => {
    const types = new Set(
      own.flatMap(({ type, otherTypes = [] }) =>
        type ? [type, ...otherTypes].map((each) => given(each, names)) : "string",
      ),
    );
    return `${key(name)}${own.every(({ isOptional }) => isOptional) ? "?" : ""}: ${[...types].join(" | ")}`;
  });
  return texts.length === 0 ? "object" : `{ ${texts.join("; ")} }`;
}

/** Returns the type of the plain form. */
function given(type: Type, names: TypeNames): string {
  const part = (each: Type): string => given(each, names);
  if (type.kind === "option") return `${part(type.of)} | null`;
  if (type.kind === "set") return `Set<${part(type.of)}>`;
  if (type.kind === "seq") return `Array<${part(type.of)}>`;
  if (type.kind === "function") return `Map<${part(type.key)}, ${part(type.value)}>`;
  return names.refer(type, shapeOf(type, part));
}

/** Returns the type of the values that can equal one of the spec. */
function accepted(type: Type, names: TypeNames): string {
  const part = (each: Type): string => accepted(each, names);
  if (type.kind === "option") return `${part(type.of)} | null | undefined`;
  if (type.kind === "set" || type.kind === "seq") return `Iterable<${part(type.of)}>`;
  if (type.kind === "int" || type.kind === "range") return "number | bigint";
  if (type.kind !== "function") {
    const text = shapeOf(type, part);
    const isPlain = text === shapeOf(type, (each) => given(each, names));
    return names.refer(type, text, isPlain ? "" : "Observed");
  }
  const value = part(type.value);
  const array = type.key.kind === "range" ? ` | ReadonlyArray<${value}>` : "";
  return `Iterable<readonly [${part(type.key)}, ${value}]> | { readonly [key: string]: ${value} }${array}`;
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
