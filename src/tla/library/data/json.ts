import {
  expected,
  fromString,
  type Heap,
  kindOf,
  show,
  TRUE,
  textOf,
  toText,
  tupleLength,
  type Value,
} from "../../values/index.js";
import { type LibraryModule, type Native, native, reading, writing } from "../native.js";
import { itemsOf, keysOf, membersOf, rangeOf } from "../operands.js";
import { readJson, readJsonLines } from "./json-reader.js";
import type { DataFile } from "./store.js";

function jsonOf(h: Heap, value: Value): string {
  const kind = kindOf(h, value);
  if (kind === "string" || kind === "model") return JSON.stringify(textOf(h, value));
  if (kind === "boolean" || kind === "integer") return show(h, value).toLowerCase();
  if (kind === "function" && tupleLength(h, value) < 0) {
    const names = keysOf(h, value).map((key) => (kindOf(h, key) === "string" ? textOf(h, key) : show(h, key)));
    return jsonObject(h, names, rangeOf(h, value));
  }
  const items = kind === "set" ? membersOf(h, value) : rangeOf(h, value);
  return `[${items.map((item) => jsonOf(h, item)).join(",")}]`;
}

function jsonObject(h: Heap, names: readonly string[], values: readonly Value[]): string {
  return `{${values.map((value, i) => `${JSON.stringify(names[i])}:${jsonOf(h, value)}`).join(",")}}`;
}

export function jsonLinesOf(h: Heap, sequence: Value): string {
  return itemsOf(h, sequence)
    .map((item) => `${jsonOf(h, item)}\n`)
    .join("");
}

function serializer(format: (h: Heap, value: Value) => string): Native {
  return writing(
    native(["value", "value"], ({ heap: h, write }, path, value) => {
      if (kindOf(h, value) !== "function") throw expected(h, "a sequence or a record", value);
      write(toText(h, path), format(h, value), { existing: "replace", missing: "create" });
      return TRUE;
    }),
  );
}

function deserializer(format: string, parse: (file: DataFile) => Value): Native {
  return reading(native(["value"], ({ heap: h, data }, path) => data.parsed(h, toText(h, path), format, parse)));
}

export const Json: LibraryModule = {
  body: `
ToJson(value) == NATIVE
ToJsonArray(value) == NATIVE
ToJsonObject(value) == NATIVE
JsonSerialize(absoluteFilename, value) == NATIVE
JsonDeserialize(absoluteFilename) == NATIVE
ndJsonSerialize(absoluteFilename, value) == NATIVE
ndJsonDeserialize(absoluteFilename) == NATIVE
`,
  natives: {
    ToJson: native(["value"], ({ heap: h }, value) => fromString(h, jsonOf(h, value))),
    ToJsonArray: native(["value"], ({ heap: h }, value) => {
      if (!["set", "function"].includes(kindOf(h, value))) throw expected(h, "a sequence or a set", value);
      return fromString(h, jsonOf(h, value));
    }),
    ToJsonObject: native(["value"], ({ heap: h }, f) => {
      const values = rangeOf(h, f);
      return fromString(h, tupleLength(h, f) < 0 ? jsonOf(h, f) : jsonObject(h, Object.keys(values), values));
    }),
    JsonSerialize: serializer(jsonOf),
    JsonDeserialize: deserializer("JSON", readJson),
    ndJsonSerialize: serializer(jsonLinesOf),
    ndJsonDeserialize: deserializer("NDJSON", readJsonLines),
  },
};
