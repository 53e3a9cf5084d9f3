/** A script that deletes the built-ins of Node 26 that one of the supported browsers lacks, or the Node in VS Code. */
export const DELETE_NEW_BUILT_INS = `{
  const remove = (owner, names) => names.split(" ").forEach((name) => delete owner[name]);
  remove(Iterator.prototype, "constructor drop every filter find flatMap forEach map reduce some take toArray");
  remove(Map.prototype, "getOrInsert getOrInsertComputed");
  remove(WeakMap.prototype, "getOrInsert getOrInsertComputed");
  remove(Set.prototype, "difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union");
  remove(Promise, "try withResolvers");
  remove(RegExp, "escape");
  remove(Error, "isError");
  remove(JSON, "isRawJSON rawJSON");
  remove(Math, "f16round sumPrecise");
  remove(Uint8Array, "fromBase64 fromHex");
  remove(Uint8Array.prototype, "setFromBase64 setFromHex toBase64 toHex");
  remove(globalThis, "AsyncDisposableStack DisposableStack Float16Array Iterator SuppressedError Temporal");
  // The members of Symbol cannot be deleted.
  const NewSymbol = Symbol;
  globalThis.Symbol = (description) => NewSymbol(description);
  for (const name of Object.getOwnPropertyNames(NewSymbol))
    if (!/dispose/i.test(name)) Object.defineProperty(Symbol, name, Object.getOwnPropertyDescriptor(NewSymbol, name));
}`;
