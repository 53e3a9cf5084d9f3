import { workerData } from "node:worker_threads";
import { launch } from "./bytecode-cache.js";
import { type CommandData, send } from "./supervisor/supervisor-messages.js";

// All output of the command goes through the main thread, so that it stays in order with other messages.
const { isTerminal }: CommandData = workerData;
for (const name of ["stdout", "stderr"] as const) {
  Object.defineProperty(process[name], "isTTY", { value: isTerminal[name] });
  process[name].write = (text: string | Uint8Array): boolean => {
    send({ kind: "print", stream: name, text });
    return true;
  };
}
launch(new URL("./command.cjs", import.meta.url));
