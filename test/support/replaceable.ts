/** Returns the functions of a module that replaceable-hooks.mjs lists. `vi.spyOn` replaces them for all importers. */
export function replaceableIn<Module extends object>(module: Module): Module {
  if (!("replaceable" in module)) throw new Error("List the module in test/support/replaceable-hooks.mjs.");
  return module.replaceable as Module;
}
