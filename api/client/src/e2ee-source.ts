// The text of e2ee-worker.js, which build.mjs inserts. It is loaded only if the application's bundler has not provided that file.

declare const WORKER_SOURCE: string;

export default WORKER_SOURCE;
