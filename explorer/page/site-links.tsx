import groups from "virtual:menu";
import { algorithmOf, type Correction } from "../algorithms.js";
import type { SpecInput } from "../types.js";
import { forgetEarlierRun } from "./session/earlier-run.js";
import { isEmbedded } from "./session/embedded.js";
import { ownDocument } from "./session/saved-run.js";
import type { Session } from "./session/session.js";

/** True if the front page and the manual lie beside this page, and it has a window of its own. */
export const isInSite = ownDocument === undefined && !isEmbedded;

/** Links to the page of the manual that explains the spec with this path. */
export function AboutLink({ file }: { readonly file: string }) {
  const page = groups.flatMap(({ items }) => items).find(({ path }) => path === file)?.page;
  return page === undefined ? null : <a href={page}>Read about this spec</a>;
}

/** Links from the unedited text of one of the four algorithms to its finished proof. */
export function ProofLink({ session, text }: { readonly session: Session; readonly text: string }) {
  const algorithm = algorithmOf(session.spec.value.file);
  if (!isInSite || algorithm === undefined || session.edits.isUnsaved.value) return null;
  return (
    <>
      {" "}
      <a class="to-proof" href={`#${algorithm.proof}`}>
        {text}
      </a>
    </>
  );
}

/** Returns the way from a failure of one of the four algorithms to a correct one; undefined for any other spec. */
export function correctionOf({ file, model = "" }: SpecInput): Correction | undefined {
  const algorithm = algorithmOf(file);
  if (!isInSite || algorithm === undefined || ![algorithm.spec, algorithm.library.failing].includes(file))
    return undefined;
  const own = algorithm.corrections?.find((each) => each.model === model);
  return own ?? { text: algorithm.correct, link: `${algorithm.spec}?model=paper` };
}

/** Links to that algorithm, without a replay. */
export function CorrectLink({ spec }: { readonly spec: SpecInput }) {
  const correction = correctionOf(spec);
  if (correction === undefined) return null;
  return (
    <>
      {" "}
      <a class="correct" href={`#${correction.link}`} onClick={forgetEarlierRun}>
        {correction.text}
      </a>
    </>
  );
}
