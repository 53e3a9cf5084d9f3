import { present } from "../../../../core/base/present.js";
import { linkPart } from "../../../abi/node-store.js";
import type { OpenFile } from "../../storage/disk.js";
import { type ArchiveErrand, archiveKinds, prepareArchiveErrand } from "./archive-errands.js";
import { type CopyErrand, copyPiece } from "./copy-errand.js";
import { cell } from "./memory-map.js";
import { prepareRuns, type RunsErrand } from "./runs-errand.js";
import type { SearchWorker } from "./worker.js";

/*
 * An errand is a job between two phases that the workers share: see `Workers.share`. It is data that can be cloned,
 * with `kind` as its name. A thread gets each object only once. So what changes from one run to the next is in shared
 * memory, as are the results. Any worker may get any part, and threads come and go, so they keep nothing but caches.
 */

export type Errand = CopyErrand | RunsErrand | ArchiveErrand | typeof LINK;

/** Links the values of hosted code into a larger hash table. */
export const LINK = { kind: "link" } as const;

/** Does one part of an errand. */
export type RunPart = (part: number) => void;

export const errandKinds: readonly Errand["kind"][] = ["copy", "runs", "link", ...archiveKinds];

/** Prepares a worker for an errand. This is repeated after `SearchWorker.restart`. */
export function prepareErrand(errand: Errand, worker: SearchWorker, open: OpenFile): RunPart {
  switch (errand.kind) {
    case "copy":
      return (piece) => copyPiece(errand, piece);
    case "runs":
      return prepareRuns(errand, (index) => worker.shardAt(index), open);
    case "link":
      return (part) => linkPart(present(worker.store), part, worker.views.get(cell.parts));
    default:
      return prepareArchiveErrand(errand, worker, open);
  }
}
