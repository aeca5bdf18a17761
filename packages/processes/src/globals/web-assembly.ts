/** Compiles WebAssembly synchronously. Node.js would use real threads, which wouldn't finish during the run. */
export async function compileNow(source: BufferSource): Promise<WebAssembly.Module> {
  return new WebAssembly.Module(source);
}

export async function instantiateNow(
  source: BufferSource | WebAssembly.Module,
  imports?: WebAssembly.Imports,
): Promise<WebAssembly.Instance | WebAssembly.WebAssemblyInstantiatedSource> {
  if (source instanceof WebAssembly.Module) return new WebAssembly.Instance(source, imports);
  const module = new WebAssembly.Module(source);
  return { module, instance: new WebAssembly.Instance(module, imports) };
}
