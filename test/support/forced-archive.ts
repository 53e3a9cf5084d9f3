import { isForced } from "../../src/core/base/shortcuts.js";
import { Shelf } from "./shelf.js";

/** Returns the option that `EVERYSTEP_FORCE=archive` needs to take effect. The result mentions no written bytes. */
export function diskIfForced() {
  return isForced("archive") ? { disk: { written: 0, create: () => new Shelf().create() } } : {};
}
