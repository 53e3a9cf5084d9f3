/* The scripts that the command starts. This file lies beside them, both as a module and in a bundle. */

export const MAIN = new URL("./main.js", import.meta.url);
export const COMMAND_THREAD = new URL("./command-thread.js", import.meta.url);
