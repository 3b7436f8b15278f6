// Loads the program in cmd/wasm/reader when a file first needs it. This script runs in the
// engine's worker, or in the page if the browser allows no worker. It needs wasm_exec.js.
"use strict";

(() => {
  /** @type {Promise<void> | undefined} */
  let loaded;

  /** @param {string} url */
  const load = async (url) => {
    const go = new Go();
    const response = await fetch(url);
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    // Unlike a stream, the bytes compile whatever content type the host sends.
    const { instance } = await WebAssembly.instantiate(await response.arrayBuffer(), go.importObject);
    void go.run(instance); // defines partsizeRead, then waits for calls
  };

  // Someone who works with a running cluster or opens the paste dialog may paste a file later, and offline. The service
  // worker keeps what is fetched here. Everyone else is spared the download.
  const keepForOffline = () => {
    if (!document.querySelector('main[data-view="running"], #paste[open]')) return;
    removeEventListener("focusin", keepForOffline);
    setTimeout(() => {
      if (navigator.serviceWorker?.controller) fetch("web/reader.wasm").catch(() => {});
    }, 10_000);
  };
  if (globalThis.document) addEventListener("focusin", keepForOffline);

  /**
   * Reads files with the reader program.
   * @param {string} request the sources and options, as JSON
   * @returns {Promise<string>} the inventory, as JSON
   */
  globalThis.partsizeReader = async (request) => {
    try {
      await (loaded ??= load(globalThis.partsizeReaderURL ?? "web/reader.wasm"));
      const reply = globalThis.partsizeRead(request);
      if (typeof reply !== "string") throw reply ?? new Error("the reader stopped");
      return reply;
    } catch (error) {
      loaded = undefined; // the next paste tries again
      throw error;
    }
  };
})();
