import { register } from "node:module";

register("./replaceable-hooks.mjs", import.meta.url);
