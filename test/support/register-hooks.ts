import module from "node:module";

const hooks = new URL("./replaceable-hooks.mjs", import.meta.url).href;

// Node 26 deprecates `register`. Node 20 and its types lack `registerHooks`.
if (Number.parseInt(process.versions.node, 10) < 26) module.register(hooks);
else Reflect.get(module, "registerHooks")(await import(hooks));
