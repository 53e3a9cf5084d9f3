import { registerHooks } from "node:module";

registerHooks(await import(new URL("./replaceable-hooks.mjs", import.meta.url).href));
