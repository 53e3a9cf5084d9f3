import { randomUUID } from "node:crypto";
import { resolve } from "node:path";
import { type Store, StoreError } from "../../features/cluster/store.js";
import { FolderStore } from "./folder-store.js";
import { readS3Settings, type Variables } from "./s3-settings.js";
import { S3Store } from "./s3-store.js";

/** Opens a folder, or `s3://bucket/prefix`. Nothing is read or written yet. */
export function openStore(location: string, variables: Variables = process.env): Store {
  const scheme = /^([a-z][a-z\d+.-]+):\/\//i.exec(location)?.[1];
  if (scheme?.toLowerCase() === "s3") return new S3Store(readS3Settings(location, variables));
  if (scheme === undefined && location !== "") return new FolderStore(resolve(location));
  throw new StoreError(`a store is a folder or s3://bucket/prefix${scheme === undefined ? "" : `, not ${scheme}://`}`);
}

/** Throws unless the store can be written, and a second `create` leaves a file as it is. */
export async function requireConditionalWrites(store: Store): Promise<void> {
  const name = `probe-${randomUUID()}`;
  await store.create(name, Uint8Array.of(1));
  try {
    await store.create(name, Uint8Array.of(2));
    const kept = await store.get(name);
    if (kept === undefined) throw new StoreError("the store does not have a file that was just written to it");
    if (kept.length !== 1 || kept[0] !== 1)
      throw new StoreError("the store does not honour conditional writes: it replaced a file that it had to keep");
  } finally {
    await store.remove([name]);
  }
}
