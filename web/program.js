// Repairs the address and starts the program's download. It runs before all else,
// so that the download does not wait for the style.
"use strict";

(() => {
  // Go refuses an address with half an escape in it, as of a link that was cut, and would end at once. It is replaced by a
  // replacement character before Go looks, at the start and before each step through the history; the page then says what
  // is wrong with the link. One that was escaped as a whole on its way, or copied from a page's source, is as it was.
  const broken = /%(?![0-9a-f]{2}).?/gi, lost = "%EF%BF%BD";
  const mend = () => {
    let whole = location.hash.replaceAll("&amp;", "&").replace(broken, lost);
    try {
      if (/^[^=]*%3D/i.test(whole)) whole = decodeURIComponent(whole).replace(broken, lost);
    } catch {
      // It is no text.
    }
    if (whole !== location.hash) history.replaceState(history.state, "", location.pathname + location.search + whole);
  };
  mend();
  addEventListener("popstate", mend);

  if (new URLSearchParams(location.search).get("wasm") === "false") return;
  if (location.hash.includes("=") && location.hash.slice(1) !== document.documentElement.dataset.example) {
    document.documentElement.dataset.linked = ""; // what is rendered is not what the link says
  }
  // A view has a page of its own, to be read before a program runs; what follows is
  // the whole page's, at the whole page's address.
  const { of, example } = document.documentElement.dataset;
  if (of) {
    const link = location.hash.slice(1) || example || "v=1";
    const view = of === "partition" || /(^|&)view=/.test(link) ? "" : `&view=${of}`;
    history.replaceState(history.state, "", `./${location.search}#${link}${view}`);
  }
  if (typeof WebAssembly === "undefined") return; // web/host.js says so
  // The program is compiled from the response itself: only then may the browser keep
  // what it has compiled. A copy is for web/host.js to count; what a service worker has kept comes at once.
  const kept = performance.getEntriesByType("navigation")[0]?.workerStart > 0;
  if (kept) document.documentElement.dataset.kept = ""; // there is no download to tell of
  const fetched = fetch("web/app.wasm");
  const painted = new Promise((done) => { // the answer comes first
    requestAnimationFrame(() => setTimeout(done));
    setTimeout(done, kept ? 0 : 400); // a tab behind others has no frames
  });
  /**
   * Compiles the program as it arrives. Browsers refuse that if the host sends another content type.
   * @param {Response} response
   * @returns {Promise<WebAssembly.Module>}
   */
  const compile = async (response) => response.ok && response.headers.get("Content-Type") !== "application/wasm"
    ? WebAssembly.compile(await response.arrayBuffer())
    : WebAssembly.compileStreaming(response);
  window.partsizeProgram = {
    copy: fetched.then((response) => kept ? null : response.clone().body),
    module: painted.then(() => fetched).then(compile),
  };
  Promise.allSettled(Object.values(partsizeProgram)); // web/host.js says so
})();
