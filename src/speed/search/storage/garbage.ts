/*
 * How much garbage a process has at one moment depends on the load of the machine. So no work is given up for lack of
 * memory before the garbage is collected.
 */

/** V8 frees pages in the background, at the latest before its next collection. */
export const COLLECTIONS = 2;

/** Tests the memory of the process. Returns false only if the test still fails without garbage. */
export function fitsWithoutGarbage(fits: () => boolean, collectGarbage: (() => void) | undefined): boolean {
  for (let left = COLLECTIONS; left > 0; left--) {
    if (fits()) return true;
    collectGarbage?.();
  }
  return fits();
}
