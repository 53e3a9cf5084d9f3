/* Selects the remarks that `everystep test` shows, and applies `--strict` to them. */

import type { Diagnostic } from "../../../core/base/diagnostic.js";
import type { Source } from "../../../core/base/source.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Remark } from "../../../core/contracts/remark.js";
import { plain } from "../../../core/report/style.js";
import { formatPlace } from "../findings.js";
import { LEVELS, levelOf, strictStatusOf } from "./levels.js";
import { type RemarkedResult, remarksOf } from "./remarks.js";

/** A remark without its traces. */
export interface TestRemark extends Pick<Remark, "code" | "level" | "claims" | "message"> {
  /** Follows the message: `  (queue.steps:4:1)`. It may be empty. */
  readonly place: string;
  /** The message without the size at which a proof has searched. */
  readonly unsized?: string | undefined;
}

const HOLDING: readonly (string | undefined)[] = ["holds", "holds within", "proved"];

/**
 * Returns the remarks that qualify a claim which holds or is proved. One about the whole spec qualifies all of them. A
 * trace needs no trust, so a model that only shows a failure gets no such remark.
 */
export function listTestRemarks(
  result: RemarkedResult,
  source: Source,
  warnings: readonly Diagnostic[] = [],
): TestRemark[] {
  const holding = result.claims.filter(({ kind, status }) => kind !== "deadlock" && HOLDING.includes(status));
  const isOnlyTraces =
    result.claims.some(({ status }) => status === "fails") && holding.every(({ kind }) => kind === "reachable");
  const isRelevant = ({ claims, evidence }: Remark): boolean => {
    if (holding.some(({ name }) => claims.includes(name))) return true;
    // `deadlock` also stands for assertions and errors, which no model expects.
    const isGeneral = claims.length === 0 || claims.includes("deadlock");
    return isGeneral && (!isOnlyTraces || evidence !== undefined);
  };
  // A test checks both an algorithm and its translation, or lists the algorithm as undecided.
  const sized = { ...result, pluscal: [] };
  const unsized = remarksOf({ ...sized, smallSearch: { remarks: result.smallSearch?.remarks ?? [] } }, warnings);
  return remarksOf(sized, warnings)
    .map((remark, at) => ({ ...remark, unsized: unsized[at]?.message }))
    .filter((remark) => LEVELS[levelOf(remark)].qualifies && isRelevant(remark))
    .map(({ code, level, claims, message, unsized, span }) => {
      return { code, level, claims, message, unsized, place: formatPlace(span, source, plain) };
    });
}

/** Adds the remarks of another search or proof of the same model, unless they repeat one. */
export function joinTestRemarks(first: readonly TestRemark[] = [], second: readonly TestRemark[] = []): TestRemark[] {
  const isNew = (later: TestRemark) =>
    !first.some(({ message }) => message === later.message || message === later.unsized);
  return [...first, ...second.filter(isNew)];
}

const ACCEPT = /^(?:(?!\/\/|\\\*).)*(?:\/\/|\\\*)[ \t]*@accept[ \t]([^:\n]*)(?::(.*))?/gm;

/**
 * Removes the remarks that a comment accepts: `// @accept CODE`, or `// @accept CODE: NAME, NAME`. The names must
 * include all claims of the remark, or else a name in its message that is no such claim.
 *
 * @param text a `model` declaration, or a TLA+ configuration
 */
export function listUnaccepted<R extends Pick<Remark, "code" | "claims" | "message">>(
  remarks: readonly R[],
  text: string,
): R[] {
  const comments = [...text.matchAll(ACCEPT)];
  return remarks.filter(({ code, claims, message }) => {
    const lists = comments.filter(([, written]) => written?.trim() === code).map(([, , list]) => list);
    if (lists.includes(undefined)) return false;
    const names = namesIn(lists.join(","));
    if (claims.length > 0 && claims.every((claim) => names.includes(claim))) return false;
    return !namesIn(message).some((name) => names.includes(name) && !claims.includes(name));
  });
}

/** Returns the text in which `@accept` counts: the declaration of the model, or the configuration. */
export function acceptingTextOf(model: Outline | undefined): string {
  return model?.tla?.configText ?? (model?.chosen ? model.source.slice(model.chosen.span) : "");
}

/** `P.wait` and `M!Send` are one name each. */
function namesIn(text: string): readonly string[] {
  return text.match(/[\p{L}\p{N}_]+(?:[.!][\p{L}\p{N}_]+)*/gu) ?? [];
}

/** Returns a failure for each remark that `--strict` does not pass, and the other remarks. */
export function applyStrict(all: readonly TestRemark[]) {
  const remarks = all.filter((remark) => strictStatusOf([remark]) === "holds");
  const failures = all
    .filter((remark) => !remarks.includes(remark))
    .map(({ code, message, place }) => `expected no \`${code}\`, but ${message}${place}`);
  return { failures, remarks, isUndecided: strictStatusOf(all) === "incomplete" };
}
