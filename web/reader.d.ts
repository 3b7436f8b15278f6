// Globals that reader.js shares with Go, worker.js and unpack.js.
declare class Go {
  importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}
declare var partsizeReaderURL: string | undefined;
declare var partsizeRead: (request: string) => string | Error | undefined;
declare var partsizeReader: (request: string) => Promise<string>;
declare function unpack(response: Response): Promise<Response>;
