import type { LoadOptions } from "../../../src/tla/modules/index.js";

/** Texts without their first and last line, by module name. `M` is the root. */
export type Bodies = { readonly M: string } & Readonly<Record<string, string>>;

export function moduleText(name: string, body: string): string {
  return `---- MODULE ${name} ----\n${body}\n====\n`;
}

export function optionsOf(bodies: Bodies | string, config = ""): LoadOptions {
  const all: Bodies = typeof bodies === "string" ? { M: bodies } : bodies;
  return {
    name: "M.tla",
    text: moduleText("M", all.M),
    config: { name: "M.cfg", text: config },
    findModule(name) {
      const body = Object.hasOwn(all, name) ? all[name] : undefined;
      return body === undefined ? undefined : { name: `${name}.tla`, text: moduleText(name, body) };
    },
  };
}
