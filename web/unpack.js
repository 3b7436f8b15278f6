// cmd/site puts this script in front of web/program.js, web/reader.js and the service worker.
"use strict";

/**
 * Downloads the parts of the page's packed program, one after the other. cmd/site fills in their paths.
 * @param {RequestInit} [options]
 * @returns {Response} the parts, joined as they arrive. Its body fails if one of them does.
 */
function fetchPacked(options) {
  const { readable, writable } = new TransformStream();
  const join = async () => {
    for (const path of "{{parts}}".split(" ")) {
      const { ok, body } = await fetch(path, options);
      if (!ok || !body) throw new Error(`${path} is missing`);
      await body.pipeTo(writable, { preventClose: true });
    }
    await writable.close();
  };
  join().catch((error) => writable.abort(error));
  return new Response(readable);
}

/**
 * Restores the program from the order that compresses best. cmd/site/pack.go has the format.
 * @param {Response} response the response for a packed program
 * @returns {Promise<Response>} the program
 */
async function unpack(response) {
  if (!response.ok) return response;
  const file = await response.arrayBuffer();
  const [start, end, groups] = new Uint32Array(file, 0, 3);
  const positions = new Uint32Array(file, 12, groups);
  const next = new Uint8Array(file, 12 + 4 * groups, 256 * groups);
  const packed = new Uint8Array(file, 12 + 260 * groups);
  const program = packed.slice();
  for (let at = start, group = 0; at < end; at++) {
    const byte = packed[positions[group]++];
    program[at] = byte;
    group = next[group << 8 | byte];
  }
  return new Response(program, { headers: { "Content-Type": "application/wasm" } });
}
Object.assign(globalThis, { fetchPacked, unpack });
