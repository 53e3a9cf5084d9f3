import { gunzipSync, gzipSync } from "node:zlib";
import { Packr } from "msgpackr";
import { migrateResult } from "../check/remarks/migration.js";
import { remarksOnWarnings, type Warning } from "../check/report/remarks/of-warnings.js";
import { unrolled } from "../check/report/rising-loop.js";
import { joinCode } from "../core/base/diagnostic.js";
import { limits } from "../core/base/limits.js";
import { Source, type SourceFile } from "../core/base/source.js";
import type { StoredFile } from "../core/base/sources/read-log.js";
import type { CheckResult, Trace } from "../core/contracts/result.js";
import { sanitize } from "../core/report/printable-text.js";
import type { SpecInput } from "../tla/core.js";
import { damagedRun, newerRun, notARun } from "./errors.js";
import { readBytes, writeOutput } from "./files.js";
import { describeError, loadValidators, type SavedRun } from "./saved-file-types.js";
import { decodeLoneSurrogates, encodeLoneSurrogates } from "./saving/lone-surrogates.js";
import { readVersion } from "./version.js";

/*
 * A saved run: the text `everystep run` and a line break, one byte with the version of the format, then msgpack,
 * compressed by gzip, whose checksum detects damage. It contains the result and the texts of all files, so that it can
 * be shown without them. Its content is validated before use.
 */

const MAGIC = Buffer.from("everystep run\n", "latin1");
/**
 * One reader serves all formats. 2 added the fields of variants, 3 spans in other texts, and 4 TLA+. 5 added `remarks`,
 * and rising loops, whose last step an earlier reader would end in a false state.
 */
const FORMAT = 5;
const MAX_BYTES = limits.runSize.value;

export interface Run {
  readonly result: CheckResult;
  readonly source: Source;
  /** A file keeps only those that bear on the verdict. */
  readonly warnings?: readonly Warning[] | undefined;
  /** The files that the spec imports or refines. Without them, a run has only the imported files of `source`. */
  readonly files?: readonly StoredFile[] | undefined;
  /** The modules and the configuration of a TLA+ model. Without them, a run cannot be replayed. */
  readonly input?: SpecInput | undefined;
}

const packr = new Packr({ useRecords: false });

/**
 * Only its owner can read a file with values of `--env`.
 *
 * @throws CallError if the file cannot be written
 */
export function saveRun(path: string, { result, source, files, input, warnings = [] }: Run): void {
  const kept = remarksOnWarnings(warnings, []).map(({ code, message, span }) => ({ code, message, span }));
  const others = source.others.map(({ source: { name, text }, path: own }) => ({ name, text, path: own }));
  const content: SavedRun = {
    version: readVersion(),
    result,
    source: { name: source.name, text: source.text },
    others,
    ...(source.origins.length > 0 && { origins: source.origins }),
    files,
    ...(kept.length > 0 && { warnings: kept }),
    ...(input && { input }),
  };
  const packed = gzipSync(packr.pack(encodeLoneSurrogates(content)));
  writeOutput(path, Buffer.concat([MAGIC, Buffer.of(FORMAT), packed]), { isPrivate: variablesIn(input).length > 0 });
}

/** Returns a line that names the variables of `--env` in a saved run, or an empty text. */
export function formatSavedVariables(path: string, { input }: Pick<Run, "input">): string {
  const names = variablesIn(input);
  if (names.length === 0) return "";
  const values = `${names.length === 1 ? "the value" : "the values"} of ${joinCode(names)}`;
  const line = `The saved run ${path} contains ${values} from --env. Anyone who gets the file can read that.`;
  return `${sanitize(line)}\n`;
}

function variablesIn(input: SpecInput | undefined): string[] {
  return Object.keys(input?.data?.environment ?? {});
}

/** @throws CallError if the file does not exist, is no saved run, is too new or damaged */
export function loadRun(path: string): Run {
  const bytes = readBytes(path, MAX_BYTES);
  if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) throw notARun(path);
  const found = bytes[MAGIC.length];
  if (found === undefined) throw damagedRun(path, "it ends too early");
  if (found > FORMAT) throw newerRun(path, found, FORMAT);
  const content = unpack(path, bytes.subarray(MAGIC.length + 1));
  const { SavedRun: isRun } = loadValidators();
  if (!isRun(content)) throw damagedRun(path, describeError(isRun));
  const result = migrateResult(content.result);
  const wrong = findInconsistentTrace(result);
  if (wrong !== undefined) throw damagedRun(path, `\`result.${wrong}\` is invalid`);
  const { source, others = [], files, input, warnings } = content;
  let start = source.text.length + 1;
  const table = others.map(({ name, text, path: own }): SourceFile => {
    const file = { source: new Source(name, text), start, path: own };
    start += text.length + 1;
    return file;
  });
  return {
    result,
    source: new Source(source.name, source.text, table, content.origins),
    ...(warnings && { warnings }),
    ...(files && { files }),
    ...(input && { input }),
  };
}

function unpack(path: string, bytes: Uint8Array): unknown {
  try {
    return decodeLoneSurrogates(packr.unpack(gunzipSync(bytes, { maxOutputLength: MAX_BYTES })));
  } catch {
    throw damagedRun(path, "its bytes are not those that were saved");
  }
}

/** Finds a trace with a state that lacks values, or a loop that begins nowhere. */
export function findInconsistentTrace(result: CheckResult): string | undefined {
  const { claims, faults, constraints, remarks } = result;
  const traces: readonly (readonly [string, Trace | undefined])[] = [
    ...claims.map(({ trace }, at) => [`claims[${at}].trace`, trace] as const),
    ...faults.map(({ trace }, at) => [`faults[${at}].trace`, trace] as const),
    ...constraints.map(({ example }, at) => [`constraints[${at}].example`, example] as const),
    ...remarks.flatMap(({ evidence }, at) =>
      [...(evidence?.claims ?? []), ...(evidence?.faults ?? [])].map(({ trace }) => [`remarks[${at}]`, trace] as const),
    ),
  ];
  const isWrong = (trace: Trace): boolean =>
    unrolled(trace).states.some(({ values }) => values.length !== trace.variables.length) ||
    (trace.loop?.start ?? -1) >= trace.states.length;
  return traces.find(([, trace]) => trace !== undefined && isWrong(trace))?.[0];
}
