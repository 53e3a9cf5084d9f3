import { quoteForShell } from "../../core/base/advised-command.js";
import { StoreError } from "../../features/cluster/store.js";
import { type CallError, callError } from "../../node/errors.js";

/* Errors of the commands for a cluster: E0780 to E0784. None may contain a password. */

export function queueUnusable(message: string, hint?: string): CallError {
  return callError("E0780", message, hint);
}

/** Turns the failure of a store into an error of the call. */
export async function orStoreUnusable<T>(act: () => Promise<T>, isOfCall = (_: StoreError) => true): Promise<T> {
  try {
    return await act();
  } catch (error) {
    throw error instanceof StoreError && isOfCall(error) ? callError("E0781", error.message) : error;
  }
}

export function noSearch(store: string): CallError {
  return callError("E0781", `the store ${store} has no search`);
}

export function foreignRunFile(store: string): CallError {
  const hint = "check `--store`; if the file is what remains of a search, delete it yourself";
  return callError("E0781", `the file run.json in the store ${store} may belong to another program`, hint);
}

/** @param difference such as `with another spec` */
export function otherSearch(store: string, difference: string): CallError {
  const command = `everystep cluster remove --store ${quoteForShell(store)}`;
  const hint = `use another store, or remove that search with \`${command}\``;
  return callError("E0782", `the store ${store} has a search ${difference}`, hint);
}

export function otherCode(version: string): CallError {
  const message = `the search was started with other code, by everystep ${version}`;
  const hint = "use the same release of everystep on all machines; after an upgrade, start again with another store";
  return callError("E0782", message, hint);
}

export function notOnCluster(what: string, hint: string): CallError {
  return callError("E0783", `${what} cannot be used on a cluster`, hint);
}

export function flagMissing(flag: string, given: string): CallError {
  return callError("E0783", `\`${given}\` needs \`${flag}\``);
}

const INSTALL = "`npm install bullmq@6.9.14 ioredis@6.2.0`";

export function packagesMissing(): CallError {
  const hint = `install them beside everystep: ${INSTALL}`;
  return callError("E0784", "a cluster needs the packages `bullmq` and `ioredis`", hint);
}

export function packageTooOld(name: string, found: string, oldest: string): CallError {
  const hint = `update it with ${INSTALL}, or install everystep and both packages in another folder`;
  return callError("E0784", `a cluster needs \`${name}\` ${oldest} or newer, but ${found} is installed`, hint);
}
