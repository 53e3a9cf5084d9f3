import type { WriteMode } from "../../core.js";
import {
  brief,
  fromInteger,
  fromString,
  type Heap,
  kindOf,
  TRUE,
  toText,
  type Value,
  ValueError,
} from "../../values/index.js";
import { type LibraryModule, type Native, type NativeContext, native, reading, writing } from "../native.js";
import { fieldOf, itemsOf, recordOf } from "../operands.js";
import { noPrograms, unsupportedFormat } from "./errors.js";
import { jsonLinesOf } from "./json.js";

function outcome(h: Heap, stdout: string, stderr = ""): Value {
  const exitValue = fromInteger(h, stderr === "" ? 0 : 1);
  return recordOf(h, { exitValue, stdout: fromString(h, stdout), stderr: fromString(h, stderr) });
}

function formatOf(h: Heap, options: Value, known: readonly string[]): string {
  const format = toText(h, fieldOf(h, options, "format"));
  if (!known.includes(format)) throw unsupportedFormat(`the format \`${format}\``, `use ${known.join(" or ")}`);
  const charset = toText(h, fieldOf(h, options, "charset"));
  if (!/^(UTF-?8|(US-)?ASCII)$/i.test(charset)) throw unsupportedFormat(`the charset \`${charset}\``, "use UTF-8");
  return format;
}

/** Translates Java's `StandardOpenOption`. */
function modeOf(options: readonly string[]): WriteMode {
  const unknown = options.find((each) => !/^(WRITE|APPEND|TRUNCATE_EXISTING|CREATE(_NEW)?|D?SYNC|SPARSE)$/.test(each));
  if (unknown !== undefined) throw unsupportedFormat(`the option \`${unknown}\``, "remove it from `openOptions`");
  if (options.length === 0) return { existing: "replace", missing: "create" };
  if (options.includes("CREATE_NEW")) return { existing: "fail", missing: "create" };
  const missing = options.includes("CREATE") ? "create" : "fail";
  if (options.includes("APPEND")) return { existing: "append", missing };
  return { existing: options.includes("TRUNCATE_EXISTING") ? "replace" : "overwrite", missing };
}

function serialize({ heap: h, write }: NativeContext, value: Value, file: Value, options: Value): Value {
  const format = formatOf(h, options, ["TXT", "NDJSON"]);
  const mode = modeOf(itemsOf(h, fieldOf(h, options, "openOptions")).map((each) => toText(h, each)));
  const path = toText(h, file);
  const failure = `Serialize error writing to the file: ${path} ${mode.existing === "fail" ? "exists" : "is missing"}`;
  if (format === "NDJSON") {
    if (write(path, jsonLinesOf(h, value), mode)) return TRUE;
    throw new ValueError("key", failure);
  }
  if (kindOf(h, value) !== "string") return outcome(h, "", "Serialize error invalid parameters: TXT needs a string");
  const isWritten = write(path, toText(h, value), mode);
  return isWritten ? outcome(h, "Finish writing to the file with success!") : outcome(h, "", failure);
}

function deserialize({ heap: h, data }: NativeContext, file: Value, options: Value): Value {
  formatOf(h, options, ["TXT"]);
  const path = toText(h, file);
  const text = data.text(path);
  return outcome(
    h,
    text ?? "",
    text === undefined ? `Deserialize error reading from the file: ${path} is missing` : "",
  );
}

function environment({ heap: h, data }: NativeContext): Value {
  const entries = Object.entries(data.environment()).map(([name, text]) => [name, fromString(h, text)]);
  return recordOf(h, Object.fromEntries(entries));
}

/** Returns operators that end the check if they are evaluated. */
function forbidden(errorOf: (name: string) => Error, arities: Record<string, number>): Record<string, Native> {
  const entries = Object.entries(arities).map(([name, arity]) => {
    const run = (): never => {
      throw errorOf(name);
    };
    return [name, { arguments: new Array(arity).fill("deferred"), access: "refused", run }];
  });
  return Object.fromEntries(entries);
}

function binaryFormat(name: string): Error {
  return unsupportedFormat(`\`${name}\``, "only TLC knows its binary format: use the module Json");
}

export const IOUtils: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
IOSerialize(val, absoluteFilename, compress) == NATIVE
IODeserialize(absoluteFilename, compressed) == NATIVE
Serialize(value, dest, options) == NATIVE
Deserialize(src, options) == NATIVE
IOExec(command) == NATIVE
IOEnvExec(env, command) == NATIVE
IOExecTemplate(commandTemplate, parameters) == NATIVE
IOEnvExecTemplate(env, commandTemplate, parameters) == NATIVE
IOEnv == NATIVE
atoi(str) == NATIVE
zeroPadN(n, width) ==
  LET padded[zeros \in Nat] == IF zeros = 0 THEN ToString(n) ELSE "0" \o padded[zeros - 1]
  IN  IF width > Len(padded[0]) THEN padded[width - Len(padded[0])] ELSE padded[0]
`,
  natives: {
    ...forbidden(binaryFormat, { IOSerialize: 3, IODeserialize: 2 }),
    ...forbidden(noPrograms, { IOExec: 1, IOEnvExec: 2, IOExecTemplate: 2, IOEnvExecTemplate: 3 }),
    Serialize: writing(native(["value", "value", "value"], serialize)),
    Deserialize: reading(native(["value", "value"], deserialize)),
    IOEnv: { ...native([], environment), access: "environment" },
    atoi: native(["value"], ({ heap: h }, digits) => {
      if (!/^[+-]?\d+$/.test(toText(h, digits))) throw new ValueError("range", `${brief(h, digits)} is no number`);
      return fromInteger(h, Number(toText(h, digits)));
    }),
  },
};
