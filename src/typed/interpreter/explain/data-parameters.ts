import { cached } from "../../../base/cached.js";
import { isNameOfData, wordsOf } from "../../../base/words.js";
import type { Action, Model, Type } from "../../ir/ir.js";

/*
 * `Put(key in Key)` and `Stand(s in Server)` can have the same types and assign in the same way. Only the names say
 * that a server takes steps and a key does not. A trace does not have those names, so its steps carry the conclusion.
 */

const found = new WeakMap<Action, readonly number[]>();

/** Returns the positions of an action's parameters that hold data, such as a key, a ballot or a node of a tree. */
export function findDataParameters(action: Action, model: Model): readonly number[] {
  return cached(found, action, () => {
    const isData = action.parameters.flatMap(({ patterns, set }) => {
      const setName = firstName(model.source.slice(set.span), model);
      const names = patterns.map((pattern) => (pattern.kind === "binding" ? pattern.binding.name : ""));
      return names.map((name) => isDataType(set.type, setName) || holdsData(name, setName, model));
    });
    return [...isData.keys()].filter((at) => isData[at]);
  });
}

/** Returns the name with which a text begins, without the alias of an import. */
function firstName(text: string, { aliases }: Model): string {
  const [, first = "", second] = /^(\w*)(?:\.(\w+))?/.exec(text) ?? [];
  return aliases?.includes(first) ? (second ?? first) : first;
}

/** Variants with fields that come from a variable or a definition are messages or the like, also those without any. */
function isDataType(set: Type, setName: string): boolean {
  const type = set.kind === "set" ? set.of : undefined;
  if (type?.kind !== "variants" && type?.kind !== "symmetric") return false;
  const hasFields = type.kind === "variants" && type.variants.some(({ fields }) => fields.length > 0);
  return isNameOfData(type.name.replace(/^.*\./, "")) || (hasFields && /^[a-z]/.test(setName));
}

const PARTICIPANT = /^(proc|process(es)?|server|thread|client|replica|site|worker|peer|acceptor|reader|writer|user)s?$/;

/** `setName`: the word with which the parameter's set begins. */
function holdsData(name: string, setName: string, model: Model): boolean {
  if (isNameOfData(setName)) return true;
  if ([setName, name].some((each) => PARTICIPANT.test(wordsOf(each).at(-1) ?? ""))) return false;
  if (isNameOfData(name) || (/^[kv]$/.test(name) && !/^[A-Z]/.test(setName))) return true;
  // `p` is a process in `p in Proc`, but a parent in `p in used`.
  const isProcess = /^[pt]$/.test(name) && !/^(Node|Id|Page|Ptr|Addr)/.test(setName);
  return !(isProcess && (name === "t" || !/^[a-z]/.test(setName))) && isTree(model);
}

/** True if the state is a tree in memory. Its nodes are data, unlike those of a network. */
function isTree({ variables, channels }: Model): boolean {
  const words = new Set(variables.flatMap(({ name, type }) => [name, ...fieldNames(type)]).flatMap(wordsOf));
  const has = (...some: readonly string[]): boolean => some.some((word) => words.has(word));
  if (channels.length > 0 || has("msgs", "messages", "inbox", "network", "net")) return false;
  return has("root", "leaf", "leaves", "child", "children", "kids") && has("key", "keys");
}

function fieldNames(type: Type): readonly string[] {
  switch (type.kind) {
    case "function":
      return fieldNames(type.value);
    case "option":
    case "set":
    case "seq":
      return fieldNames(type.of);
    case "record":
      return type.fields.map(({ name }) => name);
    case "variants":
      return type.variants.flatMap(({ fields }) => fields.map(({ name }) => name));
    default:
      return [];
  }
}
