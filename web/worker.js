// Runs the page's program in a Web Worker, where it takes the worker's branch
// because there is no document. host.js sends the compiled module, the location
// of wasm_exec.js, and that of reader.js; then everything else is between the two
// Go sides.
"use strict";

const start = async ({ module, wasmExec, reader }) => {
  self.partsizeReaderURL = new URL("reader.wasm", reader).href;
  importScripts(wasmExec, reader);
  const go = new Go();
  await go.run(await WebAssembly.instantiate(module, go.importObject));
  throw new Error("the program in the worker has ended");
};

onmessage = ({ data }) => {
  onmessage = null; // the program sets its own
  start(data).catch(reportError); // the page hears of it
};
