/** Starts a worker, from the page or from another worker. A page in one file has its script in an element. */
export function startWorker(): Worker {
  const script = globalThis.document?.getElementById("worker")?.textContent;
  if (script === undefined || script === null)
    return new Worker(new URL("./worker.ts", import.meta.url), { type: "module" });
  return new Worker(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
}
