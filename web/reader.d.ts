// Globals that reader.js shares with Go and worker.js.
declare class Go {
  importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}
declare var partsizeReaderURL: string | undefined;
declare var partsizeRead: (request: string) => string | Error | undefined;
declare var partsizeReader: (request: string) => Promise<string>;
