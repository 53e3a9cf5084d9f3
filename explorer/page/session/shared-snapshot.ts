import { dataNamesOf } from "../../../src/check/report/sharing/data-names.js";
import { withShortPaths } from "../../../src/check/report/sharing/short-paths.js";
import { checksumsOf } from "../../fingerprints.js";
import { isTla } from "../../spec-texts.js";
import { otherTexts } from "../../worker/spec-files.js";
import type { Snapshot } from "./link.js";
import type { Session } from "./session.js";

/**
 * Returns a snapshot of the session as others get it: without unread variables and whole paths. It has the files that a
 * bundled spec needs, because another version of the site may not have them.
 */
export async function sharedSnapshot(session: Session, { spec: own, ...view }: Snapshot): Promise<Snapshot> {
  const [run, walk] = [session.run.peek(), session.shown.peek()?.walk];
  const isChecked = run.kind === "done" && !session.isStale.peek();
  const status = isChecked && run.report.errors === undefined ? run.report.status : undefined;
  const files = await otherTexts(own);
  const hasVariables = isTla(own) && own.data?.environment !== undefined;
  const data = hasVariables ? await session.workers.stepper.call("readData", own) : own.data;
  const whole = { ...own, ...(Object.keys(files).length > 0 && { files }), data };
  const { spec, shorten } = withShortPaths(whole, status);
  if (spec === whole) return { ...view, spec };
  // A state may hold a path.
  const checksums = walk && checksumsOf(shorten(walk.start), shorten(walk.steps), shorten(walk.end));
  return { ...shorten(view), spec, walk: view.walk && { ...view.walk, ...checksums } };
}

/** Keeps only the names of the data. The walk was computed from it, and expressions may quote it. */
export function withoutData({ spec, verdict }: Snapshot): Snapshot {
  const missingData = dataNamesOf(spec.data) ?? spec.missingData;
  return { spec: { ...spec, data: undefined, withWholePaths: undefined, missingData }, verdict };
}
