import { gunzipSync, gzipSync } from "node:zlib";
import { Packr } from "msgpackr";
import type { CheckResult, Trace } from "../engine/result.js";
import { limits } from "../limits.js";
import { Source } from "../source.js";
import { damagedRun, newerRun, notARun } from "./errors.js";
import { readBytes, writeOutput } from "./files.js";
import { describeError, type SavedRun, validators } from "./saved-file-types.js";

/*
 * A saved run: the text `everystep run` and a line break, one byte with the version of the format, then msgpack,
 * compressed by gzip, whose checksum detects damage. It contains the result and the text of the spec, so that it can be
 * shown without the spec. Its content is validated before use.
 */

const magic = Buffer.from("everystep run\n", "latin1");
/** In version 2, variants have the names of their fields, and the variables of a trace their types. */
const version = 2;
const largest = limits.runSize.value;

export interface Run {
  readonly result: CheckResult;
  readonly source: Source;
}

const packr = new Packr({ useRecords: false });

/** @throws CallError if the file cannot be written */
export function saveRun(path: string, { result, source }: Run): void {
  const content: SavedRun = { result, source: { name: source.name, text: source.text } };
  writeOutput(path, Buffer.concat([magic, Buffer.of(version), gzipSync(packr.pack(content))]));
}

/** @throws CallError if the file does not exist, is no saved run, is too new or damaged */
export function loadRun(path: string): Run {
  const bytes = readBytes(path, largest);
  if (!bytes.subarray(0, magic.length).equals(magic)) throw notARun(path);
  const found = bytes[magic.length];
  if (found === undefined) throw damagedRun(path, "it ends too early");
  if (found > version) throw newerRun(path, found, version);
  const content = unpacked(path, bytes.subarray(magic.length + 1));
  const { SavedRun: isRun } = validators();
  if (!isRun(content)) throw damagedRun(path, describeError(isRun));
  const wrong = inconsistentTrace(content.result);
  if (wrong !== undefined) throw damagedRun(path, `\`result.${wrong}\` is invalid`);
  return { result: content.result, source: new Source(content.source.name, content.source.text) };
}

function unpacked(path: string, bytes: Uint8Array): unknown {
  try {
    return packr.unpack(gunzipSync(bytes, { maxOutputLength: largest }));
  } catch {
    throw damagedRun(path, "its bytes are not those that were saved");
  }
}

/** Finds a trace with a state that lacks values, or a loop that begins nowhere. */
function inconsistentTrace({ claims, faults, constraints }: CheckResult): string | undefined {
  const traces: readonly (readonly [string, Trace | undefined])[] = [
    ...claims.map(({ trace }, at) => [`claims[${at}].trace`, trace] as const),
    ...faults.map(({ trace }, at) => [`faults[${at}].trace`, trace] as const),
    ...constraints.map(({ example }, at) => [`constraints[${at}].example`, example] as const),
  ];
  const isWrong = ({ states, variables, loop }: Trace): boolean =>
    states.some(({ values }) => values.length !== variables.length) || (loop?.start ?? -1) >= states.length;
  return traces.find(([, trace]) => trace !== undefined && isWrong(trace))?.[0];
}
