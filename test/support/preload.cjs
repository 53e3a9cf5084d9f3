/* Runs the script of `preloading` in each thread. With `--import`, Node would start a thread for its loader. */
require("node:vm").compileFunction(process.env.PRELOADED_SCRIPT ?? "", ["require"])(require);
