import { readdirSync, realpathSync } from "node:fs";
import { basename, delimiter, dirname, resolve } from "node:path";
import { inOrderOfTraces } from "../../check/report/claims.js";
import { quoteForShell } from "../../core/base/advised-command.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { sanitize } from "../../core/report/printable-text.js";
import { isUntraced } from "../../core/verdict/untraced.js";
import { loadTla, type Violation } from "../../features/assembly/languages.js";
import { attempt } from "../../node/attempt.js";
import { isStandardOutput } from "../../node/files.js";
import { writeError, writeOut } from "../terminal.js";

/* `--format tlc` of `check` and `trace`: writes a file with which TLC reaches a violation, and prints the call. */

/** Returns false if the result has no violation along a trace. */
export async function printReplay(result: CheckResult, model: Outline): Promise<boolean> {
  const violation = violationOf(result);
  if (violation === undefined) return false;
  const redirected = findRedirection();
  const file = redirected ?? `${model.name}Replay.tla`;
  const { text, modules, risky } = (await loadTla()).formatReplay(model, violation, basename(file, ".tla"));
  writeOut(process.stdout.isTTY ? text.replace(/.+/g, sanitize) : text);
  const isHere = resolve(dirname(file)) === process.cwd();
  const folders = [...new Set(modules.map((path) => dirname(path)))].filter((folder) => !isHere || folder !== ".");
  const library = folders.length === 0 ? [] : [`-DTLA-Library=${folders.join(delimiter)}`];
  // TLC finds the configuration by the bare name of the file.
  const files = ["-config", basename(file), isHere ? basename(file) : file];
  const renewed = result.pluscal?.filter(({ checked }) => checked === "algorithm") ?? [];
  const calls = [
    ...renewed.map((each) => ["everystep", "pcal", "-nocfg", each.file]),
    ["java", ...library, "-cp", "tla2tools.jar", "tlc2.TLC", "-noGenerateSpecTE", ...files],
  ];
  const saving = redirected === undefined ? `save the output as ${file}, and ` : "";
  writeError(`To replay ${sanitize(violation.title)} in TLC, ${saving}run:\n`);
  for (const words of calls) writeError(`  ${sanitize(words.map((word) => quoteForShell(word)).join(" "))}\n`);
  for (const name of risky) writeError(`TLC stops earlier if it meets an error in ${sanitize(name)} on the way.\n`);
  return true;
}

/** A failed claim comes before an error: a check without `--continue` stops at the error, and so gives its trace. */
function violationOf(result: CheckResult): (Violation & { readonly title: string }) | undefined {
  const claim = inOrderOfTraces(result).find(({ status, trace }) => status === "fails" && trace && !trace.arbitrary);
  const faults = result.faults.filter((each) => !isUntraced(each) && each.subject?.kind !== "postcondition");
  const fault = claim ? undefined : faults[0];
  const trace = (claim ?? fault)?.trace;
  if (trace === undefined) return undefined;
  const taken = [...trace.states.map(({ step }) => step), trace.loop?.back, fault?.step].flatMap((s) => s?.name ?? []);
  const others = taken.length === 0 ? [] : faults.filter((each) => each !== fault);
  const isDeadlock = claim?.kind === "deadlock";
  return {
    title: isDeadlock ? "the deadlock" : claim ? `the violation of ${claim.name}` : "the error",
    trace,
    claim: isDeadlock ? undefined : (claim ?? fault?.subject)?.name,
    isDeadlock,
    takenActions: [...new Set(taken)],
    faultyActions: [...new Set(others.flatMap(({ step }) => step?.name ?? []))],
  };
}

/** Returns the file that receives the output, if a module can have its name. Only Linux names it in any folder. */
function findRedirection(): string | undefined {
  const paths = [attempt(() => realpathSync("/dev/stdout")) ?? "", ...(attempt(() => readdirSync(".")) ?? [])];
  return paths.find((path) => /^[A-Za-z]\w*\.tla$/.test(basename(path)) && isStandardOutput(path));
}
